package dev.muster.manager.state.query;

import dev.muster.api.Cluster;
import dev.muster.api.StorageOperation;
import dev.muster.manager.state.ClusterState;

/**
 * What a restored cluster may do until a user confirms it. It may be a rehearsal beside the real cluster, and its nodes
 * may run tasks that are newer than the backup. Pure.
 */
public final class UnconfirmedRestores {
    public static final String COMMAND = "muster swarm confirm";
    public static final String REFUSAL =
            "this cluster was restored, and starts, stops and sends nothing until you run: " + COMMAND;

    private UnconfirmedRestores() {}

    public static boolean isIn(ClusterState state) {
        return state.cluster().filter(Cluster::hasUnconfirmedRestore).isPresent();
    }

    /** Whether the node is from the backup. It gets no assignments then, and so keeps those that it has. */
    public static boolean leavesAlone(ClusterState state, String nodeId) {
        return state.cluster()
                .filter(cluster ->
                        cluster.getUnconfirmedRestore().getNodesList().contains(nodeId))
                .isPresent();
    }

    /** Before the confirmation, only a restore under a new name goes on, and only on a new node. */
    public static boolean allows(ClusterState state, StorageOperation operation) {
        return !isIn(state)
                || (operation.getType() == StorageOperation.Type.RESTORE
                        && operation.getVolumesList().stream()
                                .noneMatch(one -> one.getSeries().equals(one.getId()))
                        && !leavesAlone(state, operation.getTo()));
    }
}
