package dev.muster.manager.consensus.raft;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.pki.RevokedNodes;
import java.time.Instant;

/**
 * Bars former managers from Raft, according to this member's state. That state may be old: a node that is unknown in
 * it, or known only as a worker, may have become a manager while this member was away, and may now lead the group. So a
 * node is barred only if it was removed, or was demoted after its certificate was issued. Any thread.
 */
record FormerManagers(ClusterStates states) implements RevokedNodes {
    @Override
    public boolean test(String nodeId, Instant certified) {
        var state = states.current();
        return state.node(nodeId).map(node -> demoted(node, certified)).orElseGet(() -> removed(state, nodeId));
    }

    /**
     * Certificates are backdated by up to an hour. So a node that is promoted again within that time still counts as
     * demoted on a manager that knows only of the demotion.
     */
    private static boolean demoted(Node node, Instant certified) {
        return node.getRole() != NodeRole.ROLE_MANAGER
                && node.hasDemotedAt()
                && !certified.isAfter(Timestamps.instant(node.getDemotedAt()));
    }

    private static boolean removed(ClusterState state, String nodeId) {
        return state.cluster().stream()
                .flatMap(cluster -> cluster.getRemovedNodesList().stream())
                .anyMatch(removed -> removed.getNodeId().equals(nodeId));
    }
}
