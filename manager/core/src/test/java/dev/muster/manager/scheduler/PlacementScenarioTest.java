package dev.muster.manager.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.GenericResource;
import dev.muster.api.NodeFailures;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where tasks go while others stop, fail and move, seen in the state. */
class PlacementScenarioTest {
    private static final Duration STOP = Duration.ofSeconds(60);

    private final Simulation cluster = new Simulation(7);

    @BeforeEach
    void slowToStop() {
        cluster.agents().times(Duration.ofSeconds(1), STOP);
    }

    /** What a task can need of a node that has one GPU, 8 GiB and 4 CPUs. */
    private static ServiceSpec.Builder needing(ServiceSpec.Builder spec, String what) {
        var reserved = Specs.reservations(spec);
        switch (what) {
            case "memory" -> reserved.setMemoryBytes(5L << 30);
            case "cpus" -> reserved.setNanoCpus(3_000_000_000L);
            case "gpu" ->
                reserved.addGeneric(GenericResource.newBuilder().setKind("gpu").setDiscrete(1));
            case "port" -> Specs.publishedOnHost(spec, 80, 8080);
            default -> throw new IllegalArgumentException(what);
        }
        return spec;
    }

    private void nodeWithGpu(String id) {
        var node = Specs.node(id);
        node.getDescriptionBuilder()
                .getResourcesBuilder()
                .addGeneric(GenericResource.newBuilder().setKind("gpu").setNamed("GPU-1"));
        cluster.put(node.build());
    }

    private Task only(String service, TaskState desired) {
        var found = cluster.tasks(service).stream()
                .filter(task -> task.getDesiredState() == desired)
                .toList();
        assertThat(found).as("%s, to be %s", service, desired).hasSize(1);
        return found.getFirst();
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "cpus", "gpu", "port"})
    void aTasksResourcesAreFreeOnceItHasEnded(String what) {
        nodeWithGpu("n1");
        cluster.create(needing(Specs.replicated("a", 1), what));
        cluster.run(Duration.ofSeconds(3));
        cluster.scale("a", 0);
        cluster.create(needing(Specs.replicated("b", 1), what));
        cluster.run(STOP.minusSeconds(5));
        var waiting = only("b", TaskState.TASK_RUNNING);
        assertThat(waiting.getStatus().getState()).isEqualTo(TaskState.TASK_PENDING);
        assertThat(waiting.getStatus().getErr()).startsWith("no suitable node (");
        cluster.run(Duration.ofSeconds(10));
        var placed = only("b", TaskState.TASK_RUNNING);
        assertThat(placed.getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(placed.getStatus().getErr()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "cpus", "gpu", "port"})
    void theReplacementInTheSlotGetsReadyWithWhatTheOldTaskStillHolds(String what) {
        nodeWithGpu("n1");
        cluster.create(needing(Specs.replicated("a", 1), what));
        cluster.run(Duration.ofSeconds(3));
        cluster.update("a", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofSeconds(5));
        var next = only("a", TaskState.TASK_READY);
        assertThat(next.getStatus().getState()).isEqualTo(TaskState.TASK_READY);
        assertThat(only("a", TaskState.TASK_SHUTDOWN).getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        cluster.create(needing(Specs.replicated("b", 1), what));
        cluster.run(STOP.multipliedBy(2));
        assertThat(only("a", TaskState.TASK_RUNNING).getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(only("b", TaskState.TASK_RUNNING).getStatus().getState())
                .as("nobody else gets it in between")
                .isEqualTo(TaskState.TASK_PENDING);
    }

    @Test
    void aStoppingTaskAndTheOneThatWaitsForItCountOnce() {
        cluster.nodes(1);
        cluster.create(needing(Specs.replicated("a", 1), "memory"));
        cluster.run(Duration.ofSeconds(3));
        cluster.update("a", spec -> Specs.image(spec, "v2"));
        var small = Specs.replicated("small", 1);
        Specs.reservations(small).setMemoryBytes(2L << 30);
        cluster.create(small);
        cluster.run(Duration.ofSeconds(5));
        assertThat(only("small", TaskState.TASK_RUNNING).getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
    }

    @Test
    void aStoppingTaskDoesNotCountAsAReplicaOfItsNode() {
        cluster.nodes(2);
        var spec = Specs.replicated("web", 2);
        spec.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1);
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(3));
        cluster.update("web", changed -> Specs.image(changed, "v2"));
        cluster.run(Duration.ofSeconds(5));
        assertThat(only("web", TaskState.TASK_READY).getStatus().getState()).isEqualTo(TaskState.TASK_READY);
    }

    @Test
    void spreadCountsTheTasksOfNodesThatAreFull() {
        for (var id : List.of("a1", "a2", "a3", "b1", "b2", "b3")) {
            var node = Specs.node(id);
            node.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", id.substring(0, 1));
            cluster.put(node.build());
        }
        cluster.availability("b2", Availability.AVAILABILITY_PAUSE);
        cluster.availability("b3", Availability.AVAILABILITY_PAUSE);
        var spec = Specs.replicated("db", 3);
        spec.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1).addSpread("node.labels.zone");
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(3));
        assertThat(zones("db")).containsExactlyInAnyOrder("a", "a", "b");
        cluster.availability("b2", Availability.AVAILABILITY_ACTIVE);
        cluster.scale("db", 4);
        cluster.run(Duration.ofSeconds(3));
        assertThat(zones("db")).containsExactlyInAnyOrder("a", "a", "b", "b");
    }

    private List<String> zones(String service) {
        return cluster.tasks(service).stream()
                .filter(TaskStates::active)
                .map(task -> task.getNodeId().substring(0, 1))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "node.labels.zone"})
    void aReplicaThatKeepsFailingOnANodeMoves(String spread) {
        for (var id : List.of("n1", "n2")) {
            var node = Specs.node(id);
            node.getSpecBuilder().getAnnotationsBuilder().putLabels("zone", id);
            cluster.put(node.build());
        }
        cluster.agents().image("bad", new Behaviour.FailsToStart());
        var spec = Specs.image(Specs.replicated("web", 1), "bad");
        if (!spread.isEmpty()) {
            spec.getTaskBuilder().getPlacementBuilder().addSpread(spread);
        }
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(22));
        assertThat(nodesOf("web")).containsOnly("n1");
        cluster.changeLeader();
        cluster.run(Duration.ofSeconds(20));
        assertThat(nodesOf("web")).contains("n2");
        cluster.run(Duration.ofMinutes(20));
        assertThat(cluster.tasks("web"))
                .allSatisfy(task -> assertThat(task.getFailuresList())
                        .as("what a task remembers is bounded")
                        .hasSizeLessThanOrEqualTo(2)
                        .extracting(NodeFailures::getAtCount)
                        .allMatch(count -> count <= 5));
    }

    private List<String> nodesOf(String service) {
        return cluster.tasks(service).stream()
                .map(Task::getNodeId)
                .filter(id -> !id.isEmpty())
                .toList();
    }

    @Test
    void aReasonFollowsTheNodes() {
        cluster.nodes(2);
        cluster.create(Specs.constrained(Specs.replicated("db", 1), "node.labels.type==databse"));
        cluster.run(Duration.ofSeconds(1));
        assertThat(error("db"))
                .isEqualTo("no suitable node (scheduling constraints not satisfied on 2 nodes): no node meets"
                        + " node.labels.type==databse (no node has the label type)");
        cluster.node("node2", node -> Specs.labelled(node, "type", "database"));
        cluster.run(Duration.ofSeconds(10));
        assertThat(error("db"))
                .isEqualTo("no suitable node (scheduling constraints not satisfied on 2 nodes): no node meets"
                        + " node.labels.type==databse (node2 has type=database)");
    }

    private String error(String service) {
        return only(service, TaskState.TASK_RUNNING).getStatus().getErr();
    }
}
