package dev.muster.manager.service.placement;

import dev.muster.api.Subnet;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Optional;

/**
 * The networks that the hosts themselves are in, as far as their addresses show. Containers in an overlapping network
 * can reach neither the hosts there nor, by name, anything behind them. Pure.
 */
public final class HostNetworks {
    /** Hosts do not say how large their networks are; clouds and offices seldom have larger ones. */
    private static final int LIKELY_BITS = 16;

    private HostNetworks() {}

    /** A network that a host is likely to be in, and that overlaps the subnet. */
    public static Optional<Subnet> likely(ClusterState state, Subnet subnet) {
        return around(state, subnet, LIKELY_BITS);
    }

    /** A host's own address in the subnet, as a range. */
    public static Optional<Subnet> address(ClusterState state, Subnet subnet) {
        return around(state, subnet, Integer.SIZE);
    }

    private static Optional<Subnet> around(ClusterState state, Subnet subnet, int prefixBits) {
        return state.firstNodeIn(new Subnet(subnet.first(), Math.min(subnet.prefixBits(), prefixBits)))
                .flatMap(node -> Subnet.address(node.getStatus().getAddress()))
                .map(address -> new Subnet(address, prefixBits));
    }

    /** A message for users that names the node whose own address is in the chosen subnet; empty if there is none. */
    public static Optional<String> conflict(ClusterState state, String subnet) {
        return Subnet.parse(subnet)
                .flatMap(chosen -> state.firstNodeIn(chosen)
                        .map(node -> "subnet " + chosen + " contains "
                                + node.getStatus().getAddress() + ", the address of node "
                                + NodeName.of(state, node.getId())));
    }
}
