package dev.muster.manager.storage;

import static dev.muster.manager.simulation.Specs.replicated;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.Failover;
import dev.muster.api.ListStorageRequest;
import dev.muster.api.NodeState;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.Repository;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeBackup;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupsTest {
    private static final Map<String, String> HOURLY = Map.of("muster.backup", "@hourly");

    private final StorageCluster cluster = new StorageCluster(1);

    private String database() {
        cluster.deploy(mounting(mounting(replicated("db", 1), "data", HOURLY), "wal", HOURLY));
        return cluster.task("db").getNodeId();
    }

    @Test
    void theVolumesOfATaskAreBackedUpTogetherOnceAnHourAndPrunedOnceADay() {
        var home = database();
        var kinds = new ArrayList<StorageWork.KindCase>();
        for (int hour = 0; hour < 25; hour++) {
            cluster.run(Duration.ofHours(1));
            cluster.simulation.changeLeader();
            while (!cluster.work(home).isEmpty()) {
                assertThat(cluster.work(home))
                        .singleElement()
                        .satisfies(work -> assertThat(work.getVolumesCount()).isEqualTo(2));
                kinds.add(cluster.work(home).getFirst().getKindCase());
                cluster.finish(home, cluster.work(home).getFirst(), "");
                cluster.simulation.settle();
            }
        }
        assertThat(kinds).hasSize(26).containsOnlyOnce(StorageWork.KindCase.PRUNE);
        assertThat(cluster.volume("wal").getBackupsCount()).isEqualTo(25);
        assertThat(cluster.state().operations()).isEmpty();
    }

    @Test
    void noBackupOfAVolumeIsPrunedForAWeekAfterItsFailover() {
        var home = database();
        var failover = Failover.newBuilder()
                .setAt(Timestamps.of(cluster.simulation.now()))
                .addVolumes("data");
        var service = cluster.state().service(cluster.task("db").getServiceId()).orElseThrow();
        cluster.simulation.replace(
                FailoverStep.with(service, failover.setDismissed(true).build()));
        var pruned = new ArrayList<String>();
        for (int day = 1; day <= 7; day++) {
            cluster.run(Duration.ofHours(25));
            while (!cluster.work(home).isEmpty()) {
                var work = cluster.work(home).getFirst();
                for (var volume : work.getVolumesList()) {
                    if (work.hasPrune() && volume.getKeepCount() > 0) {
                        pruned.add(volume.getName() + day);
                    }
                }
                cluster.finish(home, work, "");
                cluster.simulation.settle();
            }
        }
        assertThat(pruned).containsExactlyInAnyOrder("wal1", "wal2", "wal3", "wal4", "wal5", "wal6", "wal7", "data7");
    }

    @Test
    void snapshotsThatAFailedPruningHasDeletedAreNoLongerListed() {
        var home = database();
        cluster.run(Duration.ofHours(24));
        // The next backup is due with the pruning, and either may come first.
        while (cluster.work(home).getFirst().hasBackup()) {
            cluster.finish(home, cluster.work(home).getFirst(), "");
            cluster.simulation.settle();
        }
        var snapshots = cluster.volume("data").getBackupsList().stream()
                .map(VolumeBackup::getSnapshot)
                .toList();
        assertThat(snapshots).isNotEmpty();
        var report = StorageReport.newBuilder()
                .setWorkId(cluster.work(home).getFirst().getId())
                .setError("the target is full")
                .addAllForgotten(snapshots);

        cluster.simulation.replace(StorageAssignments.reported(cluster.state(), home, report.build())
                .orElseThrow());
        cluster.simulation.settle();

        assertThat(cluster.volume("data").getBackupsList()).isEmpty();
        assertThat(cluster.state()
                        .cluster()
                        .orElseThrow()
                        .getBackupTarget()
                        .getPruneFailure()
                        .getMessage())
                .isEqualTo("the target is full");
    }

    @Test
    void backupsAreListedOnlyWhileTheirTargetIsSet() {
        database();
        cluster.run(Duration.ofHours(1));
        cluster.succeed();
        var backups = cluster.volume("data").getBackupsList();

        Operations.withRepository(
                        cluster.state(),
                        Repository.newBuilder().setAddress("/other").build(),
                        false)
                .forEach(cluster.simulation::replace);
        assertThat(cluster.volume("data").getBackupsList()).isEmpty();
        Operations.withRepository(
                        cluster.state(),
                        cluster.state()
                                .cluster()
                                .orElseThrow()
                                .getBackupTarget()
                                .getVolumes(),
                        false)
                .forEach(cluster.simulation::replace);
        assertThat(cluster.volume("data").getBackupsList()).hasSize(1).isEqualTo(backups);
    }

    @Test
    void aFailedBackupIsTriedAgainAndBecomesOverdue() {
        var home = database();
        cluster.run(Duration.ofHours(1));
        cluster.finish(home, cluster.work(home).getFirst(), "the target is away");
        cluster.run(Duration.ofMinutes(4));
        assertThat(cluster.work(home)).isEmpty();
        cluster.run(Duration.ofHours(1));

        var listed = cluster.calls.list(ListStorageRequest.getDefaultInstance());
        assertThat(listed.getOverdueList()).containsExactly("data", "wal");
        assertThat(listed.toString()).contains("the target is away").doesNotContain("hidden");
        cluster.succeed();
        assertThat(cluster.calls.list(ListStorageRequest.getDefaultInstance()).getOverdueList())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"@yearly", ""})
    void aFailedRequestStaysOwedWhateverBecomesOfTheSchedule(String schedule) {
        var home = database();
        var task = cluster.task("db").getId();
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName("data").build());
        cluster.run(Duration.ofSeconds(1));
        cluster.finish(home, cluster.work(home).getFirst(), "the target is away");
        cluster.run(Duration.ofSeconds(1));

        var labels = schedule.isEmpty() ? Map.<String, String>of() : Map.of("muster.backup", schedule);
        cluster.simulation.update("db", _ -> mounting(mounting(replicated("db", 1), "data", labels), "wal", labels));
        cluster.run(Duration.ofMinutes(5));
        cluster.succeed();

        assertThat(cluster.volume("data").getBackupsCount()).isOne();
        assertThat(cluster.volume("data").hasBackupDueAt()).isEqualTo(!schedule.isEmpty());
        assertThat(cluster.task("db").getId()).isEqualTo(task);
    }

    @Test
    void eachNodeOfAGlobalServiceHasItsOwnSeriesAndIsRestoredAlone() {
        cluster.deploy(mounting(Specs.global("agent"), "state", HOURLY));
        assertThat(cluster.state().volumes()).containsOnlyKeys("state@node1", "state@node2", "state@node3");

        cluster.calls.restore(RestoreVolumeRequest.newBuilder()
                .setName("state")
                .setNode("node2")
                .build());
        cluster.simulation.settle();
        cluster.finish("node2", cluster.work("node2").getFirst(), "");
        cluster.run(Duration.ofSeconds(20));
        assertThat(cluster.simulation.tasks("agent"))
                .filteredOn(TaskStates::holds)
                .map(Task::getNodeId)
                .containsExactlyInAnyOrder("node1", "node3");
        cluster.succeed();
        assertThat(cluster.simulation.tasks("agent")).filteredOn(TaskStates::up).hasSize(3);
    }

    @Test
    void aTaskWaitsForTheRestoreOfAllItsVolumesWhenTheirNodeIsRemoved() {
        var home = database();
        cluster.run(Duration.ofHours(1));
        cluster.succeed();
        cluster.simulation.removeNode(home);
        cluster.run(Duration.ofHours(1));
        assertThat(cluster.task("db").getStatus().getErr())
                .contains("which is removed")
                .endsWith("muster volume restore data");

        var response = cluster.calls.restore(
                RestoreVolumeRequest.newBuilder().setMissing(true).build());
        cluster.succeed();
        assertThat(response.getOperationsList()).map(StorageOperations::names).containsExactly(List.of("data", "wal"));
        assertThat(cluster.task("db").getNodeId())
                .isEqualTo(response.getOperations(0).getTo());
    }

    @Test
    void aRestoreInPlaceWaitsForItsNodeOnceItMayHaveSwitched() {
        var home = database();
        var id = cluster.calls
                .restore(RestoreVolumeRequest.newBuilder().setName("data").build())
                .getOperations(0)
                .getId();
        cluster.simulation.settle();
        cluster.finish(home, cluster.work(home).getFirst(), "");
        cluster.run(Duration.ofSeconds(5));
        cluster.simulation.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(Duration.ofMinutes(10));

        assertThatThrownBy(() -> cluster.calls.cancel(
                        CancelStorageOperationRequest.newBuilder().setId(id).build()))
                .hasMessageContaining("cannot be cancelled");
        cluster.simulation.nodeState(home, NodeState.NODE_READY);
        cluster.succeed();
        assertThat(cluster.state().operations().get(id).getStep()).isEqualTo(StorageOperation.Step.DONE);
        assertThat(cluster.task("db").getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
    }

    @Test
    void aRecordOutlivesItsServiceAndItsDataOnlyWithBackups() {
        var home = database();
        cluster.simulation.remove("db");
        cluster.run(Duration.ofHours(2));
        assertThat(cluster.work(home)).isEmpty();

        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName("data").build());
        cluster.succeed();
        cluster.report(home, "data", false);
        cluster.report(home, "wal", false);
        cluster.run(Duration.ofMinutes(5));

        assertThat(cluster.state().volumes()).containsOnlyKeys("data");
        assertThat(cluster.volume("data").getHome()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | muster.backup      | hourly     | write minute, hour, day, month and weekday
        1 | muster.backup      | 0 0 30 2 * | this date never occurs
        1 | muster.backup.keep | daily=0    | invalid daily "0": use a whole number from 1
        1 | muster.backup.mode | frozen     | use clone or live
        1 | muster.standby     | 1s         | from 10s to 720h
        2 | muster.standby     | 1m         | needs a volume that exists on one node only
        """)
    void aWrongLabelIsRefusedWithWhatToWrite(int replicas, String label, String value, String advice) {
        var spec = mounting(
                ControlFixture.spec("db", "db")
                        .setReplicated(ReplicatedMode.newBuilder().setReplicas(replicas)),
                "data",
                Map.of(label, value));
        assertThatThrownBy(() -> new ControlFixture().service(spec)).hasMessageContainingAll("volume data", advice);
    }

    @Test
    void aBackupDoesNotWaitForTheDateOfAClockThatWasAhead() {
        var home = database();
        var wrong = Timestamps.of(cluster.simulation.now().plus(Duration.ofDays(120)));

        cluster.simulation.replace(
                cluster.volume("data").toBuilder().setBackupDueAt(wrong).build());
        cluster.simulation.settle();

        assertThat(cluster.work(home)).singleElement().matches(StorageWork::hasBackup);
    }
}
