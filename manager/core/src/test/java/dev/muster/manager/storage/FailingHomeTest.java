package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.LOGS;
import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.HealthProblem;
import dev.muster.api.NodeProblem;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageOperation.Step;
import dev.muster.api.StorageResponse;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.util.BitSet;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The home is ready, but does no work and stops no task. No dispatcher confirms the fences here. */
class FailingHomeTest extends DiskScenario {
    private static final String CAUSE = "the disk does not respond";

    private final NodeProblem.Builder problem =
            NodeProblem.newBuilder().setFailedCheck(NodeProblem.Check.DISK).setMessage(CAUSE);
    private String oldTask = "";

    private SimulatedHost start(ServiceSpec.Builder spec) {
        var home = deploy(Specs.published(spec, 5432, 5432));
        oldTask = cluster.task("db").getId();
        simulation.agents().stuck(task -> disks.host(task.getNodeId()).orElseThrow().frozen);
        simulation.always(() -> assertThat(simulation.tasks("db"))
                .as("the writers")
                .filteredOn(task -> task.getStatus().getState() == TaskState.TASK_RUNNING
                        && (!task.hasFence() || Fences.isPending(task)))
                .hasSizeLessThan(2));
        return home;
    }

    private void freeze(SimulatedHost host) {
        host.frozen = true;
        simulation.node(
                host.node,
                node -> node.setDescription(
                        node.getDescription().toBuilder().clearProblems().addProblems(problem)));
        pass(1);
    }

    private void thaw(SimulatedHost host) {
        host.frozen = false;
        simulation.node(
                host.node,
                node -> node.setDescription(node.getDescription().toBuilder().clearProblems()));
        pass(60);
    }

    private StorageResponse call(String command, boolean force) {
        var restore = RestoreVolumeRequest.newBuilder().setForce(force);
        var response = switch (command) {
            case "promote" ->
                cluster.calls.promote(PromoteVolumeRequest.newBuilder()
                        .setName(VOLUME)
                        .setForce(force)
                        .build());
            case "restore" -> cluster.calls.restore(restore.setName(VOLUME).build());
            default -> cluster.calls.restore(restore.setMissing(true).build());
        };
        if (response.getRefusalsCount() > 0) {
            throw ControlFailure.precondition(response.getRefusals(0));
        }
        disks.announce(response, new BitSet());
        return response;
    }

    private StorageOperation operation(StorageResponse response) {
        return cluster.state().operations().get(response.getOperations(0).getId());
    }

    private void passUntil(BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertThat(second).as("%s", cluster.state().operations()).isLessThan(120);
            pass(1);
        }
    }

    private Task old() {
        return cluster.state().task(oldTask).orElseThrow();
    }

    @Test
    void withoutACommandTheSameTaskGoesOn() {
        var home = start(database("10s"));
        home.frozen = true;
        standby().frozen = true;
        pass(20);
        var move = cluster.move(VOLUME, standby().node);
        freeze(home);
        standby().frozen = false;
        assertThat(operation(move).getError()).contains(CAUSE);
        pass(600);

        assertThat(Operations.active(cluster.state())).isEmpty();
        assertThat(problems(HealthProblem.Topic.VOLUME))
                .singleElement()
                .asString()
                .contains(CAUSE);
        assertThat(advice().ways())
                .extracting(VolumeAdvice.Way::command)
                .containsExactly("", "muster volume promote --force " + VOLUME);
        assertThatThrownBy(() -> cluster.move(VOLUME, "")).hasMessageContaining(CAUSE);
        assertThatThrownBy(this::backUp).hasMessageContaining(CAUSE);

        thaw(home);
        assertThat(old()).matches(TaskStates::runs);
        assertThat(disks.record().hasStandbyFailure()).isFalse();
        assertThat(problems(HealthProblem.Topic.VOLUME)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"promote, false, DISK", "restore, true, DISK", "missing, false, RUNTIME", "missing, true, DISK"})
    void aCopyNeedsForceAndNoHelpFromTheHome(String command, boolean backup, NodeProblem.Check check) {
        var home = start(StorageCluster.mounting(database("1h"), LOGS, Map.of()));
        if (backup) {
            backUp();
        }
        problem.setFailedCheck(check);
        freeze(home);
        assertThatThrownBy(() -> call(command, false)).hasMessageContainingAll("needs --force", CAUSE);

        var response = call(command, true);
        assertThat(response.getWarningsList().toString())
                .contains("until now", "what it writes there is lost", "starts empty");
        passUntil(() -> TaskStates.stopRequested(old()));
        assertThat(old().hasFence()).isFalse();
        passUntil(() -> operation(response).getStep() == Step.DONE);
        assertThat(cluster.task("db")).matches(TaskStates::runs);
        assertThat(Health.NONE
                        .next(cluster.state(), UsageView.NOTHING, simulation.now())
                        .problems()
                        .toString())
                .contains("A replaced task of db may still run there");

        var data = home.disk.copies.get(Place.of(VOLUME));
        thaw(home);
        assertThat(old()).matches(TaskStates::ended);
        assertThat(home.disk.copies)
                .doesNotContainKey(Place.of(VOLUME))
                .containsKey(Place.of(LOGS))
                .containsValue(data);
    }

    @ParameterizedTest
    @CsvSource({
        "WAITING, false, true",
        "STOPPING, false, true",
        "STOPPING, true, true",
        "SWITCHING, true, false",
        "STARTING, true, false"
    })
    void aDiskThatThawsBeforeTheSwitchKeepsTheVolume(Step step, boolean fenced, boolean keeps) {
        var home = start(database("10s"));
        freeze(home);
        var response = call("promote", true);
        var standby = standby();
        passUntil(() -> {
            standby.frozen = operation(response).getStep() == Step.STOPPING;
            return operation(response).getStep() == step && old().hasFence() == fenced;
        });
        standby.frozen = false;
        thaw(home);

        assertThat(operation(response).getStep()).isEqualTo(keeps ? Step.FAILED : Step.DONE);
        assertThat(old().hasFence()).isEqualTo(!keeps);
        assertThat(cluster.task("db")).matches(TaskStates::runs);
        assertThat(cluster.task("db").getNodeId()).isEqualTo(keeps ? home.node : standby.node);
    }

    @Test
    void aRecoveryThatIsReportedAfterTheTasksEndKeepsTheVolume() {
        var home = start(database("10s"));
        freeze(home);
        var response = call("promote", true);
        passUntil(() -> TaskStates.stopRequested(old()));
        home.frozen = false;
        simulation.node(home.node, node -> node);
        passUntil(() -> TaskStates.ended(old()));
        pass(5);

        thaw(home);

        assertThat(operation(response).getStep()).isEqualTo(Step.FAILED);
        assertThat(cluster.task("db").getNodeId()).isEqualTo(home.node);
    }

    @Test
    void theDiskOfAStandbyIsNotBlamedForItsRuntime() {
        problem.setFailedCheck(NodeProblem.Check.RUNTIME);
        freeze(start(database("10s")));
        freeze(standby());

        assertThat(advice().line()).contains("repair " + standby().node + ", which has its newest copy");
    }

    @Test
    void aNewLeaderNeedsNoListOfVolumesFromTheHome() {
        var home = start(database("10s"));
        freeze(home);
        simulation.nodeState(home.node, NodeState.NODE_UNKNOWN);
        assertThat(VolumeState.of(cluster.state(), disks.record())).isEqualTo(new VolumeState.Failing(CAUSE));
        simulation.node(
                home.node,
                node -> node.setVolumeList(node.getVolumeList().toBuilder().setOutdated(true)));
        simulation.nodeState(home.node, NodeState.NODE_READY);

        var response = call("promote", true);
        passUntil(() -> operation(response).getStep() == Step.DONE);
    }

    @Test
    void aVolumeOnAnotherDiskIsNotTakenFromATaskThatDoesNotStop() {
        var home = start(StorageCluster.mounting(database("1h"), LOGS, Map.of()));
        backUp();
        problem.setVolume(LOGS);
        freeze(home);
        home.frozen = false;
        simulation.agents().stuck(task -> task.getId().equals(oldTask));
        assertThat(VolumeState.of(cluster.state(), disks.record())).isEqualTo(new VolumeState.Available());

        var response = call("restore", false);
        pass(60);
        assertThat(operation(response).getError()).contains("does not stop", CAUSE);
        assertThat(old().hasFence()).isFalse();
    }

    @Test
    void aReadOnlyDiskIsStillLeftWithoutLoss() {
        var home = start(database("10s"));
        problem.setReadable(true);
        freeze(home);
        home.frozen = false;
        assertThat(advice().ways().getFirst().action()).isEqualTo(VolumeAdvice.Action.MOVE);
        var move = cluster.move(VOLUME, "");
        passUntil(() -> operation(move).getStep() == Step.DONE);
    }
}
