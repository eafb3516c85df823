package dev.muster.manager.service.fit;

import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Availability;
import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.DeviceRequest;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Stopped;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A database, and a task with a higher priority that waits for its room. Each node has 4 CPUs and 8 GiB. */
class ReservedPlacesScenarioTest {
    private static final Duration LONG = Duration.ofSeconds(40);

    private final StorageCluster cluster = new StorageCluster(7);
    private final Simulation simulation = cluster.simulation;

    /** A node has enough of it for one task. */
    enum Need {
        MEMORY,
        CPU,
        DEVICE,
        PORT;

        ServiceSpec.Builder of(String name) {
            var spec = Specs.replicated(name, 1);
            var reserved = Specs.reservations(spec);
            switch (this) {
                case MEMORY -> reserved.setMemoryBytes(5L << 30);
                case CPU -> reserved.setNanoCpus(3_000_000_000L);
                case DEVICE ->
                    DeviceRequests.add(DeviceRequest.newBuilder().setCount(1).build(), spec.getTaskBuilder());
                case PORT -> Specs.publishedOnHost(spec, 1, 5432);
            }
            return spec;
        }
    }

    @BeforeEach
    void oneGpuOnEachNodeAndNoHistory() {
        for (var id : cluster.state().nodes().keySet()) {
            simulation.node(id, node -> {
                node.getDescriptionBuilder().addDevicesBuilder().addNames("a.com/gpu=0");
                node.getDescriptionBuilder().getResourcesBuilder().addGeneric(DeviceNames.resource("a.com/gpu=0"));
                return node;
            });
        }
        var settings = cluster.state().cluster().orElseThrow().toBuilder();
        settings.getSpecBuilder().setTaskHistoryLimit(0);
        simulation.replace(settings.build());
    }

    private static ServiceSpec.Builder reserving(ServiceSpec.Builder spec, long gibibytes) {
        Specs.reservations(spec).setMemoryBytes(gibibytes << 30);
        return spec;
    }

    private String database(ServiceSpec.Builder spec, Map<String, String> labels) {
        cluster.deploy(mounting(spec, "data", labels));
        cluster.succeed();
        return cluster.task("db").getNodeId();
    }

    private void batch(Need need, String node) {
        cluster.deploy(
                Specs.labelled(Specs.constrained(need.of("batch"), "node.id==" + node), "muster.priority", "100"));
    }

    private void assertRuns(String service, String node) {
        simulation.race();
        cluster.succeed();
        cluster.run(LONG);
        assertThat(cluster.task(service))
                .matches(TaskStates::runs)
                .extracting(Task::getNodeId)
                .isEqualTo(node);
    }

    private String reason(String service) {
        return cluster.task(service).getStatus().getErr();
    }

    @ParameterizedTest
    @EnumSource
    void aSlotKeepsItsPlaceThroughACrashARebootADrainAndAnUpdate(Need need) {
        var home = database(need.of("db"), Map.of());
        batch(need, home);

        simulation.crash(cluster.task("db"));
        assertRuns("db", home);

        simulation.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(LONG);
        simulation.nodeState(home, NodeState.NODE_READY);
        simulation.crash(cluster.task("db"));
        assertRuns("db", home);

        simulation.availability(home, Availability.AVAILABILITY_DRAIN);
        cluster.run(Duration.ofMinutes(15));
        simulation.availability(home, Availability.AVAILABILITY_ACTIVE);
        assertRuns("db", home);

        simulation.update("db", spec -> Specs.image(spec, "v2"));
        simulation.crash(cluster.task("db"));
        assertRuns("db", home);
    }

    @Test
    void aGlobalServiceKeepsItsPlaceBesideItsVolume() {
        var home = database(reserving(Specs.constrained(Specs.global("db"), "node.id==node2"), 5), Map.of());
        batch(Need.MEMORY, home);
        simulation.crash(cluster.task("db"));
        assertRuns("db", home);
    }

    @ParameterizedTest
    @EnumSource
    void aSlotKeepsItsPlaceThroughARestore(Need need) {
        var home = database(need.of("db"), Map.of("muster.backup", "@yearly"));
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName("data").build());
        cluster.succeed();
        batch(need, home);

        cluster.calls.restore(RestoreVolumeRequest.newBuilder().setName("data").build());

        assertRuns("db", home);
    }

    @ParameterizedTest
    @EnumSource
    void aMoveReservesItsTargetAndFreesItsSource(Need need) {
        var home = database(need.of("db"), Map.of());
        var target = cluster.other(home);
        cluster.deploy(Specs.constrained(need.of("next"), "node.id==" + home));

        cluster.move("data", target);
        batch(need, target);

        assertThat(reason("batch")).endsWith(target + " keeps room for db.1, whose data is moving there");
        assertRuns("db", target);
        assertRuns("next", home);
    }

    @Test
    void aSecondMoveIsRefusedTheSameRoomUntilTheFirstHasFailed() {
        var home = database(Need.MEMORY.of("db"), Map.of());
        cluster.deploy(mounting(Need.MEMORY.of("other"), "more", Map.of()));
        var target = cluster.other(home, cluster.task("other").getNodeId());
        cluster.move("data", target);
        assertThatThrownBy(() -> cluster.move("more", target)).hasMessageContaining("keeps room for db.1");

        simulation.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(LONG);
        cluster.move("more", target);

        assertRuns("other", target);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPromotionReservesItsTarget(boolean homeRemoved) {
        var home = database(Need.MEMORY.of("db"), Map.of("muster.standby", "1m"));
        simulation.nodeState(home, NodeState.NODE_DOWN);
        if (homeRemoved) {
            simulation.removeNode(home);
        }
        cluster.run(LONG);

        var target = cluster.calls
                .promote(PromoteVolumeRequest.newBuilder().setName("data").build())
                .getOperations(0)
                .getTo();
        batch(Need.MEMORY, target);

        assertRuns("db", target);
    }

    private Task member(long slot) {
        return simulation.tasks("db").stream()
                .filter(task -> task.getSlot() == slot && TaskStates.active(task))
                .findFirst()
                .orElseThrow();
    }

    private void oneOnEachNode(long replicas, Map<String, String> labels) {
        var spec = Specs.replicated("db", replicas);
        spec.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1);
        cluster.deploy(mounting(spec, "d{{.Task.Slot}}", labels));
    }

    @Test
    void theLimitOfReplicasRefusesAMoveButNoStandbyCopy() {
        oneOnEachNode(3, Map.of("muster.standby", "1m"));
        cluster.succeed();

        assertThatThrownBy(() -> cluster.move("d1", member(2).getNodeId()))
                .hasMessageContaining("replicas per node (1)");
        assertThat(cluster.volume("d1").getStandby().getNodeId()).isNotEmpty();
    }

    @Test
    void aWaitingReplicaDoesNotTakeThePlaceOfAnother() {
        oneOnEachNode(3, Map.of());
        simulation.scale("db", 4);
        cluster.run(LONG);

        simulation.crash(member(1));
        simulation.race();
        cluster.run(LONG);

        assertThat(member(1)).matches(TaskStates::runs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "remove", "scale", "reserve less"})
    void aPlaceIsKeptOnlyWhileItIsNeeded(String change) {
        var spec = Need.DEVICE.of("db");
        var home = database(reserving(spec, 5), Map.of());
        simulation.node(home, node -> {
            node.getDescriptionBuilder().clearDevices().getResourcesBuilder().clearGeneric();
            return node;
        });
        simulation.crash(cluster.task("db"));
        batch(Need.MEMORY, home);
        assertThat(reason("batch")).endsWith(home + " keeps room for db.1, which will start there again");

        switch (change) {
            case "stop" ->
                simulation.replace(simulation.service("db").toBuilder()
                        .setStopped(Stopped.getDefaultInstance())
                        .build());
            case "remove" -> simulation.remove("db");
            case "scale" -> simulation.scale("db", 0);
            default -> simulation.update("db", changed -> reserving(changed, 1));
        }
        cluster.run(LONG);

        assertThat(cluster.task("batch")).matches(TaskStates::runs);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFinishedSlotKeepsNothing(boolean job) {
        simulation.agents().image("ends", new Behaviour.Ends(LONG, TaskState.TASK_COMPLETE));
        var spec = Specs.image(Need.MEMORY.of("db"), "ends");
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.ON_FAILURE);
        var home = database(job ? spec.setReplicatedJob(ReplicatedJobMode.getDefaultInstance()) : spec, Map.of());
        batch(Need.MEMORY, home);
        assertRuns("batch", home);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoSlotsDoNotWaitForEachOtherIfOnlyOneFits(boolean grow) {
        var names = List.of("a", "b");
        names.forEach(name -> cluster.deploy(mounting(
                reserving(Specs.constrained(Specs.replicated(name, 1), "node.id==node1"), 3), name, Map.of())));
        simulation.availability("node1", Availability.AVAILABILITY_PAUSE);
        names.forEach(name -> simulation.crash(cluster.task(name)));
        cluster.run(LONG);

        if (grow) {
            simulation.updateAll(spec -> reserving(spec, 6), "a", "b");
        } else {
            simulation.node("node1", node -> {
                node.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(4L << 30);
                return node;
            });
        }
        cluster.run(LONG);
        simulation.availability("node1", Availability.AVAILABILITY_ACTIVE);
        cluster.run(LONG);

        assertThat(cluster.state().tasks().values()).anyMatch(TaskStates::runs);
    }

    @ParameterizedTest
    @EnumSource
    void aTaskWhoseNodeIsFullSaysWhoUsesTheRoom(Need need) {
        var home = database(need.of("db"), Map.of());
        simulation.scale("db", 0);
        batch(need, home);
        cluster.run(LONG);

        simulation.scale("db", 1);
        cluster.run(LONG);

        assertThat(reason("db"))
                .contains("volume data is on " + home + ", where the room is used by batch.1; make room there")
                .doesNotContain("start-empty");
    }

    @Test
    void aStartFirstUpdateDoesNotCountOnRoomAwayFromItsData() {
        var home = database(
                Need.MEMORY.of("db").setUpdate(Specs.update(1, Duration.ZERO).setOrder(UpdateConfig.Order.START_FIRST)),
                Map.of());

        simulation.update("db", spec -> Specs.image(spec, "v2"));

        assertRuns("db", home);
        assertThat(cluster.task("db").getRevision())
                .isEqualTo(simulation.service("db").getRevision());
    }
}
