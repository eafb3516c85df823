package dev.muster.manager.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.HeartbeatRequest;
import dev.muster.api.Ids;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.NodeUsage;
import dev.muster.api.Task;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryResponse;
import dev.muster.manager.usage.ClusterUsage.TaskPoint;
import dev.muster.manager.usage.UsageView.TaskUsage;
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
        public Optional<LatestUsageResponse> latest() {
            asked.incrementAndGet();
            return answer;
        }

        @Override
        public Optional<UsageHistoryResponse> history(String nodeId) {
            return Optional.empty();
        }

        @Override
        public Optional<TaskUsageHistoryResponse> history(TaskUsageHistoryRequest request) {
            return Optional.empty();
        }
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
    void historyHasFifteenMinutesWithoutTheTimeOfSilence() {
        report("node1", usage(1, 100), true);
        for (int i = 0; i < 200; i++) {
            pass(5);
            report("node1", usage(i + 2, 100), false);
        }
        pass(60);
        hearNothingNew("node1");

        var history = cluster().history("node1");
        assertThat(history).hasSize(90 - 5);
        assertThat(history.getFirst().at()).isEqualTo(NOW.minusSeconds(890));
        assertThat(history.getLast()).isEqualTo(new ClusterUsage.Point(NOW, 201, 100 << 20, 0));
        assertThat(history.get(history.size() - 2).at()).isEqualTo(NOW.minusSeconds(60));
        assertThat(cluster().history("stranger")).isEmpty();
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
    void nodesThatAreGoneAreForgotten() {
        report("node1", usage(1, 100), true);
        pass(15 * 60 + 1);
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
