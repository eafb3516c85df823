package dev.muster.manager.control.node;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Reachability;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/** Refuses role changes that would cost the managers their quorum. Pure. */
final class ManagerQuorum {
    private ManagerQuorum() {}

    /**
     * Throws an error for the user if the node must not be demoted now.
     *
     * @return the other managers that make the change safe: it must not happen if one of them has changed meanwhile
     */
    static List<Node> requireDemotion(ClusterState state, Node node) {
        var left = state.nodes().values().stream()
                .filter(one -> one.getSpec().getRole() == NodeRole.ROLE_MANAGER
                        && !one.getId().equals(node.getId()))
                .toList();
        if (left.isEmpty()) {
            throw ControlFailure.precondition("attempting to demote the last manager of the swarm");
        }
        // A node that has never been in the Raft group counts neither as a voter nor as a leaving member.
        var voters = left.stream().filter(ManagerQuorum::votes).toList();
        long reachable = voters.stream()
                .filter(one -> one.getManagerStatus().getReachability() == Reachability.REACHABILITY_REACHABLE)
                .count();
        if (votes(node) && reachable < voters.size() / 2 + 1) {
            throw ControlFailure.precondition(
                    "can't remove member from the raft: this would result in a loss of quorum");
        }
        return left;
    }

    private static boolean votes(Node node) {
        return node.hasManagerStatus()
                && node.getManagerStatus().getReachability() != Reachability.REACHABILITY_UNKNOWN;
    }
}
