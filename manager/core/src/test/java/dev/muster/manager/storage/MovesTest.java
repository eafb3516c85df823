package dev.muster.manager.storage;

import static dev.muster.manager.simulation.Specs.replicated;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.muster.api.Availability;
import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.MoveNodeVolumesRequest;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.ReceiveWork;
import dev.muster.api.RestartPolicy;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MovesTest {
    private final StorageCluster cluster = new StorageCluster(1);

    private String database(Map<String, String> labels) {
        cluster.deploy(mounting(replicated("db", 1), "data", labels));
        return cluster.task("db").getNodeId();
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_FIRST", "START_FIRST"})
    void aMoveStopsTheTaskOnlyAfterTheFirstCopyWhateverItsPolicies(UpdateConfig.Order order) {
        var spec = mounting(replicated("db", 1), "data", Map.of());
        spec.getUpdateBuilder().setOrder(order);
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        cluster.deploy(spec);
        var first = cluster.task("db");
        var to = cluster.other(first.getNodeId());
        cluster.move("data", to);
        cluster.run(Duration.ofMinutes(5));
        assertThat(cluster.task("db")).isEqualTo(first);

        cluster.finish(to, cluster.work(to).getFirst(), "");
        cluster.run(Duration.ofSeconds(2));
        assertThat(cluster.task("db").getStatus().getErr())
                .isEqualTo("volume data is held for the move of data to " + to);
        assertThat(cluster.work(to).getFirst().getReceive().getMode()).isEqualTo(ReceiveWork.Mode.LAST);

        cluster.succeed();
        assertThat(cluster.task("db").getNodeId()).isEqualTo(to);
        assertThat(cluster.task("db").getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(cluster.state().nodesWithVolume("data")).containsExactly(to);
        assertThat(cluster.state().audit().values())
                .map(entry -> entry.getActor().getName() + " " + entry.getAction() + " "
                        + entry.getSubjects(0).getName())
                .containsExactly("muster EndStorageOperation move of data to " + to);
    }

    @ParameterizedTest
    @CsvSource({
        "muster.backup,@daily,true",
        "muster.backup,@daily,false",
        "muster.standby,1m,true",
        "muster.standby,1m,false"
    })
    void nobodyIsAdvisedToStartWithoutDataThatShouldHaveCopies(String label, String value, boolean down) {
        var home = database(Map.of(label, value));

        if (down) {
            cluster.simulation.nodeState(home, NodeState.NODE_DOWN);
        } else {
            cluster.simulation.availability(home, Availability.AVAILABILITY_DRAIN);
        }
        cluster.run(Duration.ofMinutes(1));

        assertThat(cluster.task("db").getStatus().getErr())
                .contains("volume data is on " + home)
                .doesNotContain("start-empty");
    }

    @Test
    void servicesThatShareVolumesMoveTogetherAndSlotsAlone() {
        cluster.deploy(mounting(mounting(replicated("app", 1), "data", Map.of()), "files", Map.of()));
        cluster.deploy(mounting(replicated("cron", 1), "files", Map.of()));
        cluster.deploy(mounting(replicated("queue", 3), "q{{.Task.Slot}}", Map.of()));
        var from = cluster.task("app").getNodeId();

        var response = cluster.calls.moveAll(
                MoveNodeVolumesRequest.newBuilder().setNode(from).build());
        cluster.succeed();
        cluster.succeed();

        assertThat(response.getOperationsList())
                .map(one -> String.join(" ", StorageOperations.names(one)))
                .satisfiesExactly(
                        names -> assertThat(names).isEqualTo("data files"),
                        names -> assertThat(names).matches("q[123]"));
        assertThat(cluster.state().tasksByNode(from).values()).noneMatch(TaskStates::active);
        assertThat(cluster.task("cron").getNodeId())
                .isEqualTo(cluster.task("app").getNodeId())
                .isNotEmpty();
    }

    @Test
    void aMoveToANodeThatCannotStartTheTaskStopsNothing() {
        var to = cluster.other(database(Map.of()));
        var task = cluster.task("db");
        cluster.cannotStart = "there is no device /dev/ttyUSB0";

        var id = cluster.move("data", to).getOperations(0).getId();
        cluster.succeed();

        assertThat(cluster.state().operations().get(id).getError()).isEqualTo(to + ": there is no device /dev/ttyUSB0");
        assertThat(cluster.task("db")).isEqualTo(task);
    }

    @Test
    void aMoveEndsAsSoonAsItsTaskHasStayedUp() {
        var id = cluster.move("data", cluster.other(database(Map.of())))
                .getOperations(0)
                .getId();

        cluster.succeed();

        var started = Timestamps.instant(cluster.task("db").getStatus().getAppliedAt());
        assertThat(Timestamps.instant(cluster.state().operations().get(id).getStepAt()))
                .isEqualTo(started.plus(Startup.STABLE_AFTER));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTaskServesWhileAMoveWaitsForAPreStartStep(boolean alreadyCopying) {
        cluster.simulation
                .agents()
                .image("migrates", new Behaviour.Ends(Duration.ofMinutes(2), TaskState.TASK_COMPLETE));
        var to = cluster.other(database(Map.of()));
        var task = cluster.task("db");
        if (alreadyCopying) {
            cluster.move("data", to);
            cluster.run(Duration.ofSeconds(1));
            assertThat(cluster.work(to)).singleElement().matches(StorageWork::hasReceive);
        }
        cluster.simulation.update("db", spec -> {
            Specs.addPreStart(spec).setImage("migrates");
            return Specs.image(spec, "db:2");
        });
        cluster.run(Duration.ofSeconds(5));
        if (!alreadyCopying) {
            cluster.move("data", to);
        }

        cluster.succeed();
        assertThat(cluster.state().task(task.getId())).hasValue(task);
        assertThat(Operations.active(cluster.state()))
                .map(StorageOperations::status)
                .containsExactly("waiting for the pre_start step of db");

        cluster.run(Duration.ofMinutes(2));
        cluster.succeed();
        assertThat(cluster.task("db"))
                .matches(TaskStates::runs)
                .extracting(Task::getNodeId)
                .isEqualTo(to);
    }

    @Test
    void aMoveIsRefusedIfAPortIsTakenThere() {
        var spec = mounting(replicated("db", 1), "data", Map.of());
        Specs.publishedOnHost(spec, 1, 5432);
        cluster.deploy(spec);
        var to = cluster.other(cluster.task("db").getNodeId());
        var id = cluster.move("data", to).getOperations(0).getId();
        cluster.simulation.node(
                to,
                node -> node.setDescription(node.getDescription().toBuilder().addTcpPorts(5432)));

        cluster.succeed();

        assertThat(cluster.state().operations().get(id).getError())
                .isEqualTo(to + " has port 5432 in use, which service db needs");
        assertThatThrownBy(() -> cluster.move("data", to)).hasMessageContaining("port 5432");
    }

    @Test
    void aMoveFailsIfTheServiceDoesNotRunAfterwards() {
        var to = cluster.other(database(Map.of()));
        var image = cluster.state()
                .revision(cluster.task("db"))
                .getTask()
                .getContainer()
                .getImage();
        cluster.simulation.agents().image(image, new Behaviour.FailsToStart());

        var id = cluster.move("data", to).getOperations(0).getId();
        cluster.succeed();
        cluster.run(Duration.ofMinutes(1));

        assertThat(cluster.state().operations().get(id).getError())
                .startsWith("the data is in place on " + to + ", but service db does not run");
    }

    @Test
    void aWaitingMoveNamesTheBackupAndStarvesNoStandbyCopy() {
        var home = database(Map.of("muster.standby", "10s"));
        cluster.succeed();
        var standby = cluster.volume("data").getStandby().getNodeId();
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName("data").build());
        cluster.run(Duration.ofSeconds(1));

        var id = cluster.move("data", cluster.other(home, standby))
                .getOperations(0)
                .getId();
        cluster.run(Duration.ofSeconds(10));

        assertThat(StorageOperations.status(cluster.state().operations().get(id)))
                .isEqualTo("waiting for the backup of data on " + home);
        assertThat(cluster.work(standby))
                .singleElement()
                .matches(work -> work.getReceive().getMode() == ReceiveWork.Mode.STANDBY);
    }

    @Test
    void aMoveIsRefusedWithItsReason() {
        var from = database(Map.of());
        var to = cluster.other(from);
        var third = cluster.other(from, to);
        cluster.deploy(mounting(Specs.global("agent"), "cache", Map.of()));
        cluster.simulation.update("db", spec -> Specs.constrained(spec, "node.hostname!=" + third));
        cluster.report(to, "data", true);

        assertThatThrownBy(() -> cluster.move("data", third)).hasMessageContaining("does not meet node.hostname");
        assertThatThrownBy(() -> cluster.move("data", to)).hasMessageContaining("has its own volume data");
        assertThatThrownBy(() -> cluster.move("data", from)).hasMessageContaining("already");
        assertThatThrownBy(() -> cluster.move("cache", to)).hasMessageContaining("several nodes");
        assertThatThrownBy(() -> cluster.move("other", to)).hasMessageContaining("no node has data");
        assertThat(cluster.state().operations()).isEmpty();
    }

    @Test
    void aLostHostIsReplacedByItsStandbyCopyAndRetiresItsDataWhenItReturns() {
        var from = database(Map.of("muster.standby", "1m"));
        cluster.succeed();
        var to = cluster.volume("data").getStandby().getNodeId();
        var promote = PromoteVolumeRequest.newBuilder().setName("data").build();
        assertThatThrownBy(() -> cluster.calls.promote(promote)).hasMessageContaining("which is not down");

        cluster.run(Duration.ofSeconds(24));
        cluster.simulation.nodeState(from, NodeState.NODE_DOWN);
        cluster.run(Duration.ofHours(1));
        assertThat(cluster.task("db").getStatus().getErr())
                .isEqualTo("volume data is on " + from + ", which is down; start " + from
                        + " to go on without loss; if the host is lost, use the standby copy of 2026-01-01T00:00:05Z on "
                        + to
                        + " (all later writes are lost): muster volume promote data; the task may still run on " + from
                        + ", and is kept until that node returns");

        cluster.calls.promote(promote);
        cluster.succeed();
        cluster.simulation.nodeState(from, NodeState.NODE_READY);
        cluster.simulation.crash(cluster.task("db"));
        cluster.run(Duration.ofSeconds(10));
        assertThat(cluster.task("db").getNodeId()).isEqualTo(to);
        assertThat(cluster.work(from)).singleElement().matches(StorageWork::hasRetire);
    }

    @Test
    void theCompleteStandbyCopyIsNeverTheOneThatIsWritten() {
        database(Map.of("muster.standby", "1m"));
        cluster.succeed();
        for (var error : List.of("", "no space", "")) {
            var complete = cluster.volume("data").getStandby();
            cluster.run(Duration.ofMinutes(1));
            var work = cluster.work(complete.getNodeId()).getFirst();
            assertThat(work.getVolumes(0).getDirectory()).isNotEqualTo(complete.getDirectory());
            cluster.finish(complete.getNodeId(), work, error);
            cluster.simulation.settle();
            assertThat(cluster.volume("data").getStandby().equals(complete)).isEqualTo(!error.isEmpty());
        }
    }

    @Test
    void aNodeCannotReportTheWorkOfAnother() {
        var from = database(Map.of());
        var to = cluster.other(from);
        cluster.move("data", to);
        cluster.simulation.settle();
        var report = StorageReport.newBuilder()
                .setWorkId(cluster.work(to).getFirst().getId())
                .build();
        assertThat(cluster.state().nodes().keySet())
                .filteredOn(id ->
                        StorageAssignments.reported(cluster.state(), id, report).isPresent())
                .containsExactly(to);
    }

    /** The model counts writes: a task must only run where all of them are, and the last pass needs silence. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void noTaskRunsOnOlderDataWhateverFails(int seed) {
        var faulty = new StorageCluster(seed);
        var random = new SplittableRandom(seed);
        faulty.deploy(mounting(replicated("db", 1), "data", Map.of()));
        var writes = new HashMap<>(Map.of(faulty.task("db").getNodeId(), 1));
        faulty.simulation.always(() -> faulty.state().tasks().values().stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .forEach(task -> {
                    int newest = Collections.max(writes.values());
                    assertThat(writes).containsEntry(task.getNodeId(), newest);
                    writes.put(task.getNodeId(), newest + 1);
                }));
        for (int event = 0; event < 400; event++) {
            disturb(faulty, random, writes);
            faulty.run(Duration.ofMillis(random.nextInt(1500)));
        }
        faulty.state().nodes().keySet().forEach(id -> faulty.simulation.nodeState(id, NodeState.NODE_READY));
        Operations.active(faulty.state()).stream()
                .filter(StorageOperations::switches)
                .forEach(one -> faulty.calls.cancel(CancelStorageOperationRequest.newBuilder()
                        .setId(one.getId())
                        .build()));
        faulty.succeed();
        faulty.succeed();
        assertThat(Operations.active(faulty.state())).isEmpty();
        assertThat(faulty.task("db").getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(faulty.volume("data").getGeneration()).isGreaterThan(2);
    }

    private static void disturb(StorageCluster faulty, SplittableRandom random, Map<String, Integer> writes) {
        var node = "node" + random.nextInt(1, 4);
        switch (random.nextInt(20)) {
            case 0 -> faulty.simulation.nodeState(node, NodeState.NODE_DOWN);
            case 1, 2, 3, 4 -> faulty.simulation.nodeState(node, NodeState.NODE_READY);
            case 5 -> faulty.simulation.changeLeader();
            case 6 -> faulty.simulation.race();
            case 7, 8, 9, 10 -> {
                var refusal = catchThrowable(() -> faulty.move("data", node));
                assertThat(refusal == null || refusal instanceof ControlFailure).isTrue();
            }
            default ->
                faulty.work(node).forEach(work -> {
                    if (work.getReceive().getMode() == ReceiveWork.Mode.LAST) {
                        writes.put(node, writes.get(work.getReceive().getPeerId()));
                    }
                    faulty.finish(node, work, work.hasReceive() && random.nextInt(5) == 0 ? "power loss" : "");
                });
        }
    }
}
