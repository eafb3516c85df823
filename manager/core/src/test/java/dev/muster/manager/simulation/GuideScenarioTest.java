package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the guide does with services, from scaling to losing a node. */
class GuideScenarioTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Simulation cluster = new Simulation(1);
    private final Web web = new Web(cluster);

    @BeforeEach
    void threeNodes() {
        cluster.nodes(3);
    }

    @Test
    void spreadsReplicasOverTheNodes() {
        web.create(3);
        assertThat(web.runningSlots()).containsExactly(1L, 2L, 3L);
        assertThat(runningByNode()).isEqualTo(Map.of("node1", 1L, "node2", 1L, "node3", 1L));
    }

    @Test
    void scalesUpIntoTheNextSlotsAndDownToAnEvenSpread() {
        web.create(3);
        cluster.scale("web", 10);
        cluster.run(Duration.ofSeconds(5));
        assertThat(web.runningSlots()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
        assertThat(runningByNode().values()).containsExactlyInAnyOrder(3L, 3L, 4L);
        cluster.scale("web", 3);
        cluster.run(Duration.ofSeconds(5));
        assertThat(web.runningSlots()).hasSize(3);
        assertThat(runningByNode()).isEqualTo(Map.of("node1", 1L, "node2", 1L, "node3", 1L));
        assertThat(cluster.tasks("web"))
                .as("nothing is left of the slots that went")
                .hasSize(3);
    }

    @Test
    void scalesUpAgainIntoTheLowestFreeSlots() {
        web.create(4);
        var gone = web.running().get(1);
        cluster.scale("web", 2);
        cluster.run(Duration.ofSeconds(5));
        cluster.scale("web", 4);
        cluster.run(Duration.ofSeconds(5));
        assertThat(gone).isNotNull();
        assertThat(web.runningSlots()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void scalesToNothingAndBack() {
        web.create(3);
        cluster.scale("web", 0);
        cluster.run(Duration.ofSeconds(5));
        assertThat(cluster.tasks("web")).isEmpty();
        cluster.scale("web", 1);
        cluster.run(Duration.ofSeconds(5));
        assertThat(web.runningSlots()).containsExactly(1L);
    }

    @Test
    void drainingANodeMovesItsTasksAtOnce() {
        web.create(3);
        cluster.trace().restart(cluster.now());
        var moved = web.running().stream()
                .filter(task -> task.getNodeId().equals("node2"))
                .findFirst()
                .orElseThrow();
        cluster.availability("node2", Availability.AVAILABILITY_DRAIN);
        cluster.run(LONG);
        var slot = moved.getSlot();
        assertThat(cluster.trace().text()).isEqualTo("""
              0 s  web.%1$db created, to be ready
              0 s  web.%1$da to be shutdown
              1 s  web.%1$da is shutdown
              1 s  web.%1$db to be running
              2 s  web.%1$db is running
            """.formatted(slot));
        assertThat(runningByNode().keySet()).containsExactly("node1", "node3");
        cluster.availability("node2", Availability.AVAILABILITY_ACTIVE);
        cluster.run(LONG);
        assertThat(runningByNode().keySet()).as("nothing moves back").containsExactly("node1", "node3");
    }

    @Test
    void aDownNodesTasksRunElsewhereWithoutWaitingForThem() {
        web.create(3);
        cluster.trace().restart(cluster.now());
        var slot = web.running().stream()
                .filter(task -> task.getNodeId().equals("node3"))
                .findFirst()
                .orElseThrow()
                .getSlot();
        cluster.nodeState("node3", NodeState.NODE_DOWN);
        cluster.run(Duration.ofSeconds(30));
        assertThat(cluster.trace().text()).isEqualTo("""
              0 s  web.%1$da to be shutdown
              0 s  web.%1$db created, to be ready
              0 s  web.%1$db to be running
              1 s  web.%1$db is running
            """.formatted(slot));
        cluster.nodeState("node3", NodeState.NODE_READY);
        cluster.run(Duration.ofSeconds(30));
        assertThat(web.runningSlots())
                .as("what came back with the node was stopped")
                .containsExactly(1L, 2L, 3L);
    }

    @Test
    void aDisconnectedNodeKeepsWhatItHasAndGetsNothingNew() {
        web.create(3);
        cluster.trace().restart(cluster.now());
        cluster.nodeState("node3", NodeState.NODE_DISCONNECTED);
        cluster.run(LONG);
        assertThat(cluster.trace().text()).isBlank();
        cluster.scale("web", 5);
        cluster.run(Duration.ofSeconds(5));
        assertThat(runningByNode()).isEqualTo(Map.of("node1", 2L, "node2", 2L, "node3", 1L));
    }

    @Test
    void aDownNodesTasksAreGivenUpAfterADay() {
        web.create(3);
        cluster.nodeState("node3", NodeState.NODE_DOWN);
        cluster.run(Duration.ofHours(23));
        assertThat(observed("node3")).containsExactly(TaskState.TASK_RUNNING);
        cluster.run(Duration.ofHours(2));
        assertThat(observed("node3")).containsExactly(TaskState.TASK_ORPHANED);
    }

    @Test
    void nodesThatHaveNothingToGiveUpDoNotKeepOthersWaiting() {
        for (int i = 10; i < 25; i++) {
            cluster.put(Specs.node("empty" + i).build());
            cluster.nodeState("empty" + i, NodeState.NODE_DOWN);
        }
        web.create(3);
        cluster.nodeState("node3", NodeState.NODE_DOWN);
        cluster.run(Duration.ofHours(25));
        assertThat(observed("node3")).containsExactly(TaskState.TASK_ORPHANED);
    }

    @Test
    void aRemovedNodesReplicasMoveAndItsGlobalTasksGo() {
        web.create(3);
        cluster.create(Specs.global("agent"));
        cluster.run(Duration.ofSeconds(5));
        cluster.nodeState("node3", NodeState.NODE_DOWN);
        cluster.removeNode("node3");
        cluster.run(Duration.ofSeconds(30));
        assertThat(web.runningSlots()).containsExactly(1L, 2L, 3L);
        assertThat(runningByNode().keySet()).containsExactly("node1", "node2");
        assertThat(cluster.tasks("agent")).extracting(Task::getNodeId).containsExactly("node1", "node2");
    }

    @Test
    void removingAServiceLeavesNothing() {
        cluster.network("frontend");
        cluster.settle();
        cluster.create(Specs.published(Specs.on(Specs.replicated("web", 3), "frontend"), 80, 80));
        cluster.run(Duration.ofSeconds(5));
        assertThat(web.running()).allMatch(task -> task.getNetworksCount() == 2);
        cluster.remove("web");
        cluster.removeNetwork("frontend");
        cluster.run(Duration.ofSeconds(5));
        var state = cluster.state();
        assertThat(state.tasks()).isEmpty();
        assertThat(state.services()).isEmpty();
        assertThat(state.revisions()).isEmpty();
        assertThat(state.networks().keySet()).containsExactly("ingress");
        assertThat(state.nodes().values())
                .allMatch(node -> node.getAttachmentsCount() == 1
                        && node.getAttachments(0).getNetworkId().equals("ingress"));
    }

    @Test
    void aNodeThatNoLongerMeetsTheConstraintsLosesItsTasks() {
        cluster.node("node1", node -> Specs.labelled(node, "zone", "east"));
        cluster.node("node2", node -> Specs.labelled(node, "zone", "east"));
        cluster.create(Specs.constrained(Specs.replicated("web", 2), "node.labels.zone == east"));
        cluster.run(Duration.ofSeconds(5));
        assertThat(runningByNode().keySet()).containsExactly("node1", "node2");
        cluster.node("node1", node -> Specs.labelled(node, "zone", "west"));
        cluster.run(Duration.ofSeconds(20));
        assertThat(runningByNode()).isEqualTo(Map.of("node2", 2L));
        assertThat(cluster.tasks("web"))
                .filteredOn(task -> task.getStatus().getState() == TaskState.TASK_SHUTDOWN)
                .singleElement()
                .satisfies(task ->
                        assertThat(task.getStatus().getErr()).isEqualTo("assigned node no longer meets constraints"));
    }

    private Map<String, Long> runningByNode() {
        var counts = new TreeMap<String, Long>();
        web.running().forEach(task -> counts.merge(task.getNodeId(), 1L, Long::sum));
        return counts;
    }

    private List<TaskState> observed(String node) {
        return cluster.state().tasksByNode(node).values().stream()
                .map(task -> task.getStatus().getState())
                .toList();
    }
}
