package dev.muster.manager.consensus.membership;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the next step that brings the Raft group in line with the node objects. It changes one member at a time, and
 * never leaves the group without a majority. Removals come first, because a node that is being removed may never answer
 * again. Pure.
 */
final class MembershipPlan {
    /** The next step to take. */
    sealed interface Step {
        /** All is as it should be. */
        record Nothing() implements Step {}

        /** Adds a manager that has asked to join. */
        record Add(String memberId, String nodeId, String address, String raftAddress) implements Step {}

        /** Removes a member: it was demoted, its node was removed, or its log was lost. */
        record Remove(String memberId, String nodeId) implements Step {}

        /** The leader itself has to leave: it first hands over to another manager, which continues the plan. */
        record HandOver(String toMemberId) implements Step {}

        /** A demoted manager is out of the group, or has never been in it: it is a worker from now on. */
        record Release(String nodeId) implements Step {}

        /** The next step is not possible now. */
        record Wait(String why) implements Step {}
    }

    private MembershipPlan() {}

    /**
     * The next step.
     *
     * @param leading for how long this manager has led; read it before the members. A member that was not heard from in
     *     that time counts as absent, although Raft starts a new leader as if it had just heard from every member
     */
    static Step next(ClusterState state, Duration leading, List<RaftGroup.Member> members, String self) {
        if (state.cluster().isEmpty()) {
            return new Step.Nothing();
        }
        var leaving = members.stream()
                .filter(member -> !belongs(state, member))
                // This manager is removed last, and unreachable members are removed first.
                .min(Comparator.comparing(
                                (RaftGroup.Member member) -> member.id().equals(self))
                        .thenComparing(RaftGroup.Member::reachable)
                        .thenComparing(RaftGroup.Member::id));
        if (leaving.isPresent()) {
            return remove(leaving.get(), leading, members, self);
        }
        for (var node : state.nodes().values()) {
            if (isDemoted(node)) {
                return new Step.Release(node.getId());
            }
        }
        return state.managers().values().stream()
                .filter(node -> wanted(node).isPresent() && members.stream().noneMatch(member -> isOf(member, node)))
                .findFirst()
                .<Step>map(node -> new Step.Add(
                        node.getManagerStatus().getRaftMemberId(),
                        node.getId(),
                        node.getManagerStatus().getAddress(),
                        node.getManagerStatus().getRaftAddress()))
                .orElse(new Step.Nothing());
    }

    private static Step remove(
            RaftGroup.Member leaving, Duration leading, List<RaftGroup.Member> members, String self) {
        var left = members.stream().filter(member -> !member.equals(leaving)).toList();
        if (left.isEmpty()) {
            return new Step.Wait("the last manager cannot leave the group");
        }
        var heard = left.stream()
                .filter(member -> member.id().equals(self)
                        || (member.reachable() && member.silence().compareTo(leading) < 0))
                .toList();
        if (heard.size() < majority(left.size())) {
            return new Step.Wait("without " + leaving.nodeId() + " only " + heard.size() + " of " + left.size()
                    + " managers would be reachable");
        }
        if (!leaving.id().equals(self)) {
            return new Step.Remove(leaving.id(), leaving.nodeId());
        }
        return heard.stream()
                .min(Comparator.comparing(RaftGroup.Member::silence).thenComparing(RaftGroup.Member::id))
                .<Step>map(successor -> new Step.HandOver(successor.id()))
                .orElse(new Step.Wait("no other manager can be reached"));
    }

    private static boolean belongs(ClusterState state, RaftGroup.Member member) {
        return state.node(member.nodeId())
                .filter(node -> wanted(node).isPresent() && isOf(member, node))
                .isPresent();
    }

    /** The node, if it should be in the group and has asked to be. */
    private static Optional<Node> wanted(Node node) {
        return Optional.of(node)
                .filter(one -> one.getSpec().getRole() == NodeRole.ROLE_MANAGER
                        && one.getRole() == NodeRole.ROLE_MANAGER
                        && !one.getManagerStatus().getRaftMemberId().isEmpty());
    }

    private static boolean isOf(RaftGroup.Member member, Node node) {
        return member.id().equals(node.getManagerStatus().getRaftMemberId());
    }

    /**
     * Whether the node is to be a worker and still counts as a manager. The node has no say in this, because its
     * certificate grants a manager's access.
     */
    static boolean isDemoted(Node node) {
        return node.getSpec().getRole() == NodeRole.ROLE_WORKER
                && (node.hasManagerStatus() || node.getRole() == NodeRole.ROLE_MANAGER);
    }

    static int majority(int members) {
        return members / 2 + 1;
    }
}
