package dev.muster.manager.service.volume;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Volume;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/** Whether tasks can use the data of a volume. It follows from the record and from what the nodes have reported. Pure. */
public sealed interface VolumeState {
    /** Nothing is known to be wrong. The home checks again before each start and each copy. */
    record Available() implements VolumeState {}

    /** The home or the standby node is neither down, nor has it said what it has. */
    record Unconfirmed(String nodeId) implements VolumeState {}

    /** The home has the data, on a disk that takes no writes. */
    record ReadOnly() implements VolumeState {}

    /** The home is up, but its runtime or the volume's disk fails. It may recover with all data, so only a user gives it up. */
    record Failing(String cause) implements VolumeState {}

    /** The home is there, and lacks the expected data. */
    record Wrong(DataCheck check, ReportedVolume found) implements VolumeState {}

    /** The home is down or removed. */
    record Lost(boolean removed) implements VolumeState {}

    /** A user has deleted the data, or there has been none yet. */
    record Deleted() implements VolumeState {}

    static VolumeState of(ClusterState state, Volume volume) {
        if (!VolumeRecords.hasHome(volume)) {
            return new Deleted();
        }
        var home = state.node(volume.getHome());
        if (NodeEligibility.unreachable(home)) {
            return new Lost(home.isEmpty());
        }
        var found = reported(state, volume, home.orElseThrow());
        if (found instanceof Wrong(var check, var _) && check != DataCheck.UNREADABLE) {
            return found;
        }
        var cause = FailingNodes.cause(state, volume);
        if (cause.isPresent()) {
            return new Failing(cause.get());
        }
        return found instanceof Available && FailingNodes.isReadOnly(state, volume) ? new ReadOnly() : found;
    }

    private static VolumeState reported(ClusterState state, Volume volume, Node home) {
        if (!home.hasVolumeList()) {
            return new Unconfirmed(home.getId());
        }
        if (!VolumeRecords.mustExist(volume)) {
            return new Available();
        }
        var list = home.getVolumeList();
        var found = list.getError().isEmpty()
                ? state.volumeIndex().reported(volume.getName(), volume.getHome())
                : unreadable(list.getError());
        var check = DataCheck.of(volume.getVersion(), found);
        if (check != DataCheck.OK && !(check == DataCheck.MISSING && list.getCut() && !volume.hasVersion())) {
            return new Wrong(check, found);
        }
        for (var nodeId : List.of(volume.getStandby().getNodeId(), volume.getHome())) {
            if (isUnheard(state, nodeId)) {
                return new Unconfirmed(nodeId);
            }
        }
        return list.getReadOnly() ? new ReadOnly() : new Available();
    }

    private static ReportedVolume unreadable(String error) {
        return ReportedVolume.newBuilder()
                .setContent(ReportedVolume.Content.UNREADABLE)
                .setError(error)
                .build();
    }

    /** Whether the node is about to report its volumes, or to count as down. */
    static boolean isUnheard(ClusterState state, String nodeId) {
        var node = state.node(nodeId).orElse(null);
        if (node == null) {
            return false;
        }
        var status = node.getStatus().getState();
        boolean owesList = !node.hasVolumeList() || node.getVolumeList().getOutdated();
        return status == NodeState.NODE_UNKNOWN
                || (status == NodeState.NODE_READY && owesList && !FailingNodes.cannotReport(state, nodeId));
    }

    /** Whether its tasks cannot work until the home recovers, or a user decides. */
    default boolean isUnusable() {
        return isOutOfReach() || this instanceof Wrong || this instanceof ReadOnly;
    }

    /** Whether a restore or a promotion has to do without the home. */
    default boolean isOutOfReach() {
        return this instanceof Lost || this instanceof Failing;
    }

    /** Whether the home has the newest data, so that the same version on another node is only a clone. */
    default boolean isAtHome() {
        return isReadable() || this instanceof Failing;
    }

    /** Whether a move or a backup would get the right data. */
    default boolean isReadable() {
        return this instanceof Available || this instanceof Unconfirmed || this instanceof ReadOnly;
    }
}
