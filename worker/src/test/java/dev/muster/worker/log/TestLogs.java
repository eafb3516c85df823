package dev.muster.worker.log;

import dev.muster.worker.log.ship.LogOrigin;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.SplittableRandom;

/** Spools and origins for tests. */
final class TestLogs {

    static final LogOrigin ORIGIN = origin(Map.of());

    private TestLogs() {}

    static LogOrigin origin(Map<String, String> attributes) {
        return new LogOrigin(
                "host-1",
                "0123456789abcdef",
                "web.1",
                "nginx:1",
                "sha256:aa",
                "nginx -g",
                Instant.EPOCH,
                "shop",
                attributes);
    }

    static LogSpool open(Path directory, InstantSource clock) {
        var meters = new SimpleMeterRegistry();
        return LogSpool.open(directory, clock, new Deliveries(System::nanoTime, new SplittableRandom(1), meters));
    }
}
