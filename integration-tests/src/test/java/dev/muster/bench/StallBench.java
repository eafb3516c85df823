package dev.muster.bench;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.ConfigSpec;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.UnixHttp;
import dev.muster.host.Sleep;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Measures how long a client waits for a change while the cluster loses its leader. One writer per manager creates
 * configs one after the other, and retries a failed write until it is acknowledged. Prints the longest wait in
 * milliseconds, and the number of writes.
 */
final class StallBench {
    private static final Duration RETRY = Duration.ofMillis(5);

    /**
     * The pause between writes: the benchmark measures latency, not the throughput of a machine that runs all managers.
     */
    private static final Duration PAUSE = Duration.ofMillis(30);

    /** The first writes of a client, and of a manager that has just started, are slow for reasons of their own. */
    private static final Duration WARM_UP = Duration.ofSeconds(1);

    private final LongSupplier nanoClock;
    private final PrintStream out;
    private final String run;
    private final AtomicInteger made = new AtomicInteger();
    private final AtomicLong longestNanos = new AtomicLong();
    private volatile boolean stopped;

    /** @param run part of the configs' names, different from any earlier run's */
    StallBench(LongSupplier nanoClock, PrintStream out, String run) {
        this.nanoClock = nanoClock;
        this.out = out;
        this.run = run;
    }

    /** Prints a line when the writes begin to count, and writes until the input has a byte or ends. */
    void run(List<Path> sockets, InputStream until) throws InterruptedException, IOException {
        long counted = nanoClock.getAsLong() + WARM_UP.toNanos();
        List<Thread> writers = new ArrayList<>();
        for (Path socket : sockets) {
            writers.add(Thread.ofPlatform().start(() -> write(new UnixHttp(socket), counted)));
        }
        Eventually.every(PAUSE)
                .forever()
                .until(() -> longestNanos.get() != 0 || !writers.stream().allMatch(Thread::isAlive));
        out.println("writing");
        var _ = until.read();
        stopped = true;
        for (Thread writer : writers) {
            writer.join();
        }
        if (longestNanos.get() == 0) {
            throw new IllegalStateException("no write was acknowledged");
        }
        out.printf(Locale.ROOT, "%.0f\t%d%n", longestNanos.get() / 1e6, made.get());
    }

    private void write(UnixHttp manager, long counted) {
        for (long begin = nanoClock.getAsLong(); !stopped; begin = nanoClock.getAsLong()) {
            String name = "stall-" + run + "-" + made.incrementAndGet();
            var request = CreateConfigRequest.newBuilder()
                    .setSpec(ConfigSpec.newBuilder()
                            .setAnnotations(Annotations.newBuilder().setName(name))
                            .setData(ByteString.copyFromUtf8("x")))
                    .build();
            while (!acknowledged(manager, request)) {
                Sleep.sleep(RETRY);
            }
            if (begin >= counted) {
                longestNanos.accumulateAndGet(nanoClock.getAsLong() - begin, Math::max);
            }
            Sleep.sleep(PAUSE);
        }
    }

    /** Also true if an earlier attempt succeeded but its answer was lost. */
    private static boolean acknowledged(UnixHttp manager, CreateConfigRequest request) {
        try {
            manager.call(ControlCalls.createConfig(), request);
            return true;
        } catch (IOException e) {
            String why = String.valueOf(e.getMessage());
            if (why.contains("already exists")) {
                return true;
            }
            if (why.contains("HTTP/1.1 4")) {
                throw new UncheckedIOException("no manager would ever take this", e);
            }
            return false;
        }
    }
}
