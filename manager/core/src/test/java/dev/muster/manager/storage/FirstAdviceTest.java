package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.LOGS;
import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static dev.muster.manager.storage.StorageCluster.mounting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StorageOperation;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.WorkVolume;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two faults meet, and the advice still leads to a database with its newest data. */
class FirstAdviceTest extends DiskScenario {
    private static ServiceSpec.Builder withoutCopies() {
        return mounting(Specs.replicated("db", 1), VOLUME, Map.of());
    }

    private static PromoteVolumeRequest.Builder promotion() {
        return PromoteVolumeRequest.newBuilder().setName(VOLUME);
    }

    private SimulatedHost moveTo(String node) {
        cluster.move(VOLUME, node);
        pass(60);
        return disks.host(node).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCloneIsNotTakenForTheHomeThatIsAway(boolean onlyItsDisk) {
        var home = deploy(withoutCopies());
        var early = home.disk.snapshot();
        pass(10);
        if (onlyItsDisk) {
            faults.toggleMount(home);
        } else {
            home.disconnect();
        }
        disks.host(cluster.other(home.node)).orElseThrow().boot(early);

        assertThat(advice().ways().getFirst().text()).endsWith("unless that is only a clone");
        assertRunsAfterAdvice(1);
        assertThat(cluster.task("db").getNodeId()).isEqualTo(home.node);
    }

    @Test
    void twoClonesOfOneGenerationAreBothNamed() {
        var home = deploy(withoutCopies());
        home.disconnect();
        faults.copy(home, false);
        faults.copy(home, false);
        pass(10);

        assertThat(advice().ways().getFirst().text())
                .matches("first compare its files on (host4 with those on host5|host5 with those on host4), .*");
        assertThat(advice().ways())
                .filteredOn(way -> way.action() == VolumeAdvice.Action.ADOPT)
                .map(VolumeAdvice.Way::nodeId)
                .containsExactlyInAnyOrder("node4", "node5");
    }

    @Test
    void anAdoptionSaysThatTheFormerHomeKeepsWhatItHas() {
        var home = deploy(database("10s"));
        var early = home.disk.snapshot();
        pass(30);
        home.disconnect();
        faults.copy(home, false);
        home.boot(early);
        pass(10);

        var response = cluster.calls.adopt(
                AdoptVolumeRequest.newBuilder().setName(VOLUME).setNode("host4").build());
        pass(60);

        assertThat(response.getWarningsList())
                .containsExactly("volume shop_data now has its home on host4. What its former home has stays there");
        assertThat(home.disk.copies).containsKey(Place.of(VOLUME));
    }

    @Test
    void aRestoreOfAllThatIsMissingDoesNotPassOverASecondVolumeThatHasRejoined() {
        var daily = Map.of("muster.backup", "@daily");
        var home = deploy(mounting(mounting(Specs.replicated("db", 1), VOLUME, daily), LOGS, daily));
        backUp();
        backUp(LOGS);
        home.disconnect();
        var disk = home.disk.snapshot();
        disk.copies.remove(Place.of(VOLUME));
        disks.host(cluster.other(home.node)).orElseThrow().boot(disk);
        pass(10);

        var response = cluster.calls.restore(
                RestoreVolumeRequest.newBuilder().setMissing(true).build());

        assertThat(response.getOperationsList()).isEmpty();
        assertThat(response.getRefusalsList())
                .isNotEmpty()
                .allSatisfy(text -> assertThat(text).contains("muster volume adopt shop_logs"));
    }

    @Test
    void aCopyWithAHigherGenerationThanTheRejoinedDiskIsNamed() {
        var home = deploy(withoutCopies());
        var target = disks.host(cluster.other(home.node)).orElseThrow();
        home.disconnect();
        var data = home.disk.copies.get(Place.of(VOLUME));
        target.disk.copies.put(new Place(VOLUME, Place.ASIDE + "1767225600-0"), data.at(data.generation() + 1));
        target.report();
        faults.copy(home, false);
        pass(10);

        assertThat(advice().ways().getFirst().text()).startsWith("first compare its files on host4 with the old copy");
        assertThat(advice().ways().getLast().command()).isEqualTo("muster volume promote --force shop_data");
    }

    @Test
    void aVolumeThatACutListLacksMayBeThere() {
        var home = deploy(withoutCopies());
        var early = home.disk.snapshot();
        moveTo(cluster.other(home.node));
        moveTo(home.node);
        home.cut = true;

        home.boot(early);

        assertThat(advice().ways().get(1).text()).startsWith("remove unused volumes on " + home.node);
    }

    @Test
    void aSecondVolumeFollowsTheCopyToANodeThatMissesAnotherVolume() {
        var home = deploy(mounting(database("10s"), LOGS, Map.of()));
        var standby = standby();
        simulation.create(Specs.constrained(
                mounting(Specs.replicated("other", 1), "shop_other", Map.of()), "node.id==" + standby.node));
        var early = home.disk.snapshot();
        pass(30);
        home.boot(early);
        standby.disk.copies.remove(Place.of("shop_other"));
        standby.boot(standby.disk);
        pass(5);

        var response = cluster.calls.promote(promotion().build());

        assertThat(response.getOperationsList())
                .map(StorageOperation::getTo)
                .containsExactly(standby.node, standby.node);
    }

    @Test
    void aRestoreKeepsTheLaterWritesOfAStandbyHostThatHasJoinedAgain() {
        var home = deploy(database("10s"));
        backUp();
        pass(30);
        var standby = standby();
        standby.disconnect();
        var later = standby.disk.copies.get(
                Place.standby(VOLUME, disks.record().getStandby().getDirectory()));
        simulation.removeNode(cluster.other(home.node, standby.node));
        var restore = RestoreVolumeRequest.newBuilder().setName(VOLUME).setAt(Timestamps.of(simulation.now()));
        disks.announce(cluster.calls.restore(restore.build()), new BitSet());
        pass(60);

        faults.rejoin(standby);
        pass(60);

        assertThat(standby()).isSameAs(standby);
        assertThat(standby.disk.copies).containsValue(later);
    }

    @Test
    void aSecondVolumeIsNotPromotedAlongWhileItsNewestCopyIsAway() {
        var first = deploy(mounting(database("10s"), LOGS, Map.of()));
        backUp(LOGS);
        var second = moveTo(cluster.other(first.node, standby().node));
        var third = standby();
        second.disk.readOnly = true;
        second.report();
        moveTo(third.node);
        assertThat(standby()).isSameAs(first);
        third.disconnect();

        var response = cluster.calls.promote(promotion().build());

        assertThat(StorageOperations.names(response.getOperations(0))).containsExactly(VOLUME);
    }

    @Test
    void anAdoptionOfAnEarlierStateLeavesTheCopiesBeforeItInUse() {
        var first = deploy(withoutCopies());
        var second = moveTo(cluster.other(first.node));
        faults.copy(second, false);
        pass(30);
        faults.lose(second);
        assertRunsAfterAdvice(1);

        disks.host(disks.record().getHome()).orElseThrow().disconnect();

        assertThat(NewestCopy.of(cluster.state(), disks.record()).standbyNode()).isEqualTo(first.node);
    }

    @Test
    void aFormerHomeThatIsDownComesBeforeWhatTheFirstMoveHasLeft() {
        var first = deploy(withoutCopies());
        var second = moveTo(cluster.other(first.node));
        second.disk.readOnly = true;
        second.report();
        var third = moveTo(cluster.other(first.node, second.node));
        second.disconnect();
        simulation.replace(disks.record().toBuilder().clearOldCopy().build());

        faults.lose(third);

        assertThat(advice().ways())
                .map(VolumeAdvice.Way::text)
                .contains("start " + second.node + ", which has an earlier state of it");
    }

    @Test
    void volumesThatAreApartMeetOnTheDiskThatTakesWrites() {
        var home = deploy(mounting(database("10s"), LOGS, Map.of("muster.backup", "@yearly")));
        var standby = standby();
        home.disconnect();
        disks.announce(cluster.calls.promote(promotion().build()), new BitSet());
        pass(30);

        standby.disk.readOnly = true;
        home.connect();
        pass(10);

        assertThat(cluster.task("db").getStatus().getErr()).endsWith("muster volume move shop_data " + home.node);
    }

    @Test
    void anOutdatedDiskThatIsReadOnlyIsRepairedFirst() {
        var home = deploy(withoutCopies());
        faults.snapshot();
        backUp();
        faults.oldDisk(home);
        home.disk.readOnly = true;
        pass(5);

        assertThat(advice().ways().getFirst().text()).isEqualTo("repair the disk of node1, which is read-only");
        assertRunsAfterAdvice(2);
    }

    @Test
    void theRightDiskIsBetterThanTheNewestCopy() {
        var home = deploy(mounting(database("10s"), LOGS, Map.of()));
        faults.snapshot();
        pass(30);
        var right = home.disk;
        faults.oldDisk(home);
        home.unmounted = right;

        assertRunsAfterAdvice(1);

        assertThat(cluster.task("db").getNodeId()).isEqualTo(home.node);
        faults.oldDisk(home);
        assertThat(cluster.calls.promote(promotion().build()).getWarningsList())
                .contains(
                        "volume shop_logs is on the same disk of node1 and has no newer copy, so it may be outdated too");
    }

    @Test
    void theCopyOfAnEarlierMoveIsBetterThanNothing() {
        var first = deploy(withoutCopies());
        var second = moveTo(cluster.other(first.node));
        var third = moveTo(cluster.other(first.node, second.node));

        second.boot(new SimulatedDisk());
        third.boot(new SimulatedDisk());
        pass(5);

        assertThat(advice().ways())
                .filteredOn(way -> way.action() == VolumeAdvice.Action.FORCE_PROMOTE)
                .map(VolumeAdvice.Way::nodeId)
                .containsExactly(first.node);
    }

    @Test
    void anOldCopyOfWhichRestoredManagersKnowNothingCanBePromoted() {
        var first = deploy(withoutCopies());
        faults.snapshot();
        var second = moveTo(cluster.other(first.node));
        second.boot(new SimulatedDisk());
        faults.restoreManagers(() -> {});

        assertRunsAfterAdvice(1);
        assertThat(first.disk.copies.get(Place.of(VOLUME)).writes().get(0)).isTrue();
    }

    @Test
    void aPromotionLeavesOutTheVolumeThatAnotherNodeHasWhole() {
        var standbys = Map.of("muster.standby", "10s");
        var home = deploy(mounting(database("10s"), LOGS, standbys));
        var other = disks.host(cluster.other(home.node, standby().node)).orElseThrow();
        home.disconnect();
        other.disk.copies.put(Place.of(LOGS), home.disk.copies.get(Place.of(LOGS)));
        other.report();

        var response = cluster.calls.promote(promotion().build());

        assertThat(response.getOperations(0).getVolumesList())
                .map(WorkVolume::getName)
                .containsExactly(VOLUME);
    }

    @Test
    void aPreStartStepWaitsForAHomeThatIsDownAsLongAsItTakes() {
        simulation.agents().image("migrate", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
        var home = deploy(withoutCopies());
        removeService();
        home.disconnect();
        var spec = withoutCopies();
        Specs.addPreStart(spec).setImage("migrate").addCommand("check");
        simulation.create(spec);
        simulation.run(Hooks.DEFAULT_TIMEOUT.multipliedBy(2));

        home.connect();
        pass(30);

        assertThat(simulation.tasks("db")).anyMatch(task -> TaskStates.runs(task) && !Hooks.isPreStart(task));
    }
}
