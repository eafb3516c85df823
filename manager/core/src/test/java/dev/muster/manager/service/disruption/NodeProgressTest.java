package dev.muster.manager.service.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.GetNodeProgressRequest;
import dev.muster.api.GetNodeProgressResponse;
import dev.muster.api.ManagerStatus;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.Reachability;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code node update --detach=false} waits for. */
class NodeProgressTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Simulation cluster = new Simulation(4);
    private final Quorum quorum = new Quorum(cluster);

    private GetNodeProgressResponse progress(String node) {
        var since = cluster.state().node(node).orElseThrow().getMeta().getUpdatedAt();
        return cluster.control()
                .nodes()
                .progress(GetNodeProgressRequest.newBuilder()
                        .setId(node)
                        .setSince(since)
                        .build());
    }

    private List<String> waits(String node) {
        return progress(node).getWaitsList().stream()
                .map(wait -> wait.getName() + " " + wait.getText())
                .toList();
    }

    private void manager(String id, Reachability reachability) {
        cluster.node(
                id,
                node -> node.setRole(NodeRole.ROLE_MANAGER)
                        .setManagerStatus(ManagerStatus.newBuilder().setReachability(reachability)));
    }

    @Test
    void aDrainIsDoneOnlyWhenTheOldTaskHasStoppedAndItsReplacementRuns() {
        quorum.storage().deploy(Quorum.web("web", 1));
        cluster.agents().times(Duration.ofSeconds(20), Duration.ofSeconds(5));
        var node = quorum.node("web", 1);

        quorum.drain(node);
        assertThat(waits(node)).containsExactly("web.1 waits for its replacement");
        cluster.run(Duration.ofSeconds(1));
        assertThat(waits(node)).containsExactly("web.1 is stopping");
        cluster.run(Duration.ofSeconds(10));
        assertThat(waits(node)).containsExactly("web.1 is starting on " + quorum.node("web", 1));
        cluster.run(MINUTE);
        assertThat(waits(node)).isEmpty();
        assertThat(progress(node).getWarningsList()).isEmpty();
    }

    @Test
    void aLoopOverHostsNeverHasTwoMembersDown() {
        quorum.storage().deploy(Quorum.members("db", 3));
        quorum.storage().deploy(Specs.global("agent"));
        quorum.keep("db", 2);

        for (long slot = 1; slot <= 3; slot++) {
            var node = quorum.node("db", slot);
            quorum.drain(node);
            await(node);
            assertThat(cluster.state().tasksByNode(node).values()).noneMatch(TaskStates::holds);
            assertThat(progress(node).getWarningsList())
                    .containsExactly("db." + slot + " does not run until " + node
                            + " is active again, because its data in db-" + slot + " is there.");
            cluster.nodeState(node, NodeState.NODE_DOWN);
            quorum.activate(node);
            cluster.run(MINUTE);
            assertThat(waits(node)).containsExactly(node + " is not connected");
            cluster.nodeState(node, NodeState.NODE_READY);
            await(node);
            assertThat(quorum.serving("db")).hasSize(3);
            assertThat(quorum.serving("agent")).hasSize(3);
        }
    }

    @Test
    void drainsAtTheSameTimeEndOneAfterTheOtherInTheirOrder() {
        for (var name : List.of("a", "b", "c", "d")) {
            quorum.storage().deploy(Quorum.members(name, 3));
            quorum.keep(name, 2);
        }
        var order = List.of("node2", "node3", "node1");

        order.forEach(quorum::drain);

        for (var node : order) {
            await(node);
            quorum.activate(node);
        }
    }

    private void await(String node) {
        for (int i = 0; !waits(node).isEmpty(); i++) {
            assertThat(i).as("%s", waits(node)).isLessThan(300);
            cluster.run(Duration.ofMillis(200));
        }
    }

    @Test
    void aMemberThatIsHeldBackKeepsItsHostOn() {
        quorum.storage().deploy(Quorum.members("db", 3));
        quorum.drain(quorum.node("db", 1));
        cluster.run(MINUTE);

        quorum.drain(quorum.node("db", 2));

        assertThat(progress(quorum.node("db", 2)).getWaitsList())
                .singleElement()
                .satisfies(wait -> {
                    assertThat(wait.getText()).startsWith("waits for db.1 to be healthy");
                    assertThat(wait.getUnlimited()).isTrue();
                });
    }

    @Test
    void aReplacementWithoutRoomIsWaitedFor() {
        var spec = Quorum.web("web", 3);
        Specs.reservations(spec)
                .setMemoryBytes(cluster.state()
                        .node("node1")
                        .orElseThrow()
                        .getDescription()
                        .getResources()
                        .getMemoryBytes());
        quorum.storage().deploy(spec);

        quorum.drain("node1");
        cluster.run(MINUTE);

        assertThat(waits("node1")).singleElement().asString().contains("no node has enough resources");
    }

    @Test
    void aManagerWaitsWhileTheOthersAloneAreNoMajority() {
        manager("node1", Reachability.REACHABILITY_REACHABLE);
        quorum.drain("node1");
        assertThat(progress("node1").getWarningsList())
                .singleElement()
                .asString()
                .contains("the managers have no majority");

        manager("node2", Reachability.REACHABILITY_REACHABLE);
        manager("node3", Reachability.REACHABILITY_UNREACHABLE);
        assertThat(waits("node1")).containsExactly("node1 is needed for the majority of the managers, without node3");
        assertThat(waits("node3")).containsExactly("node3 does not answer as a manager");

        manager("node3", Reachability.REACHABILITY_REACHABLE);
        assertThat(waits("node1")).isEmpty();
        assertThat(progress("node1").getWarningsList()).isEmpty();
    }
}
