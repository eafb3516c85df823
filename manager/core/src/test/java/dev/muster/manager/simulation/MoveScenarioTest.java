package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.GenericResource;
import dev.muster.api.NodeState;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes on which tasks cannot stay: drained, relabelled, or smaller than they were. */
class MoveScenarioTest {
    private final Simulation cluster = new Simulation(5);
    private final Web web = new Web(cluster);

    @Test
    void aServiceThatStartsFirstLeavesADrainedNodeWithoutAGap() {
        cluster.nodes(2);
        web.create(1, startFirst(1));
        cluster.trace().restart(cluster.now());
        cluster.availability(web.running().getFirst().getNodeId(), Availability.AVAILABILITY_DRAIN);
        cluster.run(Web.LONG);
        assertThat(cluster.trace().text()).isEqualTo("""
              0 s  web.1b created, to be running
              1 s  web.1b is running
              1 s  web.1a to be shutdown
              2 s  web.1a is shutdown
            """);
    }

    @Test
    void noMoreTasksMoveAtATimeThanUpdatesTake() {
        cluster.nodes(1);
        web.create(4, startFirst(2));
        cluster.put(Specs.node("node2").build());
        cluster.always(() -> assertThat(web.running()).hasSizeBetween(4, 6));
        cluster.availability("node1", Availability.AVAILABILITY_DRAIN);
        cluster.settle();
        assertThat(living()).hasSize(6);
        cluster.run(Duration.ofSeconds(10));
        assertThat(living()).hasSize(4).allMatch(task -> task.getNodeId().equals("node2"));
    }

    @Test
    void aNodeThatIsActiveAgainKeepsWhatHasNotMoved() {
        cluster.nodes(2);
        web.create(1, startFirst(1));
        var old = web.running().getFirst();
        cluster.agents().times(Duration.ofSeconds(20), Duration.ofSeconds(1));
        cluster.availability(old.getNodeId(), Availability.AVAILABILITY_DRAIN);
        cluster.run(Duration.ofSeconds(10));
        cluster.availability(old.getNodeId(), Availability.AVAILABILITY_ACTIVE);
        cluster.run(Web.LONG);
        assertThat(living()).singleElement().satisfies(task -> {
            assertThat(task.getId()).isEqualTo(old.getId());
            assertThat(task.getSuccessor()).isEmpty();
        });
    }

    @Test
    void aDrainedNodeIsEmptyInTheEndThoughNoOtherHasRoom() {
        cluster.nodes(1);
        web.create(1, startFirst(1));
        cluster.trace().restart(cluster.now());
        cluster.availability("node1", Availability.AVAILABILITY_DRAIN);
        cluster.run(Duration.ofSeconds(59));
        assertThat(web.running()).hasSize(1);
        cluster.run(Duration.ofSeconds(2));
        assertThat(web.running()).isEmpty();
        cluster.availability("node1", Availability.AVAILABILITY_ACTIVE);
        cluster.run(Duration.ofSeconds(5));
        assertThat(web.running()).hasSize(1);
    }

    /** The tasks must not wait a minute each. */
    @Test
    void allTasksLeaveADrainedNodeOnceOneHasFoundNoOther() {
        cluster.nodes(1);
        web.create(9, startFirst(1));
        cluster.availability("node1", Availability.AVAILABILITY_DRAIN);
        cluster.run(Duration.ofSeconds(59));
        assertThat(web.running()).hasSize(9);
        cluster.run(Duration.ofSeconds(5));
        assertThat(web.running()).isEmpty();
    }

    @Test
    void aDrainedNodeIsEmptyInTheEndThoughNoReplacementRuns() {
        cluster.nodes(2);
        var spec = Specs.replicated("web", 1).setUpdate(startFirst(1));
        spec.getTaskBuilder().setRestart(Specs.restart(RestartPolicy.Condition.ON_FAILURE, Duration.ofSeconds(5), 1));
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(5));
        cluster.agents().image("v1", new Behaviour.FailsToStart());
        cluster.availability(web.running().getFirst().getNodeId(), Availability.AVAILABILITY_DRAIN);
        cluster.run(Web.LONG);
        assertThat(web.running()).isEmpty();
    }

    @Test
    void aReplacementThatIsAboutToBeRestartedGetsNoOtherBesideIt() {
        var old = drainWhileTheReplacementFails();
        cluster.run(Duration.ofSeconds(10));
        assertThat(living()).hasSize(1).noneMatch(task -> task.getId().equals(old.getId()));
    }

    @Test
    void aReplacementThatIsAboutToBeRestartedGoesIfTheNodeIsActiveAgain() {
        var old = drainWhileTheReplacementFails();
        cluster.availability(old.getNodeId(), Availability.AVAILABILITY_ACTIVE);
        cluster.run(Duration.ofMinutes(1));
        assertThat(living())
                .singleElement()
                .satisfies(task -> assertThat(task.getId()).isEqualTo(old.getId()));
    }

    @Test
    void aReplacementThatIsAboutToBeRestartedIsEnoughIfTheDrainedNodeIsLost() {
        var old = drainWhileTheReplacementFails();
        cluster.nodeState(old.getNodeId(), NodeState.NODE_DOWN);
        cluster.run(Duration.ofMinutes(1));
        assertThat(living()).hasSize(1);
    }

    /** The image of the replacement is unavailable at first. Returns the task that is to move. */
    private Task drainWhileTheReplacementFails() {
        cluster.nodes(3);
        web.create(1, startFirst(1));
        var old = web.running().getFirst();
        cluster.agents().image("v1", new Behaviour.IsRejected());
        cluster.availability(old.getNodeId(), Availability.AVAILABILITY_DRAIN);
        cluster.run(Duration.ofSeconds(2));
        cluster.agents().image("v1", new Behaviour.Runs());
        // An unrelated change to the drained node.
        cluster.node(old.getNodeId(), node -> Specs.labelled(node, "why", "repair"));
        cluster.settle();
        return old;
    }

    @Test
    void aRelabelledNodesTasksRunElsewhereOnceTheyHaveStopped() {
        cluster.nodes(2);
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(8));
        var spec = Specs.constrained(Specs.replicated("web", 1), "node.labels.zone != west");
        spec.getTaskBuilder().setRestart(Specs.restart(RestartPolicy.Condition.ANY, Duration.ofSeconds(5), 1));
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(5));
        cluster.trace().restart(cluster.now());
        cluster.node(web.running().getFirst().getNodeId(), node -> Specs.labelled(node, "zone", "west"));
        cluster.run(Web.LONG);
        assertThat(cluster.trace().text()).isEqualTo("""
              0 s  web.1b created, to be ready
              0 s  web.1a to be shutdown
              8 s  web.1a is shutdown
              8 s  web.1b to be running
              9 s  web.1b is running
            """);
        assertThat(cluster.tasks("web"))
                .filteredOn(task -> task.getStatus().getState() == TaskState.TASK_SHUTDOWN)
                .singleElement()
                .satisfies(task ->
                        assertThat(task.getStatus().getErr()).isEqualTo("assigned node no longer meets constraints"));
        assertThat(web.running().getFirst().getRestarts().getTotal())
                .as("a move is no attempt")
                .isZero();
    }

    @Test
    void aTaskFollowsTheDeviceThatItHoldsOnlyToOtherNodes() {
        for (var id : List.of("node1", "node2")) {
            var node = Specs.node(id);
            node.getDescriptionBuilder()
                    .getResourcesBuilder()
                    .addGeneric(gpu("a"))
                    .addGeneric(gpu("b"));
            cluster.put(node.build());
        }
        var spec = Specs.replicated("web", 2);
        Specs.reservations(spec)
                .addGeneric(GenericResource.newBuilder().setKind("gpu").setDiscrete(1));
        cluster.create(Specs.constrained(spec, "node.id == node1"));
        cluster.run(Duration.ofSeconds(5));
        var bereft = web.running().stream()
                .filter(task -> task.getAssignedResources(0).getNamed().equals("a"))
                .findFirst()
                .orElseThrow();
        cluster.node("node1", node -> {
            node.getDescriptionBuilder().getResourcesBuilder().clearGeneric().addGeneric(gpu("b"));
            return node;
        });
        cluster.run(Web.LONG);
        assertThat(web.running())
                .singleElement()
                .satisfies(task -> assertThat(task.getId()).isNotEqualTo(bereft.getId()));
        assertThat(cluster.state()
                        .task(bereft.getId())
                        .orElseThrow()
                        .getStatus()
                        .getErr())
                .isEqualTo("assigned node no longer has the resources that are reserved");
    }

    @Test
    void aSmallerNodeKeepsWhatStillFits() {
        cluster.nodes(2);
        var spec = Specs.replicated("web", 4);
        Specs.reservations(spec).setMemoryBytes(3L << 30);
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(5));
        cluster.node("node1", node -> {
            node.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(4L << 30);
            return node;
        });
        cluster.run(Web.LONG);
        assertThat(web.running()).hasSize(3);
        assertThat(web.running())
                .filteredOn(task -> task.getNodeId().equals("node1"))
                .hasSize(1);
    }

    private static GenericResource.Builder gpu(String name) {
        return GenericResource.newBuilder().setKind("gpu").setNamed(name);
    }

    private static UpdateConfig.Builder startFirst(long parallelism) {
        return Specs.update(parallelism, Duration.ZERO).setOrder(UpdateConfig.Order.START_FIRST);
    }

    private List<Task> living() {
        return cluster.tasks("web").stream().filter(SlotTasks::alive).toList();
    }
}
