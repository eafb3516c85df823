package dev.muster.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Clock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FamiliesTest {
    private static String text(MetricSnapshots snapshots) throws IOException {
        var out = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(out, snapshots, EscapingScheme.UNDERSCORE_ESCAPING);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static String text(Families families) throws IOException {
        var out = new ByteArrayOutputStream();
        families.write(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void namesStayAsTheyAre() throws IOException {
        var families = new Families();
        families.gauge("swarm_manager_tasks_total", "Tasks", "state").add(2, "running");
        families.counter("container_oom_events_total", "Kills").add(3);
        families.gauge("empty", "Without samples");

        assertThat(text(families)).isEqualTo("""
            # HELP container_oom_events_total Kills
            # TYPE container_oom_events_total counter
            container_oom_events_total 3.0
            # HELP swarm_manager_tasks_total Tasks
            # TYPE swarm_manager_tasks_total gauge
            swarm_manager_tasks_total{state="running"} 2.0
            """);
    }

    @Test
    void addsUpSamplesWithEqualLabels() throws IOException {
        var families = new Families();
        families.gauge("nodes", "Nodes", "role", "state").add(1, "worker", "ready");
        families.gauge("nodes", "Nodes", "role", "state")
                .add(1, "manager", "ready")
                .add(1, "worker", "ready");

        assertThat(text(families))
                .contains("nodes{role=\"worker\",state=\"ready\"} 2.0", "nodes{role=\"manager\",state=\"ready\"} 1.0");
    }

    @Test
    void anyTextAndNumberIsWrittenAsPrometheusOwnLibraryDoes() throws IOException {
        var random = new Random(1);
        var pieces = List.of("a", "\\", "\"", "\n", "\r", "}", ",", " ", "é", "😀", "n");
        var numbers = List.of(
                0.0, -3.0, 1e7, -1.5, 1e21, 1e-9, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY);
        for (int i = 0; i < 500; i++) {
            var label = random.ints(random.nextInt(6), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            double value = numbers.get(random.nextInt(numbers.size()));
            var families = new Families();
            families.gauge("odd-name", "Help " + label + ".", "b", "a").add(value, label, "x");
            var expected = new GaugeSnapshot(
                    new MetricMetadata("odd-name", "Help " + label + "."),
                    List.of(new GaugeSnapshot.GaugeDataPointSnapshot(value, Labels.of("b", label, "a", "x"), null)));
            assertThat(text(families)).isEqualTo(text(new MetricSnapshots(expected)));
        }
    }

    @Test
    void aLongFamilyIsWrittenWhole() throws IOException {
        var families = new Families();
        IntStream.range(0, 10_000)
                .forEach(i -> families.gauge("replicas", "Replicas", "service").add(i, "s" + i));
        assertThat(text(families).lines().skip(2).toList())
                .isEqualTo(IntStream.range(0, 10_000)
                        .mapToObj(i -> "replicas{service=\"s" + i + "\"} " + i + ".0")
                        .toList());
    }

    @Test
    void histogramsHaveTheirFixedBuckets() throws IOException {
        var registry = new PrometheusRegistry();
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, registry, Clock.SYSTEM);
        Histograms.QUICK
                .of(meters, "muster.raft.fsync.duration", "Syncs", "disk", "a")
                .record(Duration.ofMillis(30));
        assertThat(text(registry.scrape()))
                .contains(
                        "muster_raft_fsync_duration_seconds_bucket{disk=\"a\",le=\"0.025\"} 0",
                        "muster_raft_fsync_duration_seconds_bucket{disk=\"a\",le=\"0.05\"} 1",
                        "muster_raft_fsync_duration_seconds_bucket{disk=\"a\",le=\"2.5\"} 1",
                        "muster_raft_fsync_duration_seconds_count{disk=\"a\"} 1");
    }
}
