package dev.muster.manager.service.placement;

import dev.muster.api.NetworkSpec;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.NetworkMtu;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The node whose link to the other hosts has the smallest MTU. A node that is down counts, because it may return. Pure. */
public record SmallestLink(String nodeId, int mtu) {
    /** Empty if no node has reported its link. */
    public static Optional<SmallestLink> of(ClusterState state) {
        @Nullable SmallestLink smallest = null;
        for (var node : state.nodes().values()) {
            int mtu = node.getDescription().getNetwork().getLinkMtu();
            if (mtu > 0 && (smallest == null || mtu < smallest.mtu)) {
                smallest = new SmallestLink(node.getId(), mtu);
            }
        }
        return Optional.ofNullable(smallest);
    }

    /** For users: why a new network does not get the MTU that its spec asks for. */
    public static Optional<String> warning(ClusterState state, NetworkSpec spec) {
        var asked = NetworkMtu.asked(spec);
        if (asked.isEmpty() || !NetworkDriver.OVERLAY.drives(spec)) {
            return Optional.empty();
        }
        return of(state).flatMap(link -> link.warning(state, spec, asked.get()));
    }

    private Optional<String> warning(ClusterState state, NetworkSpec spec, int asked) {
        int given = NetworkMtu.of(spec, mtu);
        var why = given > asked
                ? "published ports need it for IPv6"
                : "the link of node " + NodeName.of(state, nodeId) + " has an MTU of " + mtu;
        return given == asked
                ? Optional.empty()
                : Optional.of("its MTU is " + given + " instead of " + asked + ", because " + why);
    }
}
