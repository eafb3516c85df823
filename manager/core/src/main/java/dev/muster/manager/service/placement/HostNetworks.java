package dev.muster.manager.service.placement;

import dev.muster.api.Node;
import dev.muster.api.network.Subnet;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The networks that the hosts themselves are in, by their addresses and their reports. Containers in an overlapping network
 * can reach neither the hosts there nor, by name, anything behind them. Pure.
 */
public final class HostNetworks {
    /** Clouds and offices seldom have larger networks. A host may reach more of them than its routes show. */
    public static final int LIKELY_BITS = 16;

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

    /** The IPv4 subnets that nodes have reported. */
    public static List<Subnet> reported(ClusterState state) {
        return state.nodes().values().stream()
                .flatMap(node -> node.getDescription().getNetwork().getSubnetsList().stream())
                .distinct()
                .flatMap(text -> Subnet.parse(text).stream())
                .toList();
    }

    /** A message for users that names a node whose subnet overlaps the chosen one, in either version of IP. */
    public static Optional<String> overlap(ClusterState state, String subnet) {
        var chosen = Subnet.parseAny(subnet);
        Predicate<String> overlaps =
                own -> chosen.flatMap(one -> Subnet.parseAny(own).filter(one::overlaps))
                        .isPresent();
        return state.nodes().values().stream()
                .flatMap(node -> node.getDescription().getNetwork().getSubnetsList().stream()
                        .filter(overlaps)
                        .map(own -> overlapText(state, subnet, own, node)))
                .findFirst();
    }

    public static String overlapText(ClusterState state, String subnet, String own, Node node) {
        return "subnet " + subnet + " overlaps with " + own + ", a network of node " + NodeName.of(state, node.getId());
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
