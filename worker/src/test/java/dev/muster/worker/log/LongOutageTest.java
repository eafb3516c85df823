package dev.muster.worker.log;

import static dev.muster.worker.log.LogSpoolTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Log servers that are gone for a minute, so that retries reach their longest pause. All drivers share that minute. */
@Tag("slow")
@Tag("group.faults")
class LongOutageTest {
    private static final Duration OUTAGE = Duration.ofMinutes(1);
    private static final Duration BETWEEN_LINES = Duration.ofMillis(500);

    @TempDir
    Path directory;

    /** The servers, by the container that logs to each. */
    private final Map<String, LogServer> servers = new TreeMap<>();

    private final List<String> written = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (var server : servers.values()) {
            server.close();
        }
    }

    @Test
    void linesAreKeptMeanwhileAndAllArriveAfterwards() throws Exception {
        try (var spool = TestLogs.open(directory, InstantSource.system())) {
            for (var way : List.of("syslog-udp", "syslog-tcp", "gelf-udp", "gelf-tcp", "fluentd-tcp")) {
                var parts = way.split("-", 2);
                var server = new LogServer(parts[0], parts[1]);
                servers.put(way, server);
                server.start();
                var driver = Driver.newBuilder().setName(parts[0]).putOptions(parts[0] + "-address", server.url());
                spool.prepare(way, driver.build(), TestLogs.ORIGIN);
            }
            writeLine();
            await(this::allArrived);
            for (var server : servers.values()) {
                server.stop();
            }

            long gone = System.nanoTime();
            while (System.nanoTime() - gone < OUTAGE.toNanos()) {
                writeLine();
                long next = System.nanoTime() + BETWEEN_LINES.toNanos();
                await(() -> System.nanoTime() - next >= 0);
            }
            for (var container : servers.keySet()) {
                var local = new ArrayList<String>();
                spool.read(
                        container,
                        LogQuery.everything(),
                        line -> local.add(line.text().strip()));
                assertThat(local).isEqualTo(written);
                servers.get(container).start();
            }

            await(Duration.ofMinutes(1), this::allArrived);
        }
    }

    private void writeLine() throws IOException {
        written.add("line " + written.size());
        for (var container : servers.keySet()) {
            Files.writeString(
                    directory.resolve(container + "/spool/out.1000000000"),
                    written.getLast() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }

    private boolean allArrived() {
        return servers.values().stream().allMatch(server -> server.lines().containsAll(written));
    }
}
