package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeState;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.RebalanceRule;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RebalanceScenarioTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final Simulation cluster = new Simulation(1);

    /** All tasks are on node1, and two more nodes have just become ready. */
    private void crowded(ServiceSpec.Builder spec) {
        cluster.nodes(1);
        cluster.create(spec);
        cluster.run(LONG);
        join("node2");
        join("node3");
        cluster.trace().restart(cluster.now());
    }

    private void join(String id) {
        cluster.put(Specs.node(id).build());
        cluster.nodeState(id, NodeState.NODE_READY);
    }

    private void rebalance() {
        cluster.replace(cluster.service("web").toBuilder()
                .setRebalance(RebalanceRule.begin(cluster.now()))
                .build());
    }

    private static ServiceSpec.Builder automatic(int replicas) {
        return Specs.labelled(Specs.replicated("web", replicas), "muster.rebalance", "true");
    }

    private List<Integer> spread() {
        return cluster.state().nodes().keySet().stream()
                .map(id -> (int) cluster.state().tasksByNode(id).values().stream()
                        .filter(TaskStates::up)
                        .count())
                .toList();
    }

    @Test
    void tasksMoveOnlyOnRequestAndInTheOrderOfUpdates() {
        crowded(Specs.replicated("web", 4)
                .setUpdate(Specs.update(1, Duration.ofSeconds(10)).setOrder(UpdateConfig.Order.START_FIRST)));
        cluster.run(Duration.ofMinutes(10));
        rebalance();
        cluster.run(LONG);
        assertThat(cluster.trace().text()).isEqualTo("""
                600 s  web.4b created, to be running
                601 s  web.4b is running
                601 s  web.4a to be shutdown
                602 s  web.4a is shutdown
                611 s  web.3b created, to be running
                612 s  web.3b is running
                612 s  web.3a to be shutdown
                613 s  web.3a is shutdown
                """);
        assertThat(spread()).containsExactly(2, 1, 1);
    }

    @Test
    void withTheLabelEachNewNodeGetsTasksAfterFiveMinutes() {
        crowded(automatic(8));
        cluster.run(Duration.ofSeconds(299));
        assertThat(spread()).containsExactly(8, 0, 0);
        join("node4");
        cluster.run(Duration.ofSeconds(299));
        assertThat(spread()).containsExactly(3, 3, 2, 0);
        cluster.run(Duration.ofSeconds(30));
        assertThat(spread()).containsExactly(2, 2, 2, 2);
    }

    @Test
    void newLeadersKeepTheParallelismAndMoveNoTaskTwice() {
        crowded(Specs.replicated("web", 9).setUpdate(Specs.update(2, Duration.ZERO)));
        var running = new TreeSet<Long>();
        cluster.always(() ->
                running.add(cluster.tasks("web").stream().filter(TaskStates::up).count()));
        rebalance();
        for (int i = 0; i < 10; i++) {
            cluster.race();
            cluster.changeLeader();
            cluster.run(Duration.ofSeconds(1));
        }
        assertThat(spread()).containsExactly(3, 3, 3);
        assertThat(running.first()).isEqualTo(7);
        assertThat(cluster.service("web").getRebalance().getMoved()).isEqualTo(6);
    }

    @Test
    void preferencesAndConstraintsHold() {
        var spec = Specs.constrained(automatic(8), "node.hostname != node4");
        spec.getTaskBuilder().getPlacementBuilder().addSpread("node.labels.zone");
        crowded(spec);
        join("node4");
        cluster.node("node3", node -> Specs.labelled(node, "zone", "b"));
        cluster.run(LONG);
        assertThat(spread()).containsExactly(2, 2, 4, 0);
    }

    @ParameterizedTest
    @CsvSource({"STOP_FIRST, true", "STOP_FIRST, false", "START_FIRST, true", "START_FIRST, false"})
    void oldTasksStayIfANewOneCannotBePrepared(UpdateConfig.Order order, boolean hangs) {
        crowded(automatic(4).setUpdate(Specs.update(1, Duration.ZERO).setOrder(order)));
        cluster.agents().image("v1", hangs ? new Behaviour.Hangs() : new Behaviour.IsRejected());
        cluster.always(() -> assertThat(spread()).containsExactly(4, 0, 0));
        cluster.run(LONG);
        var ended = cluster.service("web").getRebalance();
        assertThat(ended.getErr()).contains(hangs ? "after 9 min" : "slot 4 does not run");
        assertThat(cluster.tasks("web")).filteredOn(TaskStates::active).hasSize(4);
        cluster.changeLeader();
        cluster.run(LONG);
        assertThat(cluster.service("web").getRebalance()).isEqualTo(ended);
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_FIRST", "START_FIRST"})
    void anUpdateEndsIt(UpdateConfig.Order order) {
        crowded(Specs.replicated("web", 6)
                .setUpdate(Specs.update(1, Duration.ZERO).setOrder(order)));
        rebalance();
        cluster.race();
        cluster.race();
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(LONG);
        assertThat(cluster.service("web").getRebalance().getErr()).isEqualTo("its update has not ended");
        assertThat(cluster.tasks("web"))
                .filteredOn(TaskStates::active)
                .hasSize(6)
                .allMatch(task -> task.getRevision() == 2);
    }

    @Test
    void roomGoesToThePendingTaskWithTheHighestPriority() {
        for (int priority : List.of(3, -1, 9, 0, 5)) {
            var spec = Specs.labelled(Specs.replicated("p" + priority, 1), "muster.priority", "" + priority);
            Specs.reservations(spec).setMemoryBytes(8L << 30);
            cluster.create(spec);
        }
        for (var name : List.of("p9", "p5", "p3", "p0", "p-1")) {
            cluster.run(LONG);
            join("for-" + name);
            cluster.settle();
            assertThat(cluster.tasks(name)).extracting(Task::getNodeId).containsExactly("for-" + name);
        }
    }
}
