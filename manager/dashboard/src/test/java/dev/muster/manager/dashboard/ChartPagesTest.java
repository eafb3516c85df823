package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.HeartbeatRequest;
import dev.muster.api.Ids;
import dev.muster.api.Latencies;
import dev.muster.api.service.LatencyHistogram;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The charts and the canary's panel, from heartbeats to the page. */
class ChartPagesTest {
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final Simulation cluster = new Simulation(1);
    private final UsageStore store = new UsageStore(this::nanos);
    private int taskCpuPercent = 25;

    ChartPagesTest() {
        cluster.nodes(1);
        var spec = Specs.labelled(Specs.replicated("web", 2), "muster.canary", "tasks=1,traffic=10%,promote=1h");
        spec.getTaskBuilder()
                .getResourcesBuilder()
                .getLimitsBuilder()
                .setNanoCpus(1_000_000_000)
                .setMemoryBytes(512 << 20);
        Specs.labelled(spec, "muster.autoscale", "min=2,max=2,cpu=0.5");
        Specs.labelled(spec, "com.docker.stack.namespace", "shop");
        cluster.create(Specs.labelled(spec, "muster.route", "a.test,tls=off"));
        cluster.create(Specs.replicated("db", 1));
    }

    private long nanos() {
        return Duration.between(Simulation.START, cluster.now()).toNanos();
    }

    private String page(String path) throws IOException {
        var context = TestPages.context(
                new Views(cluster::state, new ClusterUsage(store, new NoLeader(), cluster::now, this::nanos)),
                cluster::control,
                cluster::now);
        return TestPages.page(context, UserRole.VIEWER, "/" + path);
    }

    /** What the page says, with the descriptions of its charts. */
    private String text(String path) throws IOException {
        return page(path)
                .replaceAll("<div role=.img. aria-label=.([^>]*).>", "$1")
                .replaceAll("<[^>]*>", " ")
                .replaceAll("\\s+", " ");
    }

    private static Latencies all(int millis) {
        var histogram = new LatencyHistogram();
        histogram.add(millis, 1);
        return histogram.toMessage();
    }

    /** 100 requests a second, a tenth of them to canaries if there are any. */
    private void serve(int minutes) {
        for (int i = 0; i < 12 * minutes; i++) {
            cluster.run(PERIOD);
            var web = cluster.service("web");
            var heartbeat = HeartbeatRequest.newBuilder().setWholeUsage(true);
            var traffic = heartbeat
                    .addTrafficBuilder()
                    .setServiceId(web.getId())
                    .setRequests(500)
                    .setErrors(10)
                    .setLatencies(all(12));
            if (web.hasCanary()) {
                traffic.setCanaryLatencies(all(4))
                        .getCanaryBuilder()
                        .setRun(web.getCanary().getRun())
                        .getCountsBuilder()
                        .setRequests(50)
                        .setErrors(10)
                        .setStableRequests(450);
            }
            var usage = heartbeat
                    .getUsageBuilder()
                    .setCpuPercent(150)
                    .setMemoryKib(2 << 20)
                    .setDiskMib(9537)
                    .setDiskSizeMib(104_904);
            cluster.state()
                    .tasks()
                    .keySet()
                    .forEach(id -> usage.addTasks(Ids.number(id))
                            .addTaskCpuPercent(taskCpuPercent)
                            .addTaskMemoryKib(300 << 10));
            store.recordServices(cluster.state(), cluster.now(), true);
            store.report("node1", heartbeat.build(), PERIOD);
        }
    }

    @Test
    void showsTheLoadAgainstItsLimits() throws IOException {
        assertThat(text("services/web")).contains("Requests – no data");
        serve(3);

        assertThat(text("services/web"))
                .contains(
                        "Requests 100 per second",
                        "Error rate 2% 5xx",
                        "Latency 12 ms at p95",
                        "0.25 cores on average",
                        "Limit 1 core",
                        "Target 0.5 cores",
                        "300 MB on average",
                        "Limit 512 MB")
                .doesNotContain("Add a route");
        assertThat(text("services/db")).contains("Add a route", "CPU per task").doesNotContain("Error rate");
        assertThat(text("")).contains("Traffic All routes", "All 100 Failed 2");
        assertThat(page("stacks/shop")).contains("up to 100 per second").containsPattern("d=.M11[45] 0h0L");
        assertThat(text("nodes/node1"))
                .contains("CPU 1.5 cores", "Total 4 cores", "Memory 2 GB", "Total 8 GB", "Disk 10 GB", "Total 110 GB");
        var task =
                cluster.state().tasksByService(cluster.service("web").getId()).getFirst();
        assertThat(text("tasks/" + task.getId())).contains("Memory 300 MB", "Limit 512 MB");
    }

    @Test
    void lessCpuThanNodesReportIsNotCalledZero() throws IOException {
        taskCpuPercent = 0;
        serve(3);
        assertThat(text("services/db")).contains("CPU per task &lt;0.01 cores on average");
    }

    @Test
    void theAddressChoosesTheRangeAndUnknownTimeIsAGap() throws IOException {
        serve(3);

        assertThat(page("services/web?range=15m"))
                .containsPattern(Pattern.compile("data-values=.(– ){24,26}100 100 100"));
        assertThat(page("?range=24h")).contains("data-step=\"600\"", "Requests in the last 24 hours");
        assertThat(page("services/web?range=%3Cb%3E%22%26"))
                .contains("There is no range &lt;b&gt;", "This is the last hour.");
    }

    @Test
    void aCanaryStandsBesideTheStableTasksAndStaysMarkedAfterItsRollback() throws IOException {
        serve(1);
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        serve(3);
        var counted = cluster.service("web").toBuilder();
        counted.getCanaryBuilder()
                .getCountsBuilder()
                .setRequests(200)
                .setErrors(3)
                .setStableRequests(3800)
                .setStableErrors(19);
        cluster.replace(counted.build());

        assertThat(text("services/web"))
                .contains(
                        "Traffic 95% 2 tasks 5% 1 task 10% planned",
                        "Error rate 0.5% 19 of 3,800 1.5% 3 of 200 Limit 2.5%",
                        "Latency p95 12 ms 4 ms 8 ms faster",
                        "Automatic promotion in",
                        "Stable 90 Canary 10",
                        "Stable 0% Canary 20% Canary limit 2.5%",
                        "rev 2 (version v2): on trial since");

        var web = cluster.service("web");
        cluster.control()
                .services()
                .update(Specs.updateOf(web)
                        .setSpec(web.getSpec())
                        .setRollback(true)
                        .build());
        serve(2);
        assertThat(text("services/web"))
                .contains("Rolled back: from", ", rolled back at")
                .doesNotContain("Automatic promotion");
    }
}
