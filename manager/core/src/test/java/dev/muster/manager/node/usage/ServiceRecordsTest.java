package dev.muster.manager.node.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.muster.api.HeartbeatRequest;
import dev.muster.api.Ids;
import dev.muster.api.Latencies;
import dev.muster.api.RouteTraffic;
import dev.muster.api.ServiceUsageRequest;
import dev.muster.api.ServiceUsageResponse;
import dev.muster.api.Task;
import dev.muster.api.service.LatencyHistogram;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceRecordsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

    private final Simulation cluster = new Simulation(1);
    private long seconds;
    private final UsageStore first = new UsageStore(this::nanos);
    private final UsageStore second = new UsageStore(() -> nanos() + 12_345_678_901L);
    private String web = "";

    private long nanos() {
        return seconds * 1_000_000_000;
    }

    @BeforeEach
    void create() {
        cluster.nodes(1);
        cluster.create(Specs.labelled(Specs.replicated("web", 2), "muster.canary", "tasks=1"));
        cluster.run(Duration.ofSeconds(30));
        web = cluster.service("web").getId();
    }

    private static Latencies latencies(int fast, int slow) {
        var histogram = new LatencyHistogram();
        histogram.add(fast, 90);
        histogram.add(slow, 10);
        return histogram.toMessage();
    }

    /** Heartbeats 7 seconds apart, which does not divide a step, with 100 requests a second and 5 % errors. */
    private HeartbeatRequest.Builder steady() {
        return HeartbeatRequest.newBuilder()
                .addTraffic(RouteTraffic.newBuilder()
                        .setServiceId(web)
                        .setRequests(700)
                        .setErrors(35)
                        .setSpanMs(7000)
                        .setLatencies(latencies(10, 200)));
    }

    private void run(UsageStore leader, int minutes, HeartbeatRequest.Builder heartbeat) {
        for (long end = seconds + 60L * minutes; seconds < end; seconds++) {
            if (seconds % 5 == 0) {
                List.of(first, second)
                        .forEach(one ->
                                one.recordServices(cluster.state(), START.plusSeconds(seconds), one.equals(leader)));
            }
            if (seconds % 7 == 0) {
                leader.report("node1", heartbeat.build(), Duration.ofSeconds(7));
            }
        }
    }

    private ServiceUsage usage(UsageStore store, String id) {
        return new ClusterUsage(store, new NoLeader(), () -> START, this::nanos)
                .services(List.of(id))
                .get(id);
    }

    private double[] values(UsageStore store, String id, Measure measure, Duration range) {
        return usage(store, id).values(measure, range, START.plusSeconds(seconds));
    }

    private void assertAlways(String id, Measure measure, double expected) {
        for (Duration range : List.of(HOUR, DAY)) {
            assertThat(Arrays.stream(values(first, id, measure, range)).filter(Double::isFinite))
                    .as("%s in %s", measure, range)
                    .isNotEmpty()
                    .allSatisfy(value -> assertThat(value).isCloseTo(expected, withinPercentage(0.1)));
        }
    }

    @Test
    void aSteadyLoadIsALevelLine() {
        run(
                first,
                20,
                steady().addTraffic(RouteTraffic.newBuilder().setServiceId(web).setRequests(-1)));

        assertAlways(web, Measure.REQUESTS, 100);
        assertAlways(web, Measure.ERRORS, 5);
        assertAlways(web, Measure.P50, 10);
        assertAlways(web, Measure.P95, 199.5);
        assertThat(values(first, web, Measure.CANARY_REQUESTS, HOUR)).containsOnly(Double.NaN);
    }

    @Test
    void canariesAreApartFromTheStableTasksButPartOfAllRoutes() {
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofSeconds(30));
        var heartbeat = steady().setWholeUsage(true);
        heartbeat
                .getTrafficBuilder(0)
                .setCanaryLatencies(latencies(3, 7))
                .getCanaryBuilder()
                .setRun(2)
                .getCountsBuilder()
                .setRequests(70)
                .setErrors(28)
                .setStableRequests(630)
                .setStableErrors(7);
        var usage = heartbeat.getUsageBuilder().setMemoryKib(1 << 20);
        for (Task task : cluster.state().tasksByService(web)) {
            int size = task.getPurpose() == Task.Purpose.CANARY ? 90 : 20 * (int) task.getSlot();
            usage.addTasks(Ids.number(task.getId())).addTaskCpuPercent(size).addTaskMemoryKib(size);
        }
        run(first, 10, heartbeat);

        assertAlways(web, Measure.REQUESTS, 90);
        assertAlways(web, Measure.ERRORS, 1);
        assertAlways(web, Measure.CANARY_REQUESTS, 10);
        assertAlways(web, Measure.CANARY_ERRORS, 4);
        assertAlways(web, Measure.CANARY_P95, 7);
        assertAlways(web, Measure.CPU, 0.3);
        assertAlways(web, Measure.MAX_MEMORY, 40 * 1024);
        assertAlways(web, Measure.CANARY_CPU, 0.9);
        assertAlways(ServiceUsage.ALL_ROUTES, Measure.REQUESTS, 100);
        assertThat(usage(first, web).trialLatency(2, true, 50)).isEqualTo(3);
        assertThat(usage(first, web).trialLatency(3, true, 50)).isNaN();
    }

    @Test
    void requestsWithoutSamplesHaveNoLatency() {
        var heartbeat = steady();
        heartbeat.getTrafficBuilder(0).clearLatencies().clearSpanMs();
        run(first, 10, heartbeat);

        assertAlways(web, Measure.REQUESTS, 100);
        assertThat(values(first, web, Measure.P95, HOUR)).containsOnly(Double.NaN);
    }

    @Test
    void theNextLeaderHasTheHistoryWithAGapForTheChange() {
        run(first, 90, steady());
        try (var copier = new UsageCopier(second, new UsageStoreTest.Reached(first))) {
            for (int round = 0; round < 10; round++) {
                run(first, 1, steady());
                copier.copy();
            }
        }
        for (Duration range : List.of(HOUR, DAY)) {
            assertThat(values(second, web, Measure.P95, range)).isEqualTo(values(first, web, Measure.P95, range));
        }

        seconds += 60;
        run(second, 2, steady());
        double[] requests = values(second, web, Measure.REQUESTS, HOUR);
        assertThat(Arrays.stream(requests, 110, 120).mapToObj(value -> "%.0f".formatted(value)))
                .containsExactly("100", "100", "100", "NaN", "NaN", "NaN", "NaN", "100", "100", "NaN");
    }

    @Test
    void idleRoutesAreZeroAndSilentNodesAreAGap() {
        run(first, 5, HeartbeatRequest.newBuilder());
        seconds += 600;
        run(first, 5, HeartbeatRequest.newBuilder());

        double[] requests = values(first, ServiceUsage.ALL_ROUTES, Measure.REQUESTS, HOUR);
        assertThat(Arrays.copyOfRange(requests, 82, 88)).containsOnly(0);
        assertThat(Arrays.copyOfRange(requests, 90, 110)).containsOnly(Double.NaN);
    }

    @Test
    void aHistoryHasAFixedSizeAndOnlySoManyAreKept() {
        var record = new ServiceRecord();
        for (long step = 0; step < 3 * 24 * 120; step += 7) {
            for (Measure measure : Measure.values()) {
                record.put(measure, step, 1);
            }
        }
        assertThat(record.since(0).getSerializedSize()).isBetween(6800, 7200);

        var many = ServiceUsageResponse.newBuilder();
        var hour = record.since(3 * 24 * 3600 - 1200);
        for (int i = 0; i < ServiceUsage.MAX_SERVICES + 5; i++) {
            many.putServices("s" + i, hour.toBuilder().clearDay().build());
        }
        first.services().fill(many.build());
        assertThat(usage(first, "s0").dropped()).isFalse();
        assertThat(usage(first, "s" + ServiceUsage.MAX_SERVICES).dropped()).isTrue();
        assertThat(first.services()
                        .read(ServiceUsageRequest.getDefaultInstance())
                        .getSerializedSize())
                .isLessThan(400_000);
        try (var copier = new UsageCopier(second, new UsageStoreTest.Reached(first))) {
            copier.copy();
        }
        assertThat(usage(second, "s9999")).isEqualTo(usage(first, "s9999"));

        run(first, 2, steady());
        assertThat(usage(first, web).steps().getHour().getValuesMap())
                .as("after the others were removed")
                .isNotEmpty();
    }
}
