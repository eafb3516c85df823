package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Timestamp;
import dev.muster.api.Availability;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.ClusterVolume;
import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.CsiReport;
import dev.muster.api.CsiWork;
import dev.muster.api.Driver;
import dev.muster.api.Failover;
import dev.muster.api.GuardReport;
import dev.muster.api.Mount;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A fence ends 30 s after it was set here, once its lease has ended. */
class LostHomeTest {
    private FailoverCluster nodes = new FailoverCluster(1, 2);

    private Task deploy(boolean local) {
        return nodes.deploy(local ? FailoverCluster.local("db") : FailoverCluster.shared("db"));
    }

    private Task task() {
        return nodes.cluster.task("db");
    }

    private String obstacle() {
        return nodes.plan("db").obstacle().orElse("");
    }

    private void assertKept(Task old) {
        assertThat(task().getId()).isEqualTo(old.getId());
        assertThat(task().hasFence()).isFalse();
        assertThat(nodes.simulation.service("db").getFailoversList()).isEmpty();
    }

    private void assertFailedOver(Task old) {
        assertThat(task()).matches(TaskStates::runs).extracting(Task::getNodeId).isNotEqualTo(old.getNodeId());
        assertThat(nodes.simulation.service("db").getFailoversList())
                .extracting(Failover::getFrom)
                .containsExactly(old.getNodeId());
    }

    private void assertNoSuccessorRuns(Task old) {
        assertThat(nodes.state().tasks().values())
                .filteredOn(task -> TaskStates.reached(task, TaskState.TASK_STARTING) && !TaskStates.ended(task))
                .extracting(Task::getId)
                .containsExactly(old.getId());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSlotFailsOverOnceAnHourAndNeverMovesBack(boolean local) {
        var old = deploy(local);
        assertThat(obstacle()).isEmpty();
        var copiedAt = nodes.plan("db").dataAt().map(Timestamps::of);
        nodes.lose(old.getNodeId(), false);
        nodes.run(9);
        assertKept(old);
        var removal = RemoveNodeRequest.newBuilder().setId(old.getNodeId()).build();
        assertThatThrownBy(() -> nodes.simulation.control().nodes().remove(removal))
                .hasMessageContaining("db has not failed over");
        nodes.run(50);
        assertFailedOver(old);
        assertThat(task().getNodeId()).isEqualTo(old.getLease().getStandbyNode());
        assertThat(nodes.simulation.service("db").getFailovers(0).getLostSince())
                .isEqualTo(copiedAt.orElse(Timestamp.getDefaultInstance()));

        var next = task();
        nodes.simulation.nodeState(old.getNodeId(), NodeState.NODE_READY);
        nodes.run(60);
        nodes.lose(next.getNodeId(), false);
        nodes.run(120);
        assertThat(task().getId()).isEqualTo(next.getId());
        assertThat(obstacle()).containsPattern("at most once an hour");
    }

    @ParameterizedTest
    @CsvSource({"true, node1", "true, standby", "false, node1", "false, standby"})
    void noTimeReplacesAWitnessesConfirmation(boolean local, String witness) {
        var old = deploy(local);
        nodes.slow.add(
                witness.equals("standby") ? Leases.lastList(old).getStandby().getNodeId() : witness);
        nodes.lose(old.getNodeId(), false);
        nodes.run(120);
        assertThat(task()).matches(Fences::isPending).matches(TaskStates::active);
        assertThat(obstacle()).contains("to confirm the end of the task's lease");
        assertNoSuccessorRuns(old);

        nodes.slow.clear();
        nodes.run(15);
        assertFailedOver(old);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSameTaskGoesOnIfItsNodeReturnsInTime(boolean local) {
        var old = deploy(local);
        nodes.lose(old.getNodeId(), false);
        nodes.run(20);
        assertThat(task().hasFence()).isTrue();
        nodes.simulation.nodeState(old.getNodeId(), NodeState.NODE_READY);
        nodes.run(60);

        assertKept(old);
        assertThat(task()).matches(TaskStates::runs);
        assertThat(obstacle()).isEmpty();
    }

    @Test
    void aRunningHostGetsThreeMinutes() {
        var old = deploy(true);
        nodes.lose(old.getNodeId(), true);
        nodes.run(178);
        assertKept(old);
        nodes.run(50);
        assertFailedOver(old);
    }

    @Test
    void aHostThatIsExpectedBackIsAwaited() {
        var old = deploy(false);
        nodes.lose(old.getNodeId(), false);
        nodes.simulation.node(
                old.getNodeId(),
                node -> node.setStatus(node.getStatus().toBuilder()
                        .setExpectedUntil(Timestamps.of(nodes.simulation.now().plusSeconds(100)))));
        nodes.run(98);
        assertKept(old);
        nodes.run(50);
        assertFailedOver(old);
    }

    @Test
    void aCopyThatIsTooOldFencesNothing() {
        var old = nodes.deploy(Specs.labelled(FailoverCluster.local("db"), FailoverLabel.LABEL.key(), "2m"));
        assertThat(obstacle()).isEmpty();
        nodes.lose(old.getNodeId(), true);
        nodes.simulation.always(() -> assertKept(old));
        nodes.run(240);
        assertThat(obstacle()).contains("more would be lost than the 2 min");
    }

    @Test
    void aFenceThatTakesTooLongIsLifted() {
        var old = deploy(true);
        nodes.slow.add("node1");
        nodes.lose(old.getNodeId(), false);
        nodes.run(310);
        nodes.slow.clear();
        nodes.run(60);

        assertKept(old);
        assertThat(obstacle()).contains("more would be lost");
    }

    @Test
    void aCancelledFailoverIsNotRepeated() {
        var old = deploy(true);
        nodes.lose(old.getNodeId(), true);
        nodes.run(190);
        var promotion = PromoteVolumeRequest.newBuilder().setName("db_data").build();
        assertThatThrownBy(() -> nodes.cluster.calls.promote(promotion)).hasMessageContaining("busy with the failover");
        nodes.cluster.calls.cancel(CancelStorageOperationRequest.newBuilder()
                .setId(nodes.cluster.volume("db_data").getHeldBy())
                .build());
        nodes.run(90);

        assertKept(old);
        assertThat(obstacle()).contains("cancelled");
    }

    @Test
    void aStandbyNodeThatCannotStartTheTaskFencesNothing() {
        var old = deploy(true);
        nodes.cluster.cannotStart = "no such device";
        nodes.lose(old.getNodeId(), false);
        nodes.run(15);
        assertKept(old);
        assertThat(obstacle()).contains("no such device");

        nodes.cluster.cannotStart = "";
        nodes.run(70);
        assertFailedOver(old);
    }

    @Test
    void aWriterWithoutTheLabelPreventsIt() {
        var old = deploy(true);
        nodes.deploy(StorageCluster.mounting(Specs.replicated("importer", 1), "db_data", Map.of()));
        assertThat(obstacle()).contains("a task of importer", "would not be frozen");
        nodes.lose(old.getNodeId(), false);
        nodes.run(90);
        assertKept(old);
    }

    @Test
    void servicesThatShareAVolumeFailOverTogether() {
        var old = deploy(true);
        nodes.deploy(StorageCluster.mounting(FailoverCluster.shared("importer"), "db_data", Map.of()));
        nodes.lose(old.getNodeId(), false);
        nodes.run(60);

        assertFailedOver(old);
        assertThat(nodes.cluster.task("importer")).matches(TaskStates::runs);
        assertThat(nodes.simulation.service("importer").getFailoversCount()).isOne();
    }

    @Test
    void nothingFailsOverWhileHalfOfTheNodesAreDown() {
        nodes = new FailoverCluster(1, 3);
        var old = deploy(false);
        nodes.lose("node2", false);
        nodes.lose(old.getNodeId(), false);
        nodes.run(240);

        assertKept(old);
        assertThat(obstacle()).contains("2 of the 4 nodes are down");
    }

    @Test
    void oneHomeFailsOverAtATime() {
        nodes = new FailoverCluster(3, 2);
        var first = deploy(false);
        var second = nodes.deploy(FailoverCluster.shared("queue"));
        // The workers witness for each other. A third one takes that over.
        var extra = Specs.node("node6");
        extra.getStatusBuilder().setState(NodeState.NODE_READY).setAddress("192.168.0.6");
        nodes.simulation.put(extra.build());
        for (var task : List.of(first, second)) {
            nodes.simulation.availability(task.getNodeId(), Availability.AVAILABILITY_PAUSE);
        }
        nodes.run(10);
        nodes.simulation.always(() -> assertThat(nodes.state().taskQueries().fencedTasks())
                .filteredOn(Fences::isPending)
                .hasSizeLessThan(2));
        nodes.lose(first.getNodeId(), false);
        nodes.lose(second.getNodeId(), false);
        nodes.run(100);

        assertFailedOver(first);
        assertThat(nodes.cluster.task("queue")).matches(TaskStates::runs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"update", "drain", "scale", "remove"})
    void noOtherWayStartsASuccessorBeforeTheLeaseHasEnded(String way) {
        var old = deploy(false);
        nodes.slow.add("node1");
        nodes.lose(old.getNodeId(), true);
        switch (way) {
            case "update" -> nodes.simulation.update("db", spec -> Specs.image(spec, "db:2"));
            case "drain" -> nodes.simulation.availability(old.getNodeId(), Availability.AVAILABILITY_DRAIN);
            case "remove" -> {
                nodes.simulation.remove("db");
                nodes.run(2);
                nodes.simulation.create(FailoverCluster.shared("db"));
            }
            default -> {
                nodes.simulation.scale("db", 0);
                nodes.run(2);
                nodes.simulation.scale("db", 1);
            }
        }
        nodes.run(60);
        nodes.simulation.run(Duration.ofDays(2));
        assertNoSuccessorRuns(old);

        nodes.slow.clear();
        nodes.run(10);
        assertThat(task()).matches(TaskStates::runs);
    }

    @ParameterizedTest
    @EnumSource(names = {"SINGLE", "MULTI"})
    void aClusterVolumeIsDetachedFirst(ClusterVolumeSpec.Scope scope) {
        for (var id : nodes.state().nodes().keySet()) {
            nodes.simulation.node(id, node -> {
                node.getDescriptionBuilder()
                        .addCsiDriversBuilder()
                        .setName("san")
                        .setNodeId(id)
                        .setController(true);
                return node;
            });
        }
        var volume = ClusterVolume.newBuilder().setId("data");
        volume.getCreatedBuilder().setId("data");
        volume.getSpecBuilder()
                .setScope(scope)
                .setSharing(ClusterVolumeSpec.Sharing.ALL)
                .setDriver(Driver.newBuilder().setName("san"))
                .getAnnotationsBuilder()
                .setName("data");
        nodes.simulation.put(volume.build());
        var spec = FailoverCluster.shared("db");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setType(Mount.Type.CLUSTER)
                .setSource("data")
                .setTarget("/data");
        var old = nodes.deploy(spec);
        var standby = old.getLease().getStandbyNode();
        List.of(old.getNodeId(), standby).forEach(this::finishCsiWork);
        assertThat(obstacle()).isEmpty();
        nodes.lose(old.getNodeId(), false);
        nodes.run(20);
        assertThat(CsiAssignments.of(nodes.state(), standby)).isEmpty();
        nodes.run(100);
        assertNoSuccessorRuns(old);
        assertThat(CsiAssignments.of(nodes.state(), standby))
                .extracting(CsiWork::getType)
                .contains(CsiWork.Type.DETACH);

        finishCsiWork(standby);
        nodes.run(10);
        assertFailedOver(old);
    }

    private void finishCsiWork(String nodeId) {
        for (var work : CsiAssignments.of(nodes.state(), nodeId)) {
            var report = CsiReport.newBuilder().setWorkId(work.getId()).build();
            CsiAssignments.reported(nodes.state(), nodeId, report, nodes.simulation.now())
                    .ifPresent(nodes.simulation::replace);
        }
    }

    @Test
    void removingTheLabelGivesUpTheOldTask() {
        nodes.guardsFind =
                GuardReport.newBuilder().setProblem("bash is missing").build();
        var old = deploy(false);
        nodes.lose(old.getNodeId(), false);
        nodes.run(240);
        assertKept(old);
        assertThat(obstacle()).contains("bash is missing");

        nodes.simulation.update("db", FailoverCluster::unlabelled);
        nodes.run(10);
        nodes.simulation.update("db", spec -> Specs.labelled(spec, FailoverLabel.LABEL.key(), "0s"));
        nodes.run(30);
        assertThat(task()).matches(TaskStates::runs).matches(Task::hasLease);
    }

    @Test
    void aFenceNeedsTheWitnessesOfAListThatTheGuardMayStillFollow() {
        nodes = new FailoverCluster(1, 4);
        var old = deploy(false);
        var former = Leases.lastList(old).getStandby().getNodeId();
        nodes.simulation.availability("node2", Availability.AVAILABILITY_ACTIVE);
        nodes.simulation.availability(former, Availability.AVAILABILITY_PAUSE);
        nodes.simulation.settle();
        assertThat(task().getLease().getListsCount()).isEqualTo(2);
        nodes.slow.add(former);
        nodes.lose(old.getNodeId(), false);
        nodes.run(90);
        assertNoSuccessorRuns(old);

        nodes.slow.clear();
        nodes.run(10);
        assertFailedOver(old);
    }
}
