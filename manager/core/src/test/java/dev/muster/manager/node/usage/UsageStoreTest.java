package dev.muster.manager.node.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.HeartbeatRequest;
import dev.muster.api.Ids;
import dev.muster.api.LatestUsageRequest;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.NodeUsage;
import dev.muster.api.RouteTraffic;
import dev.muster.api.ServiceUsageRequest;
import dev.muster.api.ServiceUsageResponse;
import dev.muster.api.Task;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryResponse;
import dev.muster.manager.node.usage.ClusterUsage.TaskPoint;
import dev.muster.manager.node.usage.UsageView.TaskUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UsageStoreTest {
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private final AtomicLong nanos = new AtomicLong(TimeUnit.DAYS.toNanos(-3));
    private final UsageStore store = new UsageStore(nanos::get);

    private void pass(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    private void report(String node, NodeUsage.Builder usage, boolean whole) {
        store.report(
                node,
                HeartbeatRequest.newBuilder()
                        .setUsage(usage)
                        .setWholeUsage(whole)
                        .build(),
                PERIOD);
    }

    private void hearNothingNew(String node) {
        store.report(node, HeartbeatRequest.getDefaultInstance(), PERIOD);
    }

    private static NodeUsage.Builder usage(int cpu, long memoryMib) {
        return NodeUsage.newBuilder().setCpuPercent(cpu).setMemoryKib(memoryMib * 1024);
    }

    private static NodeUsage.Builder with(NodeUsage.Builder usage, String task, int cpu, long memoryKib) {
        return usage.addTasks(Ids.number(task)).addTaskCpuPercent(cpu).addTaskMemoryKib(memoryKib);
    }

    private static Task task(String id) {
        return Task.newBuilder().setId(id).setNodeId("node1").build();
    }

    private ClusterUsage cluster() {
        return new ClusterUsage(store, new Leader(Optional.empty()), () -> NOW, nanos::get);
    }

    /** Another manager that leads, or none. */
    private record Leader(Optional<LatestUsageResponse> answer, AtomicInteger asked) implements LeaderUsage {
        Leader(Optional<LatestUsageResponse> answer) {
            this(answer, new AtomicInteger());
        }

        @Override
        public Optional<LatestUsageResponse> latest(LatestUsageRequest request) {
            asked.incrementAndGet();
            return answer;
        }

        @Override
        public Optional<UsageHistoryResponse> history(String nodeId) {
            return Optional.empty();
        }

        @Override
        public Optional<ServiceUsageResponse> history(ServiceUsageRequest request) {
            return Optional.empty();
        }

        @Override
        public Optional<TaskUsageHistoryResponse> history(TaskUsageHistoryRequest request) {
            return Optional.empty();
        }
    }

    @Test
    void aFollowerShowsTheTrafficThatTheLeaderHasHeard() {
        var traffic = RouteTraffic.newBuilder().setServiceId("web").setRequests(50);
        for (int i = 0; i < 3; i++) {
            store.report(
                    "node1", HeartbeatRequest.newBuilder().addTraffic(traffic).build(), PERIOD);
            pass(5);
        }
        var answer = store.latest(
                LatestUsageRequest.newBuilder().setMaxTasks(1).setAllNodes(true).build());
        var follower =
                new ClusterUsage(new UsageStore(nanos::get), new Leader(Optional.of(answer)), () -> NOW, nanos::get);
        assertThat(follower.latest().traffic())
                .containsOnlyKeys("web")
                .isEqualTo(cluster().latest().traffic());
    }

    @Test
    void changesAreAddedToWhatIsKnown() {
        report("node1", with(with(with(usage(50, 900), "a", 10, 100), "b", 20, 200), "c", 30, 300), true);
        report("node1", with(with(usage(60, 900), "b", 25, 200), "c", 0, 0), false);

        var view = cluster().latest();
        assertThat(view.node("node1").orElseThrow().getCpuPercent()).isEqualTo(60);
        assertThat(view.task(task("a"))).contains(new TaskUsage(10, 100 * 1024));
        assertThat(view.task(task("b"))).contains(new TaskUsage(25, 200 * 1024));
        assertThat(view.task(task("c"))).as("has ended").isEmpty();

        report("node1", usage(1, 100), true);
        assertThat(UsageView.of(store.latest()).task(task("a")))
                .as("a new session")
                .isEmpty();
    }

    @Test
    void nodesThatAreSilentUseNothingAnybodyKnows() {
        report("node1", usage(50, 900), true);
        pass(15);
        assertThat(store.latest().getNodesMap()).containsKey("node1");
        pass(2);
        assertThat(store.latest().getNodesMap()).isEmpty();
        hearNothingNew("node1");
        assertThat(store.latest().getNodesMap()).containsKey("node1");
    }

    @Test
    void aNodesHistoryHasADayWithoutTheTimeOfSilence() {
        for (int minute = 0; minute < 30 * 60; minute++) {
            report("node1", minute % 5 == 2 ? usage(60, 900) : usage(10, 100), true);
            pass(60);
        }
        pass(3600);
        hearNothingNew("node1");

        var history = cluster().history("node1");
        assertThat(history).hasSize(288 - 12);
        assertThat(history.getFirst())
                .as("the mean of the CPU, the peak of the memory")
                .isEqualTo(new ClusterUsage.Point(NOW.minusSeconds(287 * 300), 20, 900 << 20, 0));
        assertThat(history.getLast()).isEqualTo(new ClusterUsage.Point(NOW, 10, 100 << 20, 0));
        assertThat(history.get(history.size() - 2).at()).isEqualTo(NOW.minusSeconds(3900));
        assertThat(cluster().history("stranger")).isEmpty();
    }

    /** The leader's store, as a follower reaches it. */
    record Reached(UsageStore store) implements LeaderUsage {
        @Override
        public Optional<LatestUsageResponse> latest(LatestUsageRequest request) {
            var answer = store.latest(request);
            assertThat(answer.getSerializedSize()).isLessThan(400_000);
            return Optional.of(answer);
        }

        @Override
        public Optional<UsageHistoryResponse> history(String nodeId) {
            return Optional.of(store.history(nodeId));
        }

        @Override
        public Optional<ServiceUsageResponse> history(ServiceUsageRequest request) {
            return Optional.of(store.services().read(request));
        }

        @Override
        public Optional<TaskUsageHistoryResponse> history(TaskUsageHistoryRequest request) {
            return Optional.of(store.history(request));
        }
    }

    @Test
    void aManagerThatStartedLateHasTheWholeHistoryWhenTheLeaderIsGone() {
        for (int step = 0; step < 200; step++) {
            report("node1", usage(step, 100), true);
            pass(300);
        }
        var follower = new UsageStore(nanos::get);
        try (var copier = new UsageCopier(follower, new Reached(store))) {
            for (int round = 0; round < 60; round++) {
                report("node1", with(usage(7, 700), "a", 5, 500), true);
                copier.copy();
                pass(20);
            }
        }

        var alone = new ClusterUsage(follower, new NoLeader(), () -> NOW, nanos::get);
        assertThat(alone.history("node1")).hasSize(204).isEqualTo(cluster().history("node1"));
        assertThat(alone.history(List.of(task("a"))).get("a"))
                .hasSize(29)
                .isEqualTo(cluster().history(List.of(task("a"))).get("a"));
        assertThat(alone.latest().nodes()).as("a copy is no news of a node").isEmpty();
    }

    @Test
    void theHistoriesOfManyNodesAreFetchedInSeveralRounds() {
        for (int node = 0; node < UsageCopier.HISTORIES_PER_ROUND + 3; node++) {
            report("node" + node, usage(1, 100), true);
        }
        var follower = new UsageStore(nanos::get);
        try (var copier = new UsageCopier(follower, new Reached(store))) {
            copier.copy();
            assertThat(follower.notFilled(1000)).hasSize(3);
            copier.copy();
            assertThat(follower.notFilled(1000)).isEmpty();
        }
    }

    @Test
    void keepsATasksUsageForAWhileAfterItsEnd() {
        report("node1", with(with(usage(1, 100), "a", 10, 100), "b", 20, 200), true);
        pass(30);
        report("node1", with(usage(1, 100), "a", 11, 110), true);
        pass(90);
        report("node1", with(usage(1, 100), "a", 12, 120), true);

        var history = cluster().history(List.of(task("a"), task("b"), task("c")));
        assertThat(history.get("a"))
                .containsExactly(
                        new TaskPoint(NOW.minusSeconds(120), 10, 100 * 1024),
                        new TaskPoint(NOW.minusSeconds(90), 11, 110 * 1024),
                        new TaskPoint(NOW, 12, 120 * 1024));
        assertThat(history.get("b")).containsExactly(new TaskPoint(NOW.minusSeconds(120), 20, 200 * 1024));
        assertThat(history).doesNotContainKey("c");

        for (int i = 0; i < 30; i++) {
            pass(30);
            hearNothingNew("node1");
        }
        assertThat(cluster().history(List.of(task("a"))).get("a")).hasSize(30);
        assertThat(cluster().history(List.of(task("b")))).isEmpty();
    }

    @Test
    void aFollowerGetsManyTasksInSmallAnswers() {
        for (int node = 0; node < 50; node++) {
            var usage = usage(node, 100);
            for (int task = 0; task < 1000; task++) {
                with(usage, node + "." + task, task, 100);
            }
            report("node" + node, usage, true);
        }
        var follower = new UsageStore(nanos::get);
        try (var copier = new UsageCopier(follower, new Reached(store))) {
            copier.copy();
        }
        report("node9", usage(77, 100), false);

        var usage = new ClusterUsage(follower, new Reached(store), () -> NOW, nanos::get);

        assertThat(usage.latest().node("node9").orElseThrow().getCpuPercent()).isEqualTo(77);
        for (int node = 0; node < 50; node++) {
            var task = task(node + ".5").toBuilder().setNodeId("node" + node).build();
            assertThat(usage.latest().task(task)).contains(new TaskUsage(5, 100 * 1024));
        }
    }

    @Test
    void forgetsTheOldestOfTooManyEndedTasks() {
        for (int step = 0; step < 4; step++) {
            var usage = usage(1, 100);
            for (int task = 0; task < NodeRecord.MIN_ENDED_TASKS / 2; task++) {
                with(usage, step + "." + task, 1, 100);
            }
            report("node1", usage, true);
            pass(30);
        }

        assertThat(cluster().history(List.of(task("0.7"), task("1.7"), task("3.7"))))
                .containsOnlyKeys("1.7", "3.7");
    }

    @Test
    void nodesThatAreGoneAreForgotten() {
        report("node1", usage(1, 100), true);
        pass(24 * 3600 + 1);
        report("node2", usage(1, 100), true);
        assertThat(store.history("node1").getPointsList()).isEmpty();
        assertThat(store.size()).isEqualTo(1);
    }

    @Test
    void listsThatDoNotFitEachOtherAreLeftOut() {
        report("node1", with(usage(1, 100), "a", 1, 1), true);
        report("node1", usage(2, 100).addTasks(Ids.number("a")), false);
        assertThat(UsageView.of(store.latest()).task(task("a"))).contains(new TaskUsage(1, 1024));
        report("node1", usage(3, 100).addTasks(Ids.number("a")), true);
        assertThat(store.latest().getNodesMap()).isEmpty();
    }

    @Test
    void theLeaderIsAskedOnceInTwoSeconds() {
        var leader = new Leader(Optional.of(LatestUsageResponse.newBuilder()
                .putNodes("node7", usage(7, 7).build())
                .build()));
        var usage = new ClusterUsage(store, leader, () -> NOW, nanos::get);
        for (int i = 0; i < 10; i++) {
            assertThat(usage.latest().nodes()).containsOnlyKeys("node7");
        }
        assertThat(leader.asked()).hasValue(1);
        pass(2);
        assertThat(usage.latest().nodes()).containsOnlyKeys("node7");
        assertThat(leader.asked()).hasValue(2);
    }
}
