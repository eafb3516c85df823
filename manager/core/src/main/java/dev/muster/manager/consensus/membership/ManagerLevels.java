package dev.muster.manager.consensus.membership;

import dev.muster.api.Node;
import dev.muster.manager.state.ClusterState;
import dev.muster.pki.TlsContexts;
import io.grpc.StatusRuntimeException;
import io.netty.channel.EventLoopGroup;
import java.util.List;

/**
 * Asks the managers which feature level they support. Any thread; blocks.
 *
 * @param ownLevel that of this manager
 */
public record ManagerLevels(RaftGroup group, int ownLevel, TlsContexts tls, EventLoopGroup loops) {
    /** One level for each member of the Raft group; 0 for a member that does not answer. */
    public List<Integer> ask(ClusterState state) {
        return group.members().stream()
                .map(member -> member.id().equals(group.self())
                        ? ownLevel
                        : state.node(member.nodeId()).map(this::levelOf).orElse(0))
                .toList();
    }

    private int levelOf(Node manager) {
        var address = manager.getManagerStatus().getAddress();
        if (address.isEmpty()) {
            return 0;
        }
        try {
            return EpochCall.ask(address, tls.client(manager.getId()), loops).getFeatureLevel();
        } catch (StatusRuntimeException e) {
            return 0;
        }
    }
}
