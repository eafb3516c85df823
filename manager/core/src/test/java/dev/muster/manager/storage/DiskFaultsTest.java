package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.MEMBERS;
import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Availability;
import dev.muster.api.HealthProblem;
import dev.muster.api.ListStorageRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.Reason;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single faults of hosts and disks. */
class DiskFaultsTest extends DiskScenario {

    private void lose(SimulatedHost host) {
        host.disconnect();
        disks.hosts.remove(host);
    }

    @Test
    void theFirstCopyHasAGeneration() {
        pass(1);
        disks.hosts.forEach(host -> host.silentUntil = simulation.now().plusSeconds(5));
        deploy(database("1h"));
        assertThat(disks.record().getStandby().getVersion().getGeneration()).isPositive();
    }

    @Test
    void aPreStartStepThatWaitsForItsDataDoesNotBlockThePromotion() {
        simulation.agents().image("migrate", new Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
        var home = deploy(database("10s"));
        removeService();
        home.boot(new SimulatedDisk());
        var spec = database("10s");
        Specs.addPreStart(spec).setImage("migrate").addCommand("check");
        simulation.create(spec);
        pass(5);
        var step = simulation.tasks("db").stream()
                .filter(Hooks::isPreStart)
                .findFirst()
                .orElseThrow();
        reportWrongData(step);
        simulation.run(Hooks.DEFAULT_TIMEOUT.multipliedBy(2));

        assertThat(cluster.state().task(step.getId()).filter(TaskStates::stopRequested))
                .isEmpty();
        assertRunsAfterAdvice(1);
    }

    private void reportWrongData(Task task) {
        var waiting = task.toBuilder();
        waiting.getStatusBuilder()
                .setErr("volume shop_data is missing")
                .getReasonBuilder()
                .setCode(Reason.Code.WRONG_DATA)
                .addSubjects(VOLUME);
        simulation.replace(waiting.build());
    }

    @Test
    void aServiceWaitsForItsDataWhateverEndedItsLastTask() {
        faults.toggleMount(deploy(database("10s")));
        pass(30);
        reportWrongData(cluster.task("db"));
        pass(60);

        assertThat(causes()).containsExactly(Reason.Code.WRONG_DATA);
    }

    private List<Reason.Code> causes() {
        return Health.NONE.next(cluster.state(), UsageView.NOTHING, simulation.now()).problems().stream()
                .filter(problem -> problem.getName().equals("db"))
                .map(problem -> problem.getReason().getCode())
                .toList();
    }

    @Test
    void duringAPromotionTheHoldIsTheCauseAndNothingElseIsAdvised() {
        var home = deploy(database("10s"));
        faults.snapshot();
        pass(30);
        faults.oldDisk(home);
        pass(10);
        standby().frozen = true;
        cluster.calls.promote(PromoteVolumeRequest.newBuilder().setName(VOLUME).build());
        pass(60);

        assertThat(causes()).containsExactly(Reason.Code.VOLUME_HELD);
        assertThat(cluster.calls.list(ListStorageRequest.getDefaultInstance()).getAdviceOrThrow(VOLUME))
                .startsWith("volume shop_data has outdated data")
                .doesNotContain("muster");
    }

    @Test
    void noNewDataGoesWhereTheRightDiskWouldHideIt() {
        var home = deploy(database("10s"));
        var other = StorageCluster.mounting(Specs.replicated("other", 1), SimulatedDisks.LOGS, Map.of());
        simulation.create(Specs.constrained(other.clone(), "node.id!=" + home.node));
        pass(10);
        simulation.update("other", _ -> other);
        faults.toggleMount(home);
        pass(10);

        simulation.create(Specs.constrained(
                StorageCluster.mounting(Specs.replicated("new", 1), MEMBERS, Map.of()), "node.id==" + home.node));
        pass(10);

        assertThat(cluster.task("new").getStatus().getErr()).contains("missing volumes on 1 node");
        assertThatThrownBy(() -> cluster.move(SimulatedDisks.LOGS, home.node))
                .hasMessageContaining("may lack its disk, since volume shop_data is missing there");
        faults.toggleMount(home);
        pass(10);
        assertThat(TaskStates.runs(cluster.task("new"))).isTrue();
    }

    @Test
    void theOldCopyOfALostVolumeStaysBeyondItsDay() {
        var first = deploy(StorageCluster.mounting(Specs.replicated("db", 1), VOLUME, Map.of()));
        var second = disks.host(cluster.other(first.node)).orElseThrow();
        cluster.move(VOLUME, second.node);
        pass(60);
        assertThat(CopyList.areNeeded(cluster.state(), VOLUME, first.node)).isFalse();

        lose(second);
        simulation.run(Duration.ofDays(3));

        assertThat(CopyList.areNeeded(cluster.state(), VOLUME, first.node)).isTrue();
        assertThat(CopyList.old(disks.record())).hasSize(1);
        assertRunsAfterAdvice(1);
    }

    @Test
    void theBackupOfReplacedDataIsNotTheNewestCopy() {
        var home = deploy(database("1h"));
        backUp();
        var real = disks.record().getBackups(0);
        var replaced = real.toBuilder().setSnapshot("empty").setAt(Timestamps.of(simulation.now()));
        replaced.getVersionBuilder().setId("other").setGeneration(Long.MAX_VALUE);
        simulation.replace(disks.record().toBuilder().addBackups(replaced).build());
        lose(home);

        assertThat(NewestCopy.of(cluster.state(), disks.record()).backup()).contains(real);
        var restore = cluster.calls.restore(
                RestoreVolumeRequest.newBuilder().setName(VOLUME).build());
        assertThat(restore.getOperations(0).getVolumes(0).getReplacedList()).containsExactly("other");
        assertThat(restore.getWarnings(1)).contains(StorageOperations.time(real.getAt()));
    }

    @Test
    void aDrainedStandbyNodeIsMadeAvailableBeforeThePromotion() {
        var home = deploy(database("10s"));
        simulation.availability(standby().node, Availability.AVAILABILITY_DRAIN);
        lose(home);

        assertThat(advice().ways())
                .map(VolumeAdvice.Way::line)
                .element(1)
                .asString()
                .endsWith("muster node update --availability active " + standby().node);
    }

    @Test
    void aListThatIsCutIsAProblem() {
        var home = deploy(database("10s"));
        home.cut = true;
        pass(5);

        assertThat(problems(HealthProblem.Topic.NODE)).containsExactly("cannot report all its volumes");
    }

    @Test
    void aStandbyCopyCountsAfterItsHostHasJoinedAgain() {
        var home = deploy(database("10s"));
        lose(home);
        faults.rejoin(standby());
        assertRunsAfterAdvice(1);
    }

    @Test
    void anOutdatedVolumeBesideTheCopyDoesNotBlockThePromotion() {
        var home = deploy(database("10s"));
        standby().disk.copies.putAll(home.disk.copies);
        pass(30);
        lose(home);
        assertRunsAfterAdvice(1);
    }

    @Test
    void aMissingSecondVolumeDoesNotBlockThePromotionOfAnOutdatedOne() {
        var home =
                deploy(StorageCluster.mounting(database("10s"), SimulatedDisks.LOGS, Map.of("muster.standby", "10s")));
        faults.snapshot();
        pass(30);
        home.snapshot.copies.remove(Place.of(SimulatedDisks.LOGS));
        faults.oldDisk(home);
        assertRunsAfterAdvice(2);
    }

    @Test
    void aCloneIsAdvisedIfAllCopiesAreOlder() {
        var home = deploy(database("1h"));
        backUp();
        faults.copy(home, false);
        pass(30);
        lose(home);
        assertRunsAfterAdvice(1);
        assertThat(disks.record().getHome()).isEqualTo("node4");
    }

    @Test
    void thereIsAWayOutIfTheStandbyNodeIsLostToo() {
        lose(deploy(database("10s")));
        lose(standby());
        assertRunsAfterAdvice(2);
    }

    @Test
    void thereIsAWayOutIfANodeIsLostWhileItInstallsACopy() {
        var home = deploy(database("10s"));
        backUp();
        lose(home);
        cluster.calls.promote(
                PromoteVolumeRequest.newBuilder().setName(VOLUME).setForce(true).build());
        simulation.settle();
        cluster.work(standby().node);
        lose(standby());
        assertRunsAfterAdvice(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHomeThatIsBackBeforeTheNodeOfAnInterruptedPromotionKeepsItsData(boolean installed) {
        var home = deploy(database("10s"));
        var standby = standby();
        home.disconnect();
        standby.silentUntil = Instant.MAX;
        cluster.calls.promote(PromoteVolumeRequest.newBuilder().setName(VOLUME).build());
        simulation.settle();
        if (StorageAssignments.of(cluster.state(), standby.node).getFirst().hasPrepare()) {
            cluster.work(standby.node);
        }
        pass(installed ? 10 : 0);
        assertThat(StorageAssignments.of(cluster.state(), standby.node)).anyMatch(StorageWork::hasInstall);
        standby.disconnect();

        home.boot(home.disk);
        assertRunsAfterAdvice(0);

        standby.silentUntil = Instant.MIN;
        standby.boot(standby.disk);
        pass(60);
        assertThat(cluster.task("db").getNodeId()).isEqualTo(home.node);
        assertThat(standby.disk.copies).doesNotContainKey(Place.of(VOLUME));
        assertThat(NewestCopy.of(cluster.state(), disks.record()).isUsableStandby())
                .isTrue();
    }

    @Test
    void aCutListShowsThatACopiedVolumeIsMissing() {
        var home = deploy(database("10s"));
        home.cut = true;
        faults.toggleMount(home);
        assertRunsAfterAdvice(1);
    }

    @Test
    void aDeletedVolumeStartsEmptyAlthoughACloneHasIt() {
        var home = deploy(database("10s"));
        var deleted = disks.record().getVersion().getId();
        faults.copy(home, false);
        makeAnew(home);
        assertThat(disks.record().getVersion().getId()).isNotIn("", deleted);
    }

    @Test
    void aFloodOfOldCopiesDoesNotHideAMissingVolume() {
        var home = deploy(database("1h"));
        var disk = new SimulatedDisk();
        for (int i = 0; i < 4000; i++) {
            disk.copies.put(new Place(VOLUME, Place.ASIDE + "1767225600-" + i), home.disk.copies.get(Place.of(VOLUME)));
        }

        home.boot(disk);

        assertThat(advice().cause()).isEqualTo("is missing on " + home.node);
    }

    private SimulatedHost deployMembers() {
        var spec = StorageCluster.mounting(Specs.replicated("db", 3), MEMBERS, Map.of());
        spec.getTaskBuilder().getContainerBuilder().setHostname("db-{{.Task.Slot}}");
        return deploy(spec);
    }

    @Test
    void aNumberedReplicaWaitsForItsLastTaskOnANodeThatReturns() {
        simulation.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(20));
        var host = deployMembers();
        host.disconnect();
        pass(4);
        host.connect();
        pass(40);
        assertThat(simulation.tasks("db")).filteredOn(TaskStates::runs).hasSize(3);
    }

    @Test
    void aNumberedReplicaDoesNotStartOnANodeThatHasYetToReport() {
        var host = deployMembers();
        host.disconnect();
        simulation.put(Specs.node("node4").clearVolumeList().build());
        var clone = new SimulatedHost(
                cluster,
                disks,
                "node4",
                disks.host(cluster.other(host.node)).orElseThrow().disk.snapshot());
        clone.silentUntil = Instant.MAX;
        disks.hosts.add(clone);
        pass(30);
        assertThat(cluster.state().tasksByNode("node4")).isEmpty();
    }
}
