package dev.muster.manager.storage;

import static dev.muster.manager.storage.SimulatedDisks.VOLUME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.ServiceSpec;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A database on simulated hosts. {@link SimulatedDisks} checks after each step that no data is lost. */
abstract class DiskScenario {
    final StorageCluster cluster = new StorageCluster(1);
    final Simulation simulation = cluster.simulation;
    final SimulatedDisks disks = new SimulatedDisks(cluster);
    final SplittableRandom random = new SplittableRandom(1);
    final HostFaults faults = new HostFaults(cluster, disks, random);

    void pass(int seconds) {
        disks.pass(seconds, random);
    }

    static ServiceSpec.Builder database(String standby) {
        return StorageCluster.mounting(Specs.replicated("db", 1), VOLUME, Map.of("muster.standby", standby));
    }

    /** Returns the home. */
    SimulatedHost deploy(ServiceSpec.Builder spec) {
        pass(1);
        simulation.create(spec);
        pass(30);
        return disks.host(cluster.task("db").getNodeId()).orElseThrow();
    }

    SimulatedHost standby() {
        return disks.host(disks.record().getStandby().getNodeId()).orElseThrow();
    }

    void removeService() {
        simulation.remove("db");
        pass(5);
    }

    void backUp() {
        backUp(VOLUME);
    }

    void backUp(String volume) {
        cluster.calls.backup(BackupVolumeRequest.newBuilder().setName(volume).build());
        pass(15);
    }

    List<String> problems(HealthProblem.Topic topic) {
        return Health.NONE.next(cluster.state(), UsageView.NOTHING, simulation.now()).problems().stream()
                .filter(problem -> problem.getTopic() == topic)
                .map(HealthProblem::getText)
                .toList();
    }

    void assertRunsAfterAdvice(int steps) {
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

    void makeAnew(SimulatedHost home) {
        removeService();
        home.disk.remove(VOLUME);
        disks.promised(VOLUME).clear();
        deploy(database("10s"));
    }

    VolumeAdvice advice() {
        return VolumeAdvice.of(cluster.state(), disks.record()).orElseThrow();
    }
}
