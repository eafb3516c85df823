package dev.muster.manager.storage;

import dev.muster.api.ChangeSet;
import dev.muster.api.DataVersion;
import dev.muster.api.ReportedVolume;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.api.VolumeReport;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeReports;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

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
