package dev.muster.manager.storage;

import dev.muster.api.ChangeSet;
import dev.muster.api.DataVersion;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Service;
import dev.muster.api.TaskState;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.api.VolumeReport;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** What nodes report of their volumes, for tests that simulate no disks. */
public final class FilledVolumes {
    private FilledVolumes() {}

    /** The node has these volumes, each with data of its own, and has removed all others. */
    public static List<ChangeSet> on(ClusterState state, String nodeId, Instant now, String... names) {
        var report = VolumeReport.newBuilder().setWhole(true);
        for (var name : names) {
            report.addVolumesBuilder()
                    .setName(name)
                    .setContent(ReportedVolume.Content.FILLED)
                    .setVersion(DataVersion.newBuilder().setId(name + "-of-" + nodeId));
        }
        state.volumeIndex().reportedBy(nodeId).values().stream()
                .filter(known -> !List.of(names).contains(known.getName()))
                .forEach(gone ->
                        report.addDeletedBuilder().setName(gone.getName()).setVersion(gone.getVersion()));
        var changes = new ArrayList<>(new VolumeReports(state, nodeId, now).changes(report.build()));
        var node =
                state.node(nodeId).orElseThrow().toBuilder().setVolumeList(VolumeReports.status(report.build(), false));
        changes.add(new ChangeSetBuilder(now, "test").update(node.build()).build());
        return changes;
    }

    /** The same, after the service's only task has run on that node with its present revision. */
    public static List<ChangeSet> writtenBy(
            Service service, ClusterState state, String nodeId, Instant now, String... names) {
        var task = NewTasks.of(service, new SplittableRandom(service.getRevision()), now)
                .setSlot(1)
                .setNodeId(nodeId);
        task.getStatusBuilder().setState(TaskState.TASK_RUNNING);
        var changes = new ArrayList<>(on(state, nodeId, now, names));
        changes.add(new ChangeSetBuilder(now, "test").create(task.build()).build());
        return changes;
    }

    /** What a node has reported if it has the standby copy that the record names. */
    public static ReportedVolume standbyCopy(VolumeOrBuilder volume) {
        var copy = volume.getStandby();
        return ReportedVolume.newBuilder()
                .setId(VolumeRecords.ownId(volume.getName(), copy.getNodeId()))
                .setName(volume.getName())
                .setNodeId(copy.getNodeId())
                .putStandby(copy.getDirectory(), copy.getVersion())
                .build();
    }
}
