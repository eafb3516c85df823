package dev.muster.manager.storage;

import dev.muster.api.DataVersion;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.ReceiveWork;
import dev.muster.api.ReportedVolume;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageResponse;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.VolumeReport;
import dev.muster.api.WorkVolume;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.storage.VolumeOperations;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Three simulated nodes whose work on volumes ends when a test says so. */
public final class StorageCluster {
    public final Simulation simulation;
    public final VolumeOperations calls;

    /** What nodes find that keeps tasks from starting. */
    String cannotStart = "";

    private int made;

    public StorageCluster(long seed) {
        this(new Simulation(seed), seed);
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
        var mount = Specs.addVolume(spec, volume, "/" + volume);
        labels.forEach((key, value) -> mount.getVolumeBuilder().putLabels(key, value));
        return spec;
    }

    public void deploy(ServiceSpec.Builder spec) {
        simulation.create(spec);
        run(Duration.ofSeconds(5));
    }

    /** Afterwards nodes report the volumes that their tasks have filled. */
    public void run(Duration duration) {
        state().nodes().values().stream()
                .filter(node -> !node.hasVolumeList() && node.getStatus().getState() == NodeState.NODE_READY)
                .forEach(node -> send(node.getId(), VolumeReport.newBuilder()));
        simulation.run(duration);
        for (var task : state().tasks().values()) {
            if (task.getStatus().getState() == TaskState.TASK_RUNNING && TaskStates.active(task)) {
                VolumeRecords.names(state().revision(task), task.getSlot())
                        .forEach(name -> report(task.getNodeId(), name, true));
            }
        }
        simulation.settle();
    }

    /** The node has filled a volume, or a user has removed it there. */
    public void report(String nodeId, String volume, boolean there) {
        var found = found(nodeId, volume);
        if (there && !found.hasVersion()) {
            store(
                    nodeId,
                    filled(
                            found,
                            DataVersion.newBuilder()
                                    .setId(volume + "@" + nodeId + "-" + ++made)
                                    .build()));
        } else if (!there && found.hasVersion()) {
            var report = VolumeReport.newBuilder();
            report.addDeletedBuilder().setName(volume).setVersion(found.getVersion());
            send(nodeId, report.addVolumes(found.clearVersion().clearContent()));
        }
    }

    private ReportedVolume.Builder found(String nodeId, String volume) {
        return state().volumeIndex().reported(volume, nodeId).toBuilder().setName(volume);
    }

    private static ReportedVolume.Builder filled(ReportedVolume.Builder volume, DataVersion version) {
        return volume.setContent(ReportedVolume.Content.FILLED).setVersion(version);
    }

    private void store(String nodeId, ReportedVolume.Builder volume) {
        send(nodeId, VolumeReport.newBuilder().addVolumes(volume));
    }

    private void send(String nodeId, VolumeReport.Builder report) {
        new VolumeReports(state(), nodeId, simulation.now())
                .changes(report.build())
                .forEach(simulation::commit);
        if (!state().node(nodeId).orElseThrow().hasVolumeList()) {
            simulation.node(nodeId, node -> node.setVolumeList(VolumeReports.status(report.build(), false)));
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
        if (error.isEmpty()) {
            work.getVolumesList().forEach(volume -> carryOut(nodeId, work, volume, report));
        }
        StorageAssignments.reported(state(), nodeId, report.build()).ifPresent(simulation::replace);
    }

    private void carryOut(String nodeId, StorageWork work, WorkVolume order, StorageReport.Builder report) {
        var name = order.getName();
        var volume = found(nodeId, name);
        var mode = work.getReceive().getMode();
        if (work.hasBackup() || work.hasAdopt()) {
            report.putVersions(name, advance(nodeId, order));
        } else if (work.hasReceive() && mode == ReceiveWork.Mode.STANDBY) {
            var version = advance(work.getReceive().getPeerId(), order);
            store(nodeId, volume.putStandby(order.getDirectory(), version));
            report.putVersions(name, version);
        } else if (work.hasInstall() || (work.hasReceive() && mode == ReceiveWork.Mode.LAST)) {
            var id = order.getExpected().getId();
            var version = DataVersion.newBuilder()
                    .setId(id.isEmpty() ? work.getId() : id)
                    .setGeneration(order.getGeneration())
                    .build();
            if (work.getInstall().getStandby()) {
                volume.removeStandby(order.getDirectory());
            }
            store(nodeId, filled(volume, version));
            report.putVersions(name, version);
        } else if (work.getRetire().getStandby()) {
            var copy = volume.getStandbyMap().get(order.getDirectory());
            if (work.getRetire().getSetAside() && copy != null) {
                volume.putAside(order.getAside(), copy);
            }
            store(nodeId, volume.clearStandby());
        } else if (work.hasRetire() && work.getRetire().getInstalledBy().isEmpty() && volume.hasVersion()) {
            store(
                    nodeId,
                    volume.putAside(order.getAside(), volume.getVersion())
                            .clearVersion()
                            .clearContent());
        }
    }

    private DataVersion advance(String nodeId, WorkVolume order) {
        var volume = found(nodeId, order.getName());
        if (volume.hasVersion() && order.getGeneration() != 0) {
            var version = volume.getVersionBuilder();
            version.setGeneration(Math.max(version.getGeneration() + 1, order.getGeneration()));
            store(nodeId, volume);
        }
        return volume.getVersion();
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
