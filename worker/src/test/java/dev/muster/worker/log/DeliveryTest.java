package dev.muster.worker.log;

import static dev.muster.worker.log.LogSpoolTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Driver;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the spool, which these tests write as its script would, to log servers. */
@Tag("slow")
class DeliveryTest {

    @TempDir
    Path directory;

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private volatile String problem = "";

    private LogSpool open() {
        return LogSpool.open(
                directory,
                InstantSource.system(),
                new Deliveries(System::nanoTime, new SplittableRandom(1), meters, _ -> Duration.ofMillis(50)));
    }

    private void prepare(LogSpool spool, String name, String options) {
        var driver = Driver.newBuilder().setName(name);
        Stream.of(options.split(" ", -1))
                .map(each -> each.split("=", 2))
                .forEach(pair -> driver.putOptions(pair[0], pair[1]));
        spool.prepare("c1", driver.build(), TestLogs.origin(Map.of("tier", "front")));
        spool.watch("c1", text -> problem = text);
    }

    private static List<String> lines(int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> "line ü " + number).toList();
    }

    private void write(String stream, List<String> lines) throws IOException {
        Files.write(
                directory.resolve("c1/spool/" + stream + ".1000000000"),
                lines,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private static List<String> local(LogSpool spool, LogQuery query) throws InterruptedException {
        var lines = new ArrayList<String>();
        spool.read("c1", query, line -> lines.add(line.text().strip()));
        return lines;
    }

    private double pending() {
        return meters.get("muster.log.pending.bytes").gauge().value();
    }

    @ParameterizedTest
    @CsvSource({"syslog, udp", "syslog, tcp", "gelf, udp", "gelf, tcp", "fluentd, tcp"})
    void nothingIsMissingAfterTheServerWasAwayAndHasGone(String driver, String transport) throws Exception {
        try (var server = new LogServer(driver, transport);
                var spool = open()) {
            prepare(spool, driver, driver + "-address=" + server.url());
            write("out", lines(0, 40));
            await(() -> problem.startsWith("cannot deliver logs to " + server.url() + ": "));
            assertThat(problem).endsWith("Connection refused");
            assertThat(pending()).isPositive();
            server.start();
            await(() -> problem.isEmpty() && pending() == 0);

            server.stop();
            write("out", lines(40, 80));
            await(() -> !problem.isEmpty());
            server.start();

            await(() -> server.lines().size() == 80);
            assertThat(server.lines()).containsExactlyInAnyOrderElementsOf(lines(0, 80));
            assertThat(local(spool, LogQuery.everything())).isEqualTo(lines(0, 80));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"syslog", "gelf", "fluentd"})
    void aServerThatStallsHoldsNothingUp(String driver) throws Exception {
        try (var server = new LogServer(driver, "tcp");
                var spool = open()) {
            server.reading.acquire();
            server.start();
            prepare(spool, driver, driver + "-address=" + server.url() + " cache-max-size=1m");
            write("out", lines(0, 20_000));
            assertThat(local(spool, LogQuery.everything())).hasSize(20_000);

            server.reading.release();
            await(() -> server.messages.size() >= 20_000);
            assertThat(server.lines()).isEqualTo(lines(0, 20_000));
        }
    }

    @Test
    void deliveryOutlivesTheDaemonAndTheContainer() throws Exception {
        try (var server = new LogServer("fluentd", "tcp")) {
            server.start();
            try (var spool = open()) {
                prepare(spool, "fluentd", "fluentd-request-ack=true fluentd-address=" + server.url());
                write("out", lines(0, 5));
                await(() -> server.messages.size() == 5 && pending() == 0);
                server.stop();
                write("out", lines(5, 10));
                spool.remove("c1");
            }
            server.start();
            try (var spool = open()) {
                await(() -> spool.containers().isEmpty());
            }
            assertThat(server.messages)
                    .extracting(message -> message.get("line"))
                    .isEqualTo(lines(0, 10));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cache-max-size=300k cache-max-file=2", "max-buffer-size=100k cache-max-size=1m"})
    void lostLinesAreCountedAndReported(String bound) throws Exception {
        try (var server = new LogServer("syslog", "tcp");
                var spool = open()) {
            prepare(spool, "syslog", bound + " syslog-address=" + server.url());
            write("out", lines(0, 20_000));
            local(spool, LogQuery.everything());
            await(() -> !problem.isEmpty());
            server.start();
            await(() -> !problem.startsWith("cannot") && server.lines().contains("line ü 19999"));

            int lost = (int) meters.get("muster.log.dropped.lines")
                    .tag("driver", "syslog")
                    .counter()
                    .count();
            assertThat(lost).isGreaterThan(10_000);
            assertThat(server.lines()).isEqualTo(lines(lost, 20_000));
            assertThat(problem)
                    .isEqualTo(String.format(Locale.US, "%,d lines were not delivered to %s", lost, server.url()));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fluentd | tcp | fluentd-sub-second-precision=1 | tag=shop source=stderr container_name=/web.1 tier=front partial_ordinal=2 partial_last=true
        gelf | udp | gelf-compression-type=none | version=1.1 host=host-1 level=3 _tag=shop _tier=front _image_name=nginx:1
        gelf | udp | gelf-compression-type=zlib | _container_id=0123456789abcdef _container_name=web.1
        """)
    void aLongLineComesInPartsWithDockersFields(String driver, String transport, String option, String fields)
            throws Exception {
        try (var server = new LogServer(driver, transport);
                var spool = open()) {
            server.start();
            prepare(spool, driver, option + " " + driver + "-address=" + server.url());
            write("err", List.of("x".repeat(20_000)));
            await(() -> server.messages.size() == 2);

            assertThat(String.join("", server.lines())).isEqualTo("x".repeat(20_000));
            assertThat(List.copyOf(server.messages).getLast().entrySet())
                    .map(Object::toString)
                    .contains(fields.split(" ", -1));
        }
    }

    @Test
    void compressedFilesAreGzipAndAreReadInBothDirections() throws Exception {
        try (var spool = open()) {
            prepare(spool, "local", "max-size=1m");
            write("out", lines(0, 30_000));
            await(() ->
                    Files.exists(directory.resolve("c1/json.1.gz")) && !Files.exists(directory.resolve("c1/json.1")));

            try (var in = new GZIPInputStream(Files.newInputStream(directory.resolve("c1/json.1.gz")))) {
                assertThat(in.readAllBytes()).hasSizeBetween(999_000, 1_000_000).endsWith('}', '\n');
            }
            assertThat(local(spool, LogQuery.everything())).isEqualTo(lines(0, 30_000));
            assertThat(local(
                            spool,
                            new LogQuery(
                                    true,
                                    true,
                                    false,
                                    OptionalLong.of(29_000),
                                    Optional.of(Instant.EPOCH),
                                    Optional.empty())))
                    .isEqualTo(lines(1000, 30_000));
        }
    }
}
