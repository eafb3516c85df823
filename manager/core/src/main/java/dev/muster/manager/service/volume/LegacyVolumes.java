package dev.muster.manager.service.volume;

import dev.muster.api.FeatureLevel;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.StandbyCopy;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.List;
import java.util.Optional;

/** All rules for nodes that report only the names of their volumes, and for records that have no id yet. Pure. */
public final class LegacyVolumes {
    private LegacyVolumes() {}

    /** Whether the node has reported ids and generations. */
    public static boolean reportsVersions(ClusterState state, String nodeId) {
        return state.node(nodeId).filter(Node::hasVolumeList).isPresent();
    }

    /** Whether the node is about to report them, if it has not yet. */
    public static boolean willReportVersions(ClusterState state, Node node) {
        return Math.min(state.featureLevel(), node.getDescription().getFeatureLevel()) >= FeatureLevel.V0_3_0;
    }

    /** Whether a home that has had a generation runs a version without them again. Its disk may be as old as that version. */
    public static boolean isDowngraded(ClusterState state, Volume volume) {
        return volume.getVersion().getGeneration() > 0 && !reportsVersions(state, volume.getHome());
    }

    /** Whether the home must have the volume. Without an id, an earlier list shows that it has had one. */
    static boolean isChecked(ClusterState state, Volume volume) {
        return reportsVersions(state, volume.getHome()) && (volume.hasVersion() || hasBeenListed(volume));
    }

    private static boolean hasBeenListed(Volume volume) {
        return volume.getReportedGeneration() == volume.getGeneration();
    }

    /** A home without tombstones shows a deletion only by no longer listing a name that it has listed. */
    public static void follow(ClusterState state, Volume.Builder volume) {
        var home = volume.getHome();
        var node = state.node(home).orElse(Node.getDefaultInstance());
        if (state.nodesWithVolume(volume.getName()).contains(home)) {
            volume.setReportedGeneration(volume.getGeneration());
        } else if (!willReportVersions(state, node)
                && !volume.hasVersion()
                && hasBeenListed(volume.build())
                && node.getStatus().getState() == NodeState.NODE_READY
                && VolumeRecords.users(state, List.of(volume.getName()), home).isEmpty()) {
            VolumeRecords.deleted(volume);
        }
    }

    /** Whether the node may still list a volume that has moved away. It checks for itself before it takes it back. */
    public static boolean mayListOldCopy(ClusterState state, String name, String nodeId) {
        var volume = state.volumes().getOrDefault(name, Volume.getDefaultInstance());
        return !reportsVersions(state, nodeId)
                && volume.getOldCopy().getNodeId().equals(nodeId);
    }

    /** An older node would count the backups of all ids together. */
    public static boolean mayPrune(ClusterState state, String nodeId, List<Volume> saved) {
        return reportsVersions(state, nodeId) || saved.stream().noneMatch(Volume::hasVersion);
    }

    /** Stands for the record that a node without ids does not get. */
    static Volume unrecorded(ClusterState state, String name, String nodeId) {
        return Volume.newBuilder()
                .setId(name)
                .setName(name)
                .setHome(nodeId)
                .setHomeName(NodeName.of(state, nodeId))
                .build();
    }

    /** Earlier versions did not mark the old copy of deleted data. */
    static StandbyCopy marked(VolumeOrBuilder volume, StandbyCopy old) {
        boolean earlier = !VolumeRecords.hasHome(volume)
                || Timestamps.instant(old.getAt()).isBefore(Timestamps.instant(volume.getHomedAt()));
        return !old.hasVersion() && earlier ? old.toBuilder().setReplaced(true).build() : old;
    }

    /** For a home that was lost before it could report an id: a node of its host name that has the volume. */
    static Optional<String> namesake(ClusterState state, Volume volume) {
        return state.nodesCalled(volume.getHomeName()).keySet().stream()
                .filter(id -> NodeEligibility.unreachable(state.node(volume.getHome()))
                        && !NodeEligibility.unreachable(state.node(id)))
                .filter(state.nodesWithVolume(volume.getName())::contains)
                .findFirst();
    }
}
