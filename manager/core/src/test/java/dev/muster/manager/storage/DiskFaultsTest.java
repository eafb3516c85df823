package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.MEMBERS;
import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.simulation.ToyAgents;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Single faults of hosts and disks. {@link SimulatedDisks} checks after each step that no data is lost. */
class DiskFaultsTest {
    private final StorageCluster cluster = new StorageCluster(1);
    private final Simulation simulation = cluster.simulation;
    private final SimulatedDisks disks = new SimulatedDisks(cluster);
    private final SplittableRandom random = new SplittableRandom(1);
    private final HostFaults faults = new HostFaults(cluster, disks, random);

    private void pass(int seconds) {
        disks.pass(seconds, random);
    }

    private static ServiceSpec.Builder database(String standby) {
        return StorageCluster.mounting(Specs.replicated("db", 1), VOLUME, Map.of("muster.standby", standby));
    }

    /** Returns the home. */
    private SimulatedHost deploy(ServiceSpec.Builder spec) {
        pass(1);
        simulation.create(spec);
        pass(30);
        return disks.host(cluster.task("db").getNodeId()).orElseThrow();
    }

    private SimulatedHost standby() {
        return disks.host(disks.record().getStandby().getNodeId()).orElseThrow();
    }

    private void removeService() {
        simulation.remove("db");
        pass(5);
    }

    private void lose(SimulatedHost host) {
        host.disconnect();
        disks.hosts.remove(host);
    }

    private void backUp() {
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName(VOLUME).build());
        pass(15);
    }

    private void assertRunsAfterAdvice(int steps) {
        var journal = new ArrayList<String>();
        pass(60);
        for (int step = 0; step < steps; step++) {
            new AdvisedOperator(cluster, disks, journal).follow("db");
            pass(60);
        }
        assertThat(simulation.tasks("db"))
                .as("%s", journal)
                .anyMatch(task ->
                        TaskStates.runs(task) && disks.host(task.getNodeId()).isPresent());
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
        simulation
                .agents()
                .image("migrate", new ToyAgents.Behaviour.Ends(Duration.ofSeconds(1), TaskState.TASK_COMPLETE));
        var home = deploy(database("10s"));
        removeService();
        home.boot(new SimulatedDisk());
        var spec = database("10s");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .getHooksBuilder()
                .addPreStartBuilder()
                .setImage("migrate")
                .addCommand("check");
        simulation.create(spec);
        assertRunsAfterAdvice(1);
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
        assertRunsAfterAdvice(3);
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

    private void makeAnew(SimulatedHost home) {
        removeService();
        home.disk.remove(VOLUME);
        disks.promised(VOLUME).clear();
        deploy(database("10s"));
    }

    @Test
    void restoredManagersAdviseAVolumeThatWasMadeAnew() {
        var home = deploy(database("10s"));
        faults.snapshot();
        makeAnew(home);
        var newer = disks.record().getVersion().getId();
        faults.restoreManagers(() -> pass(1));
        assertThat(VolumeAdvice.of(cluster.state(), disks.record())
                        .orElseThrow()
                        .ways()
                        .getFirst()
                        .action())
                .isEqualTo(VolumeAdvice.Action.ADOPT);
        assertRunsAfterAdvice(1);
        assertThat(disks.record().getVersion().getId()).isEqualTo(newer);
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
        simulation.put(Specs.node("node4").build());
        var clone = new SimulatedHost(
                cluster,
                "node4",
                disks.host(cluster.other(host.node)).orElseThrow().disk.snapshot());
        clone.silentUntil = Instant.MAX;
        disks.hosts.add(clone);
        pass(30);
        assertThat(cluster.state().tasksByNode("node4")).isEmpty();
    }
}
