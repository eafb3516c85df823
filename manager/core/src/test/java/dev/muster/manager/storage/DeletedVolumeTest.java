package dev.muster.manager.storage;

import static dev.muster.manager.simulation.Specs.replicated;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StorageOperation;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A volume is deleted on its home, and its standby copy is newer than its backup. */
class DeletedVolumeTest {
    private static final RestoreVolumeRequest RESTORE =
            RestoreVolumeRequest.newBuilder().setName("data").build();
    private static final PromoteVolumeRequest PROMOTE =
            PromoteVolumeRequest.newBuilder().setName("data").build();
    private static final PromoteVolumeRequest FORCED =
            PROMOTE.toBuilder().setForce(true).build();

    private final StorageCluster cluster = new StorageCluster(1);
    private String home = "";
    private String standby = "";

    private static ServiceSpec.Builder database() {
        return mounting(replicated("db", 1), "data", Map.of("muster.backup", "@yearly", "muster.standby", "10s"));
    }

    private void delete(Duration after) {
        cluster.deploy(database());
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName("data").build());
        cluster.succeed();
        cluster.succeed();
        home = cluster.task("db").getNodeId();
        standby = cluster.volume("data").getStandby().getNodeId();
        cluster.simulation.remove("db");
        cluster.run(after);
        assertThat(warnings()).isEmpty();
        cluster.report(home, "data", false);
        cluster.succeed();
    }

    private List<String> warnings() {
        var created = SpecChange.created("again", database().build(), cluster.simulation.now());
        var changes = new ChangeSetBuilder(cluster.simulation.now(), "test").create(created.service());
        return ConsequenceLists.lossTexts(Consequences.of(cluster.state(), changes));
    }

    @Test
    void itsStandbyCopyCanBePromoted() {
        delete(Duration.ofMinutes(3));
        assertThatThrownBy(() -> cluster.calls.restore(RESTORE))
                .hasMessageContainingAll("has the old copy of", "muster volume promote data");

        cluster.calls.promote(PROMOTE);
        cluster.succeed();

        assertThat(cluster.volume("data").getHome()).isEqualTo(standby);
    }

    @Test
    void theStatusNamesItsCopies() {
        delete(Duration.ofMinutes(3));

        assertThat(BackupStatus.of(cluster.state(), cluster.simulation.now()).getVolumesList())
                .singleElement()
                .satisfies(row -> {
                    assertThat(row.getOtherNode()).isEqualTo(standby);
                    assertThat(row.hasOutsideAt()).isTrue();
                    assertThat(row.getNotesList())
                            .singleElement()
                            .asString()
                            .contains("was deleted", "muster volume promote --force data");
                    assertThat(row.getProblemsList()).isEmpty();
                });
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 180})
    void aDeploySaysThatItStartsEmpty(int secondsLater) {
        delete(Duration.ofSeconds(secondsLater));

        assertThat(warnings())
                .singleElement()
                .asString()
                .contains(
                        "db starts on an empty volume because data was deleted",
                        "copy of",
                        "muster volume promote --force data");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itsCopyCanBePromotedAfterATaskHasStartedEmpty(boolean onNodeOfCopy) {
        delete(Duration.ofMinutes(3));
        var aside = cluster.volume("data").getOldCopy().getAside();
        var away = onNodeOfCopy ? List.of(home, cluster.other(home, standby)) : List.of(standby);
        away.forEach(id -> cluster.simulation.nodeState(id, NodeState.NODE_DOWN));
        cluster.deploy(database());
        away.forEach(id -> cluster.simulation.nodeState(id, NodeState.NODE_READY));
        cluster.succeed();
        assertThat(cluster.volume("data").hasStandby())
                .as("the empty volume has a standby copy")
                .isTrue();
        assertThatThrownBy(() -> cluster.calls.restore(RESTORE))
                .hasMessageContainingAll("has the old copy of", "muster volume promote --force data");
        assertThatThrownBy(() -> cluster.calls.promote(PROMOTE)).hasMessageContainingAll("the old copy of", "--force");

        var response = cluster.calls.promote(FORCED);
        cluster.succeed();

        assertThat(response.getWarningsList())
                .singleElement()
                .asString()
                .contains("gets the old copy of", "keeps its data for a day");
        var operation =
                cluster.state().operations().get(response.getOperations(0).getId());
        assertThat(operation.getStep()).isEqualTo(StorageOperation.Step.DONE);
        assertThat(operation.getVolumes(0).getAside()).isNotEmpty().isEqualTo(aside);
        assertThat(cluster.task("db").getNodeId()).isEqualTo(standby);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStatusNamesItsCopyAfterATaskHasStartedEmpty(boolean labelled) {
        delete(Duration.ofMinutes(3));
        cluster.deploy(labelled ? database() : mounting(replicated("db", 1), "data", Map.of()));

        assertThat(cluster.volume("data").getHome())
                .isEqualTo(cluster.task("db").getNodeId());
        assertThat(BackupStatus.of(cluster.state(), cluster.simulation.now())
                        .getVolumes(0)
                        .getNotesList())
                .anyMatch(note -> note.endsWith("muster volume promote --force data"));
    }

    @Test
    void aRestoreOfAChosenBackupNamesTheCopyThatItPassesOver() {
        delete(Duration.ofMinutes(3));
        cluster.deploy(database());

        var response = cluster.calls.restore(RESTORE.toBuilder()
                .setAt(cluster.volume("data").getBackups(0).getAt())
                .build());

        assertThat(response.getWarningsList()).anyMatch(warning -> warning.contains("does not get the old copy of"));
    }

    @Test
    void theOtherVolumesOfItsTaskMoveToItsCopyFirst() {
        delete(Duration.ofMinutes(3));
        var aside = cluster.volume("data").getOldCopy().getAside();
        cluster.report(home, "files", true);
        cluster.deploy(mounting(database(), "files", Map.of()));

        assertThatThrownBy(() -> cluster.calls.promote(FORCED))
                .hasMessageContainingAll("is used together with", "muster volume move data " + standby);

        cluster.move("data", standby);
        cluster.succeed();
        var response = cluster.calls.promote(FORCED);
        cluster.succeed();

        var operation =
                cluster.state().operations().get(response.getOperations(0).getId());
        assertThat(operation.getStep()).isEqualTo(StorageOperation.Step.DONE);
        assertThat(operation.getVolumesList())
                .singleElement()
                .matches(volume -> volume.getAside().equals(aside));
    }

    @Test
    void aPromotionNamesAnotherVolumeThatStaysBehind() {
        delete(Duration.ofMinutes(3));
        cluster.report(home, "files", true);
        cluster.deploy(mounting(database(), "files", Map.of())
                .setReplicated(ReplicatedMode.newBuilder().setReplicas(0)));

        assertThat(cluster.calls.promote(PROMOTE).getWarningsList())
                .anyMatch(warning -> warning.matches("volume files .* starts empty"));
    }

    @Test
    void theOldCopyOfAMoveIsNotPromotedWhileTheHomeIsUp() {
        cluster.deploy(database());
        cluster.move("data", cluster.other(cluster.task("db").getNodeId()));
        cluster.succeed();

        assertThat(cluster.volume("data").hasOldCopy()).isTrue();
        assertThatThrownBy(() -> cluster.calls.promote(FORCED)).hasMessageContaining("use `muster volume move`");
    }
}
