package dev.muster.manager.storage;

import dev.muster.api.FeatureLevel;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageResponse;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.storage.VolumeOperations;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Three simulated nodes whose work on volumes ends when a test says so. */
public final class StorageCluster {
    public final Simulation simulation;
    public final VolumeOperations calls;

    /** What nodes find that keeps tasks from starting. */
    String cannotStart = "";

    /** Its nodes report only the names of their volumes. */
    public StorageCluster(long seed) {
        this(new Simulation(seed), seed);
        state().nodes()
                .keySet()
                .forEach(id -> simulation.node(
                        id,
                        node -> node.setDescription(
                                node.getDescription().toBuilder().setFeatureLevel(FeatureLevel.V0_2_0))));
    }

    /** For a simulation that has its nodes. */
    public StorageCluster(Simulation simulation) {
        this(simulation, 1);
    }

    StorageCluster(Simulation simulation, long seed) {
        this.simulation = simulation;
        if (simulation.state().nodes().isEmpty()) {
            simulation.nodes(3);
        }
        calls = new VolumeOperations(
                simulation.transactions(), simulation::now, new SplittableRandom(~seed), Duration.ZERO);
        var cluster = state().cluster().orElseThrow().toBuilder();
        cluster.getBackupTargetBuilder()
                .setSetAt(Timestamps.of(simulation.now()))
                .getVolumesBuilder()
                .setPassword("hidden");
        simulation.replace(cluster.build());
    }

    public ClusterState state() {
        return simulation.state();
    }

    public static ServiceSpec.Builder mounting(ServiceSpec.Builder spec, String volume, Map<String, String> labels) {
        Specs.addVolume(spec, volume, "/" + volume).getVolumeBuilder().putAllLabels(labels);
        return spec;
    }

    public void deploy(ServiceSpec.Builder spec) {
        simulation.create(spec);
        run(Duration.ofSeconds(5));
    }

    /** Afterwards nodes report the volumes that their tasks have filled. */
    public void run(Duration duration) {
        simulation.run(duration);
        for (var task : state().tasks().values()) {
            if (task.getStatus().getState() == TaskState.TASK_RUNNING && TaskStates.active(task)) {
                VolumeRecords.names(state().revision(task), task.getSlot())
                        .forEach(name -> report(task.getNodeId(), name, true));
            }
        }
        simulation.settle();
    }

    public void report(String nodeId, String volume, boolean there) {
        var names = new TreeSet<>(
                state().node(nodeId).orElseThrow().getDescription().getVolumesList());
        if (there ? names.add(volume) : names.remove(volume)) {
            simulation.node(
                    nodeId,
                    node -> node.setDescription(
                            node.getDescription().toBuilder().clearVolumes().addAllVolumes(names)));
        }
    }

    public Volume volume(String id) {
        return state().volumes().get(id);
    }

    public Task task(String service) {
        return simulation.tasks(service).stream()
                .filter(TaskStates::active)
                .toList()
                .getLast();
    }

    public String other(String... nodeIds) {
        return state().nodes().keySet().stream()
                .filter(id -> !List.of(nodeIds).contains(id))
                .findFirst()
                .orElseThrow();
    }

    /** The work that a node can finish, after it has checked that tasks can start. */
    public List<StorageWork> work(String nodeId) {
        StorageAssignments.of(state(), nodeId).stream()
                .filter(StorageWork::hasPrepare)
                .forEach(work -> {
                    finish(nodeId, work, cannotStart);
                    simulation.settle();
                });
        return StorageAssignments.of(state(), nodeId).stream()
                .filter(work -> !work.hasSend())
                .toList();
    }

    public void finish(String nodeId, StorageWork work, String error) {
        var report = StorageReport.newBuilder().setWorkId(work.getId()).setError(error);
        work.getVolumesList()
                .forEach(volume -> report.putBackups(
                        volume.getSeries(),
                        VolumeBackup.newBuilder()
                                .setSnapshot(work.getId())
                                .setAt(Timestamps.of(simulation.now()))
                                .build()));
        if (work.hasRetire()
                && !work.getRetire().getStandby()
                && work.getRetire().getInstalledBy().isEmpty()) {
            work.getVolumesList().forEach(volume -> report(nodeId, volume.getName(), false));
        }
        StorageAssignments.reported(state(), nodeId, report.build()).ifPresent(simulation::replace);
    }

    /** Lets the work of all nodes that are up succeed, for twelve seconds. */
    public void succeed() {
        for (int second = 0; second < 12; second++) {
            simulation.settle();
            state().nodes().values().stream()
                    .filter(node -> node.getStatus().getState() == NodeState.NODE_READY)
                    .map(Node::getId)
                    .forEach(id -> work(id).forEach(work -> finish(id, work, "")));
            run(Duration.ofSeconds(1));
        }
    }

    public StorageResponse move(String volume, String node) {
        return calls.move(
                MoveVolumeRequest.newBuilder().setName(volume).setNode(node).build());
    }
}
