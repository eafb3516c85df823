package dev.muster.manager.consensus.membership;

import dev.muster.api.MoveManagerRequest;
import dev.muster.api.Node;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.write.Writer;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;

/**
 * Accepts the new addresses of another manager. It stays the same member with the same log, so the group does not change,
 * and the move also works when the group has no majority without it. Any thread; blocks.
 *
 * @param nodeId this manager's node
 */
public record ManagerMoves(String nodeId, Writer writer, ManagerProbe probe, Connections raft) {
    /** This manager's connections to the other members. A boundary. */
    @FunctionalInterface
    public interface Connections {
        /** From now on the member is contacted at this HOST:PORT. */
        void moved(String member, String address);
    }

    /** @throws io.grpc.StatusRuntimeException if the move is refused */
    void accept(String callerId, MoveManagerRequest request) {
        if (callerId.equals(nodeId) || !request.getRaftMemberId().startsWith(callerId + ".")) {
            throw refused("a manager can only announce its own addresses, and only to other managers");
        }
        var clones = writer.current().node(callerId).map(Node::getClonesList).orElse(List.of());
        // A clone may have its original's address, which the original can go on announcing.
        if (clones.stream()
                .anyMatch(clone ->
                        clone.getAddressMissing() && request.getAddress().startsWith(clone.getAddress() + ":"))) {
            throw refused(request.getAddress() + " is a clone of node " + callerId);
        }
        probe.problem(callerId, request.getAddress())
                .or(() -> probe.problem(callerId, request.getRaftAddress()))
                .ifPresent(why -> {
                    throw refused("it cannot connect back: " + why);
                });
        raft.moved(request.getRaftMemberId(), request.getRaftAddress());
        // No linearizable read: the leader would ask for the caller's term at the old address.
        var _ = writer.write("MoveManager", writer.current(), Node.class, (state, changes) -> {
            var node = moved(state, callerId, request);
            if (!state.node(callerId).equals(Optional.of(node))) {
                changes.update(node);
            }
            return node;
        });
        // Again, so that the address in the state is on the disk before the caller stops announcing it.
        raft.moved(request.getRaftMemberId(), request.getRaftAddress());
    }

    private static Node moved(ClusterState state, String callerId, MoveManagerRequest request) {
        var node = state
                .node(callerId)
                .filter(known -> known.getManagerStatus().getRaftMemberId().equals(request.getRaftMemberId()))
                .orElseThrow(() -> refused("it does not know member " + request.getRaftMemberId() + " yet"))
                .toBuilder();
        node.getManagerStatusBuilder().setAddress(request.getAddress()).setRaftAddress(request.getRaftAddress());
        return node.build();
    }

    private static RuntimeException refused(String why) {
        return Status.FAILED_PRECONDITION.withDescription(why).asRuntimeException();
    }
}
