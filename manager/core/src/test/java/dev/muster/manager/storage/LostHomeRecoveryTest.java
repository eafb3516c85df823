package dev.muster.manager.storage;

import static dev.muster.manager.simulation.Specs.replicated;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CopyStatus;
import dev.muster.api.NodeSpec;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageResponse;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What happens while the node of a volume is down, and what users are told. */
class LostHomeRecoveryTest {
    private static final RestoreVolumeRequest MISSING =
            RestoreVolumeRequest.newBuilder().setMissing(true).build();
    private static final PromoteVolumeRequest PROMOTE =
            PromoteVolumeRequest.newBuilder().setName("data").build();

    private final StorageCluster cluster = new StorageCluster(1);
    private String home = "";

    /** A backup, and before or after it a standby copy. Then the home is lost. */
    private void lose(String standby) {
        cluster.deploy(
                mounting(replicated("db", 1), "data", Map.of("muster.backup", "@yearly", "muster.standby", standby)));
        cluster.succeed();
        home = cluster.task("db").getNodeId();
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName("data").build());
        cluster.succeed();
        cluster.simulation.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(Duration.ofSeconds(1));
    }

    private StorageOperation stored(StorageResponse response) {
        return cluster.state().operations().get(response.getOperations(0).getId());
    }

    @Test
    void missingVolumesComeBackFromANewerStandbyCopy() {
        lose("10s");
        var standby = cluster.volume("data").getStandby().getNodeId();
        assertThatThrownBy(() -> cluster.calls.restore(
                        RestoreVolumeRequest.newBuilder().setName("data").build()))
                .hasMessageContainingAll("newer than its backups", "muster volume promote data");

        var response = cluster.calls.restore(MISSING);
        cluster.succeed();

        assertThat(response.getWarningsList())
                .hasSize(2)
                .last()
                .asString()
                .contains("gets the standby copy of", "loses what was written after");
        assertThat(stored(response).getType()).isEqualTo(StorageOperation.Type.PROMOTE);
        assertThat(stored(response).getStep()).isEqualTo(StorageOperation.Step.DONE);
        assertThat(cluster.task("db").getNodeId()).isEqualTo(standby);
    }

    @Test
    void aVolumeMayMoveBackBeforeItsFormerHomeHasSetItAside() {
        promoteAndReturn(false);

        var move = cluster.move("data", home);
        cluster.succeed();

        assertThat(stored(move).getStep()).isEqualTo(StorageOperation.Step.DONE);
        assertThat(cluster.task("db").getNodeId()).isEqualTo(home);
    }

    @Test
    void aVolumeThatAFormerHomeListsAfterwardsIsItsOwn() {
        promoteAndReturn(true);
        cluster.run(Duration.ofMinutes(1));

        assertThatThrownBy(() -> cluster.move("data", home)).hasMessageContaining("has its own volume data");
    }

    @Test
    void theBackupOfADeletedVolumeOfTheSameNameDoesNotHideTheHome() {
        promoteAndReturn(true);
        cluster.run(Duration.ofMinutes(1));

        cluster.calls.backup(
                BackupVolumeRequest.newBuilder().setName("data").setNode(home).build());
        cluster.succeed();
        cluster.report(home, "data", false);
        cluster.run(Duration.ofSeconds(1));
        cluster.move("data", home);
        cluster.succeed();
        cluster.simulation.nodeState(home, NodeState.NODE_DOWN);
        assertThat(cluster.state().volumes()).containsKey("data@" + home);

        var response = cluster.calls.promote(PROMOTE);
        cluster.succeed();

        assertThat(stored(response).getStep()).isEqualTo(StorageOperation.Step.DONE);
        assertThat(cluster.task("db").getNodeId()).isEqualTo(stored(response).getTo());
    }

    @Test
    void aBackupOfOlderDataOnAnotherNodeDoesNotMakeThatNodeTheHome() {
        cluster.deploy(mounting(replicated("db", 1), "data", Map.of()));
        var other = cluster.other(cluster.task("db").getNodeId());
        cluster.report(other, "data", true);

        cluster.calls.backup(
                BackupVolumeRequest.newBuilder().setName("data").setNode(other).build());

        assertThat(cluster.state().volumes()).containsOnlyKeys("data", "data@" + other);
        assertThat(cluster.volume("data").getHome())
                .isEqualTo(cluster.task("db").getNodeId());
    }

    /** The former home comes back, and lists the volume. */
    private void promoteAndReturn(boolean setAside) {
        lose("10s");
        cluster.calls.promote(PROMOTE);
        cluster.succeed();
        cluster.run(Duration.ofMinutes(1));
        cluster.simulation.nodeState(home, NodeState.NODE_READY);
        if (setAside) {
            cluster.succeed();
        }
        cluster.report(home, "data", true);
    }

    /** A backup, and then a move. Returns the new home. */
    private String backUpAndMove() {
        cluster.deploy(mounting(replicated("db", 1), "data", Map.of("muster.backup", "@yearly")));
        home = cluster.task("db").getNodeId();
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName("data").build());
        cluster.succeed();
        cluster.move("data", cluster.other(home));
        cluster.succeed();
        return cluster.task("db").getNodeId();
    }

    @Test
    void theOldCopyIsTheNewestIfTheNewHomeIsLostAfterAMove() {
        cluster.simulation.nodeState(backUpAndMove(), NodeState.NODE_DOWN);
        cluster.run(Duration.ofSeconds(1));
        var aside = cluster.volume("data").getOldCopy().getAside();
        assertThat(cluster.task("db").getStatus().getErr()).contains("the old copy of", "muster volume promote data");

        var response = cluster.calls.restore(MISSING);
        cluster.succeed();

        assertThat(response.getWarningsList()).hasSize(2).last().asString().contains("gets the old copy of");
        assertThat(stored(response).getVolumes(0).getAside()).isNotEmpty().isEqualTo(aside);
        assertThat(cluster.task("db").getNodeId()).isEqualTo(home);
        assertThat(cluster.volume("data").hasOldCopy()).isFalse();
    }

    @Test
    void aNewerStandbyCopyOnANodeThatIsDownIsNamedAndSetAsideIfTheOldCopyIsPromoted() {
        lose("10s");
        cluster.simulation.nodeState(home, NodeState.NODE_READY);
        var standby = cluster.volume("data").getStandby().getNodeId();
        var newHome = cluster.other(home, standby);
        cluster.move("data", newHome);
        cluster.succeed();
        cluster.succeed();
        cluster.simulation.nodeState(newHome, NodeState.NODE_DOWN);
        cluster.simulation.nodeState(standby, NodeState.NODE_DOWN);

        var response = cluster.calls.restore(MISSING);
        cluster.succeed();

        assertThat(response.getWarningsList())
                .satisfiesExactly(
                        running -> assertThat(running).contains("db may still run on"),
                        first -> assertThat(first).contains("gets the old copy of"),
                        second -> assertThat(second).contains("does not get the standby copy of"));
        cluster.simulation.nodeState(standby, NodeState.NODE_READY);
        cluster.run(Duration.ofSeconds(1));
        assertThat(cluster.work(standby))
                .singleElement()
                .matches(work -> work.getRetire().getSetAside());
    }

    @Test
    void anOldCopyIsNotAdvisedAfterItsNodeHasDeletedIt() {
        var newHome = backUpAndMove();
        var former = cluster.volume("data").getOldCopy().getNodeId();
        cluster.run(Duration.ofDays(1));
        FilledVolumes.on(cluster.state(), former, cluster.simulation.now()).forEach(cluster.simulation::commit);
        cluster.simulation.nodeState(newHome, NodeState.NODE_DOWN);
        cluster.run(Duration.ofSeconds(1));
        assertThat(cluster.task("db").getStatus().getErr()).contains("muster volume restore data");
    }

    @Test
    void aPromotionFailsIfTheServiceStillWaitsForAnotherVolume() {
        cluster.deploy(mounting(
                mounting(replicated("db", 1), "data", Map.of("muster.standby", "10s")),
                "files",
                Map.of("muster.backup", "@yearly")));
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName("files").build());
        cluster.succeed();
        cluster.simulation.nodeState(cluster.task("db").getNodeId(), NodeState.NODE_DOWN);

        var response = cluster.calls.promote(PROMOTE);
        cluster.succeed();

        assertThat(stored(response).getError())
                .contains("the data is in place", "service db still waits", "muster volume restore files");
    }

    @Test
    void theStatusIsBadAlsoForAServiceThatWasCreatedWhileTheHomeIsLost() {
        lose("10s");
        cluster.simulation.remove("db");
        cluster.run(Duration.ofSeconds(5));
        cluster.deploy(mounting(replicated("db2", 1), "data", Map.of("muster.backup", "@yearly")));

        assertThat(BackupStatus.of(cluster.state(), cluster.simulation.now())
                        .getVolumes(0)
                        .getProblemsList())
                .containsExactly("no copies are made while its node is lost");
        assertThat(cluster.volume("data").getPolicy().getSchedule()).isEqualTo("@yearly");
    }

    @Test
    void aNewerBackupIsAdvisedAndKeepsAPromotionFromBeginning() {
        lose("1h");

        assertThat(cluster.task("db").getStatus().getErr())
                .contains("muster volume restore data")
                .doesNotContain("promote");
        assertThatThrownBy(() -> cluster.calls.promote(PROMOTE))
                .hasMessageContainingAll(
                        "which is newer than the standby copy", "muster volume restore data.", "--force");
        assertThat(cluster.calls
                        .promote(PROMOTE.toBuilder().setForce(true).build())
                        .getOperationsList())
                .hasSize(1);
    }

    @Test
    void aStandbyCopyOnANodeThatIsDownTooIsNamedAndSetAsideWhenThatReturns() {
        lose("10s");
        var standby = cluster.volume("data").getStandby();
        cluster.simulation.nodeState(standby.getNodeId(), NodeState.NODE_DOWN);

        var response = cluster.calls.restore(MISSING);
        cluster.succeed();

        assertThat(response.getWarningsList())
                .anyMatch(warning -> warning.contains("does not get the standby copy of"));
        cluster.simulation.nodeState(standby.getNodeId(), NodeState.NODE_READY);
        cluster.run(Duration.ofSeconds(1));
        assertThat(cluster.work(standby.getNodeId())).singleElement().satisfies(work -> {
            assertThat(work.getRetire().getSetAside()).isTrue();
            assertThat(work.getVolumes(0).getDirectory()).isEqualTo(standby.getDirectory());
        });
    }

    @Test
    void aHomeThatReturnsEndsItsReplacementAndKeepsItsTask() {
        lose("1h");
        var task = cluster.task("db").getId();
        var response = cluster.calls.restore(MISSING);
        cluster.run(Duration.ofSeconds(1));

        cluster.simulation.nodeState(home, NodeState.NODE_READY);
        cluster.succeed();

        assertThat(stored(response).getError()).isEqualTo(home + " is back with newer data, so nothing was replaced");
        assertThat(cluster.task("db"))
                .matches(TaskStates::runs)
                .extracting(Task::getId)
                .isEqualTo(task);
    }

    @Test
    void aStandbyCopyOutlivesItsServiceUntilTheHomeIsKnownToLive() {
        lose("10s");
        cluster.simulation.nodeState(home, NodeState.NODE_READY);
        cluster.simulation.remove("db");
        cluster.run(Duration.ofMinutes(2));
        cluster.simulation.nodeState(home, NodeState.NODE_DOWN);
        cluster.run(Duration.ofDays(2));
        assertThat(cluster.volume("data").hasStandby()).isTrue();

        cluster.simulation.nodeState(home, NodeState.NODE_READY);
        cluster.succeed();

        assertThat(cluster.volume("data").hasStandby()).isFalse();
    }

    @Test
    void tasksThatTheirConstraintsBindAreKeptUntilAnotherNodeFits() {
        Consumer<String> label = id -> cluster.simulation.node(
                id,
                node -> node.mergeSpec(NodeSpec.newBuilder()
                        .setAnnotations(
                                node.getSpec().getAnnotations().toBuilder().putLabels("db", "yes"))
                        .build()));
        label.accept("node1");
        cluster.deploy(Specs.constrained(replicated("db", 1), "node.labels.db==yes"));
        cluster.deploy(Specs.constrained(Specs.global("proxy"), "node.labels.db==yes"));
        var tasks = Set.copyOf(cluster.state().tasks().keySet());

        cluster.simulation.nodeState("node1", NodeState.NODE_DOWN);
        cluster.run(Duration.ofDays(2));
        assertThat(cluster.state().tasks()).containsOnlyKeys(tasks);
        assertThat(cluster.state().tasks().values())
                .allMatch(task -> TaskStates.active(task) && !TaskStates.runs(task));

        label.accept("node2");
        cluster.run(Duration.ofSeconds(5));
        assertThat(cluster.state().tasks().values())
                .filteredOn(TaskStates::active)
                .map(Task::getNodeId)
                .containsExactly("node2", "node2");
    }

    @Test
    void theStatusNamesEveryCopyAndWhatIsLate() {
        lose("10s");
        cluster.deploy(mounting(replicated("cache", 1), "plain", Map.of()));
        var volume = cluster.volume("data");

        var status = BackupStatus.of(cluster.state(), cluster.simulation.now()).getVolumesList();

        assertThat(status)
                .containsExactly(
                        CopyStatus.newBuilder()
                                .setName("data")
                                .setNeedsBackup(true)
                                .addServices("db")
                                .setNode(home + " (down)")
                                .setOtherNode(volume.getStandby().getNodeId())
                                .setOtherNodeAt(volume.getStandby().getAt())
                                .setOutsideAt(volume.getBackups(0).getAt())
                                .addProblems("no copies are made while its node is lost")
                                .build(),
                        CopyStatus.newBuilder()
                                .setName("plain")
                                .setNeedsBackup(true)
                                .addServices("cache")
                                .setNode(cluster.task("cache").getNodeId())
                                .build());
    }
}
