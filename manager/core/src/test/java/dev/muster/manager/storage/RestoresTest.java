package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.LOGS;
import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Availability;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.PreviewStorageRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a restore means for the data that it replaces, and for the other volumes of the task. */
class RestoresTest extends DiskScenario {
    private static final Map<String, String> YEARLY = Map.of("muster.backup", "@yearly");

    private static ServiceSpec.Builder backedUp() {
        return mounting(Specs.replicated("db", 1), VOLUME, YEARLY);
    }

    private static RestoreVolumeRequest.Builder byName() {
        return RestoreVolumeRequest.newBuilder().setName(VOLUME);
    }

    /** Returns the warnings. */
    private List<String> restore(RestoreVolumeRequest.Builder request) {
        var response = cluster.calls.restore(request.build());
        disks.announce(response, new BitSet());
        pass(60);
        return response.getWarningsList();
    }

    private SimulatedHost home() {
        return disks.host(disks.record().getHome()).orElseThrow();
    }

    @Test
    void theDataThatAUserHasReplacedIsNotAdvisedWhenTheNewHomeIsLost() {
        var first = deploy(backedUp());
        backUp();
        simulation.always(() -> disks.targetAway = !disks.record().getHome().equals(first.node));
        restore(byName().setNode(cluster.other(first.node)));

        home().disconnect();

        assertThat(advice().ways())
                .map(VolumeAdvice.Way::action)
                .containsExactly(VolumeAdvice.Action.REPAIR, VolumeAdvice.Action.RESTORE);
    }

    @Test
    void noBackupIsPrunedForAWeekAfterAForcedPromotion() {
        var first = deploy(mounting(
                Specs.replicated("db", 1), VOLUME, Map.of("muster.backup", "@yearly", "muster.standby", "1h")));
        backUp();
        assertThat(BackupStatus.of(cluster.state(), simulation.now())
                        .getVolumes(0)
                        .getNeedsBackup())
                .isTrue();
        first.disconnect();

        disks.announce(
                cluster.calls.promote(PromoteVolumeRequest.newBuilder()
                        .setName(VOLUME)
                        .setForce(true)
                        .build()),
                new BitSet());
        pass(60);

        assertThat(List.of(6, 7))
                .map(days -> Retention.forPruning(
                                cluster.state(),
                                List.of(disks.record()),
                                simulation.now().plus(Duration.ofDays(days)))
                        .getFirst()
                        .hasPolicy())
                .containsExactly(false, true);
    }

    @Test
    void aPromotionSaysBeforeItBeginsThatACompanionStartsEmpty() {
        var first = deploy(mounting(database("10s"), LOGS, Map.of()));
        pass(30);
        first.disconnect();

        var preview = cluster.calls.preview(PreviewStorageRequest.newBuilder()
                .setPromote(PromoteVolumeRequest.newBuilder().setName(VOLUME))
                .build());

        assertThat(preview.getWarningsList())
                .contains("volume " + LOGS + " is used by the same tasks and has no copy: it starts empty");
    }

    @Test
    void aPromotionSaysBeforeItBeginsThatACompanionStaysBehind() {
        var first = deploy(mounting(database("10s"), LOGS, Map.of("muster.backup", "@yearly")));
        pass(30);
        first.disconnect();

        var preview = cluster.calls.preview(PreviewStorageRequest.newBuilder()
                .setPromote(PromoteVolumeRequest.newBuilder().setName(VOLUME))
                .build());

        assertThat(preview.getWarningsList())
                .anyMatch(text -> text.startsWith("volume " + LOGS + " is used by the same tasks and stays behind"));
    }

    @Test
    void aPromotionSaysBeforeItBeginsThatAnAnonymousVolumeIsLost() {
        var first = deploy(database("10s"));
        pass(30);
        var task = cluster.state().tasks().values().iterator().next().toBuilder();
        task.getStatusBuilder().getContainerBuilder().addAnonymousVolumes("/rows");
        simulation.replace(task.build());
        first.disconnect();

        var preview = cluster.calls.preview(PreviewStorageRequest.newBuilder()
                .setPromote(PromoteVolumeRequest.newBuilder().setName(VOLUME))
                .build());

        assertThat(preview.getWarningsList()).anyMatch(text -> text.contains(" loses its files in /rows, "));
    }

    @Test
    void aPreviewSaysWhatIsLostAndChangesNothing() {
        deploy(backedUp());
        backUp();
        long version = cluster.state().version();

        var restore = cluster.calls.preview(
                PreviewStorageRequest.newBuilder().setRestore(byName()).build());
        var forget = cluster.calls.preview(PreviewStorageRequest.newBuilder()
                .setForget(ForgetVolumeRequest.newBuilder().setName(VOLUME))
                .build());
        var mistyped = cluster.calls.preview(PreviewStorageRequest.newBuilder()
                .setRestore(byName().setName("typo"))
                .build());

        assertThat(cluster.state().version()).isEqualTo(version);
        assertThat(mistyped.getWarningsList()).singleElement().asString().contains("no record of volume typo");
        assertThat(forget.getWarningsList().getLast())
                .startsWith("tasks no longer wait for the data of volume " + VOLUME);
        assertThat(restore.getWarningsList().getFirst()).contains("loses what was written after that");
        assertThat(restore.getWarningsList()).isEqualTo(restore(byName()));
    }

    @Test
    void aReturnToAnEarlierBackupBecomesTheNewestBackup() {
        var home = deploy(backedUp());
        backUp();
        var good = Timestamps.of(simulation.now());
        pass(10);
        int mistake = home.disk.copies.get(Place.of(VOLUME)).writes().length() - 1;
        backUp();

        restore(byName().setAt(good));

        assertThat(disks.backups).hasSize(3);
        assertThat(disks.backups.lastEntry().getValue().writes().get(mistake)).isFalse();
    }

    @Test
    void aLostVolumeThatIsToStartEmptyDoesNotGetWhatAFormerHomeHas() {
        var first = deploy(mounting(backedUp(), LOGS, Map.of()));
        backUp();
        first.disconnect();
        restore(RestoreVolumeRequest.newBuilder().setMissing(true));
        first.connect();
        backUp();
        home().disconnect();

        assertThatThrownBy(() -> restore(byName().setNode(first.node)))
                .hasMessageContaining(first.node + " has its own volume shop_logs")
                .hasMessageContaining("muster service scale db=0");
        assertThat(restore(byName())).anyMatch(text -> text.endsWith("it starts empty"));
        assertThat(cluster.task("db").getNodeId()).isEqualTo(home().node).isNotEqualTo(first.node);
    }

    @Test
    void aRestoreOfAllMissingVolumesNamesThoseOfRemovedServices() {
        var first = deploy(backedUp());
        backUp();
        removeService();
        first.disconnect();

        assertThat(restore(RestoreVolumeRequest.newBuilder().setMissing(true)))
                .anyMatch(text -> text.startsWith(
                        "volume " + VOLUME + " comes back on " + home().node + ", although no service uses it"));
    }

    @Test
    void aVolumeThatIsGivenUpDoesNotBindItsTaskAgain() {
        var first = deploy(mounting(backedUp(), LOGS, Map.of()));
        backUp();
        backUp(LOGS);
        first.disconnect();
        restore(byName());
        simulation.availability(home().node, Availability.AVAILABILITY_PAUSE);

        cluster.calls.forget(ForgetVolumeRequest.newBuilder().setName(LOGS).build());
        pass(10);

        assertThat(cluster.state().volumeIndex().owned(LOGS, "db.")).isEmpty();
    }

    @Test
    void theLateReportOfALostHomeIsNoFurtherRestart() {
        var first = deploy(backedUp());
        backUp();
        for (int boots = 0; boots < 4; boots++) {
            first.boot(first.disk);
            pass(45);
        }
        first.disconnect();
        disks.announce(cluster.calls.restore(byName().build()), new BitSet());
        pass(20);

        first.boot(first.disk);
        pass(1);

        assertThat(problems(HealthProblem.Topic.SERVICE)).isEmpty();
    }

    @Test
    void aRestoreNamesTheOtherVolumeOfTheTask() {
        deploy(mounting(backedUp(), LOGS, YEARLY));
        backUp();
        backUp(LOGS);

        assertThat(restore(byName())).anyMatch(text -> text.endsWith("too: muster volume restore shop_logs"));
    }

    @Test
    void theBackupThatAUserHasGoneBackFromIsPassedOverAlthoughNoLaterOneSucceeds() {
        var first = deploy(backedUp());
        backUp();
        var good = Timestamps.of(simulation.now());
        pass(10);
        int mistake = first.disk.copies.get(Place.of(VOLUME)).writes().length() - 1;
        backUp();
        simulation.always(
                () -> disks.targetAway = first.isUp() && disks.record().getGeneration() > 1);
        restore(byName().setAt(good));
        first.disconnect();

        restore(RestoreVolumeRequest.newBuilder().setMissing(true));

        assertThat(home()).isNotSameAs(first);
        assertThat(home().disk.copies.get(Place.of(VOLUME)).writes().get(mistake))
                .isFalse();
    }

    @Test
    void aRestoreOntoAHomeWithoutItsDiskSaysThatTheDiskWouldHideIt() {
        var home = deploy(backedUp());
        backUp();
        faults.toggleMount(home);

        assertThat(restore(byName())).anyMatch(text -> text.contains("is mounted later, it hides"));
        home.repair();
        assertThat(advice().ways().getFirst().text()).contains("or unmount one that hides it");
    }

    @Test
    void deletedVolumesComeBackTogetherAlthoughOnlyOneNewVolumeHasACopy() {
        var standby = Map.of("muster.standby", "10s");
        var home = deploy(mounting(database("10s"), LOGS, standby));
        removeService();
        for (var name : List.of(VOLUME, LOGS)) {
            home.disk.remove(name);
            disks.promised(name).clear();
        }
        deploy(mounting(mounting(Specs.replicated("db", 1), VOLUME, Map.of()), LOGS, standby));

        var response = cluster.calls.promote(
                PromoteVolumeRequest.newBuilder().setName(VOLUME).setForce(true).build());

        assertThat(StorageOperations.names(response.getOperations(0))).containsExactlyInAnyOrder(VOLUME, LOGS);
    }

    @Test
    void theBackupOfADeletedVolumeDoesNotProtectANewOne() {
        var home = deploy(database("10s"));
        backUp();

        makeAnew(home);

        assertThat(StorageOperations.lastBackup(disks.record())).isEmpty();
        assertThat(BackupStatus.of(cluster.state(), simulation.now()).getVolumesList())
                .singleElement()
                .satisfies(row -> {
                    assertThat(row.hasOutsideAt()).isFalse();
                    assertThat(row.getNotesList()).anyMatch(text -> text.startsWith("only its earlier data"));
                });
    }
}
