package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.NodeState;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.StorageOperation;
import dev.muster.api.Timestamps;
import dev.muster.api.UnconfirmedRestore;
import dev.muster.api.VolumeBackup;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The managers return with a state that is older than some disks and backups. */
class RestoredManagersTest extends DiskScenario {
    @Test
    void beforeTheConfirmationABackupCanOnlyBeReadUnderANewNameAndWithoutALock() {
        var home =
                deploy(StorageCluster.mounting(Specs.replicated("db", 1), VOLUME, Map.of("muster.backup", "@yearly")));
        backUp();
        var added = cluster.other(home.node);
        var restore = UnconfirmedRestore.newBuilder().addNodes(home.node);
        simulation.replace(cluster.state().cluster().orElseThrow().toBuilder()
                .setUnconfirmedRestore(restore)
                .build());
        var inPlace = RestoreVolumeRequest.newBuilder().setName(VOLUME).build();
        var copy = inPlace.toBuilder().setNewName("copy");

        assertThatThrownBy(this::backUp).hasMessageContaining("muster swarm confirm");
        assertThatThrownBy(() -> cluster.calls.restore(inPlace)).hasMessageContaining("muster swarm confirm");
        assertThatThrownBy(() -> cluster.calls.restore(copy.setNode(home.node).build()))
                .hasMessageContaining("muster swarm confirm");
        cluster.calls.restore(copy.setNode(added).build());
        simulation.settle();

        assertThat(cluster.work(added))
                .singleElement()
                .matches(work -> work.getFetch().getNoLock());
    }

    @Test
    void restoredManagersAdviseAVolumeThatWasMadeAnew() {
        var home = deploy(database("10s"));
        faults.snapshot();
        makeAnew(home);
        var newer = disks.record().getVersion().getId();
        faults.restoreManagers(() -> pass(1));
        assertThat(advice().ways().getFirst().action()).isEqualTo(VolumeAdvice.Action.ADOPT);
        assertRunsAfterAdvice(1);
        assertThat(disks.record().getVersion().getId()).isEqualTo(newer);
    }

    @Test
    void aVolumeThatWasMadeAnewGivesWayToALaterCopyOfTheRecordedOne() {
        var home = deploy(database("10s"));
        long issued = disks.record().getIssued();
        var data = home.disk.copies.get(Place.of(VOLUME));
        var clone = standby();
        var other = disks.host(cluster.other(home.node, clone.node)).orElseThrow();
        home.disconnect();
        other.disk.copies.put(Place.of(VOLUME), new SimulatedDisk.Copy("anew", issued + 1, new BitSet(), ""));
        clone.disk.copies.put(Place.of(VOLUME), data.at(issued + 2));
        other.report();
        clone.report();
        pass(1);

        assertThat(advice().ways().getFirst().command()).isEqualTo("muster volume adopt shop_data " + clone.node);
    }

    @Test
    void aNewerCopyOfAVolumeThatWasMadeAnewIsNotPassedOver() {
        var home = deploy(database("10s"));
        faults.snapshot();
        makeAnew(home);
        home.snapshot = home.disk.snapshot();
        pass(30);
        faults.oldDisk(home);
        faults.restoreManagers(() -> pass(1));

        assertRunsAfterAdvice(1);

        assertThat(advice().cause()).startsWith("lacks writes that");
    }

    @Test
    void restoredManagersDoNotUndoAMoveThatHasEndedSince() {
        var home = deploy(database("10s"));
        var target = disks.host(cluster.other(home.node, standby().node)).orElseThrow();
        cluster.move(VOLUME, target.node);
        simulation.settle();
        faults.snapshot();
        pass(60);
        faults.restoreManagers(() -> {});
        pass(30);
        assertThat(target.disk.copies).containsKey(Place.of(VOLUME));
        assertRunsAfterAdvice(1);
    }

    @Test
    void aNewerCopyStaysHoweverLateItsNodeReturnsToRestoredManagers() {
        var home = deploy(database("10s"));
        var standby = standby();
        faults.snapshot();
        pass(40);
        standby.disconnect();
        faults.oldDisk(home);
        faults.restoreManagers(() -> {});
        pass(1300);
        var newer = Map.copyOf(standby.disk.copies);

        standby.connect();
        standby().disconnect();
        pass(400);

        assertThat(standby.disk.copies).isEqualTo(newer);
        assertThat(advice().cause()).startsWith("lacks writes that " + standby.node + " has");
        var adoption = cluster.calls.adopt(AdoptVolumeRequest.newBuilder()
                .setName(VOLUME)
                .setNode(home.node)
                .build());
        assertThat(adoption.getWarnings(0)).endsWith("They are no longer protected");
        pass(40);
        assertThat(standby()).isSameAs(standby);
        assertThat(standby.disk.copies.values()).containsAll(newer.values());
    }

    @ParameterizedTest
    @CsvSource({"60, lacks", "300, may lack"})
    void aNewerCopyStaysHoweverManyLeadersFollow(int leaders, String verb) {
        var home = deploy(database("10s"));
        var standby = standby();
        faults.snapshot();
        pass(40);
        standby.disconnect();
        faults.oldDisk(home);
        faults.restoreManagers(() -> {});
        pass(320);
        changeLeaders(leaders, home);
        var newer = Map.copyOf(standby.disk.copies);

        standby.connect();
        pass(30);

        assertThat(standby.disk.copies).isEqualTo(newer);
        assertThat(advice().cause()).startsWith(verb + " writes that " + standby.node + " has");
    }

    @Test
    void aNewerCopyStaysIfTheHomeAndTheManagersWereRestoredWithTheirMemory() {
        var home = deploy(database("10s"));
        var standby = standby();
        var saved = cluster.state();
        faults.snapshot();
        pass(40);
        var newer = Map.copyOf(standby.disk.copies);
        standby.frozen = true;
        home.disk = home.snapshot.snapshot();
        simulation.restore(saved);
        disks.managersRestored();
        pass(15);
        standby.disconnect();
        pass(1300);

        standby.frozen = false;
        standby.connect();
        pass(30);

        assertThat(standby.disk.copies).isEqualTo(newer);
        assertThat(advice().cause()).startsWith("lacks writes that " + standby.node + " has");
    }

    @Test
    void theRepairOfAnotherFaultDoesNotDecideAboutADivergedBackup() {
        var home = deploy(database("10s"));
        faults.snapshot();
        backUp();
        faults.oldDisk(home);
        faults.oldDisk(standby());
        faults.restoreManagers(() -> {});
        backUp();
        var divergence = disks.record().getDivergence();
        assertThat(divergence.hasBackupAt()).isTrue();
        pass(30);

        home.disconnect();
        disks.hosts.remove(home);
        assertRunsAfterAdvice(1);

        assertThat(disks.record().getDivergence()).isEqualTo(divergence);
    }

    @Test
    void knownCopiesDoNotDivergeHoweverManyLeadersFollow() {
        var home = deploy(database("10s"));
        changeLeaders(1, home);
        backUp();
        var standby = standby();
        standby.disconnect();
        pass(320);
        changeLeaders(300, home);

        standby.disk.copies.remove(Place.standby(VOLUME, 0));
        standby.connect();
        backUp();

        assertThat(VolumeAdvice.of(cluster.state(), disks.record())).isEmpty();
        assertThat(disks.record().getSkippedCount()).isLessThan(300);
    }

    /** A copy follows each. */
    private void changeLeaders(int times, SimulatedHost home) {
        for (int i = 0; i < times; i++) {
            simulation.nodeState(home.node, NodeState.NODE_UNKNOWN);
            home.connect();
            pass(15);
        }
    }

    @Test
    void restoredManagersFindALaterBackupWithTheirNextOne() {
        var home = deploy(database("1h"));
        faults.snapshot();
        backUp();
        var later = disks.record().getBackups(0);
        faults.oldDisk(home);
        faults.restoreManagers(() -> {});

        backUp();
        backUp();

        assertThat(disks.record().getBackupsList())
                .hasSize(3)
                .map(VolumeBackup::getSnapshot)
                .startsWith(later.getSnapshot());
        assertThat(advice().ways().getFirst().command())
                .matches("muster volume restore shop_data --at " + StorageOperations.time(later.getAt())
                        + " --as shop_data-20260101-\\d{6}");
        assertThat(cluster.calls
                        .restore(RestoreVolumeRequest.newBuilder()
                                .setName(VOLUME)
                                .setAt(Timestamps.of(simulation.now()))
                                .build())
                        .getWarningsList())
                .anyMatch(warning -> warning.contains("without the writes that only the backup"));
    }

    @Test
    void theWritesOfATaskOnOutdatedDataAreSavedFirst() {
        var home = deploy(database("10s"));
        faults.snapshot();
        pass(40);
        var standby = standby();
        standby.disconnect();
        disks.host(cluster.other(home.node, standby.node)).orElseThrow().disconnect();
        faults.oldDisk(home);
        faults.restoreManagers(() -> {});
        pass(30);

        standby.connect();

        assertThat(advice().ways().getFirst().text()).startsWith("first save what its running task has written");
    }

    @Test
    void aPruningThatHasWaitedSparesTheBackupThatWasJustFound() {
        var home =
                deploy(StorageCluster.mounting(Specs.replicated("db", 1), VOLUME, Map.of("muster.backup", "@yearly")));
        faults.snapshot();
        backUp();
        faults.oldDisk(home);
        faults.restoreManagers(() -> {});
        var pruning = Operations.of(StorageOperation.Type.PRUNE, List.of(disks.record()), random, simulation.now())
                .setTo(home.node);
        assertThat(pruning.getVolumes(0).getKeepMap()).isNotEmpty();
        backUp();

        simulation.put(pruning.build());
        simulation.settle();

        assertThat(cluster.state()
                        .operations()
                        .get(pruning.getId())
                        .getVolumes(0)
                        .getKeepMap())
                .isEmpty();
    }

    @Test
    void aDivergedCopyThatWasToBeRetiredCanBePromoted() {
        var home = deploy(database("10s"));
        var standby = standby();
        faults.snapshot();
        pass(40);
        standby.disconnect();
        faults.oldDisk(home);
        faults.restoreManagers(() -> {});
        simulation.update("db", _ -> StorageCluster.mounting(Specs.replicated("db", 1), VOLUME, Map.of()));
        backUp();
        pass(330);
        assertThat(disks.record().hasStandby()).isFalse();
        standby.connect();
        pass(10);

        disks.announce(
                cluster.calls.promote(PromoteVolumeRequest.newBuilder()
                        .setName(VOLUME)
                        .setForce(true)
                        .build()),
                new BitSet());
        pass(40);

        assertThat(cluster.task("db").getNodeId()).isEqualTo(standby.node);
    }
}
