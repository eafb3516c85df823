package dev.muster.manager.service.placement;

import dev.muster.api.Network;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.Subnet;
import dev.muster.manager.state.ClusterState;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Chooses the IPv6 subnets of networks, and keeps them apart. Pure. */
public final class Ipv6Subnets {
    private static final int PREFIX_BITS = 64;
    private static final int SUBNET_IDS = 1 << 16;
    private static final long UNIQUE_LOCAL = 0xfdL << 56;

    private Ipv6Subnets() {}

    /** Why a new network cannot have this subnet; empty if no other network has it or asks for it. */
    public static Optional<String> conflict(ClusterState state, Subnet wanted) {
        return state.networks().values().stream()
                .flatMap(other -> of(other).filter(wanted::overlaps).stream()
                        .map(taken -> "subnet " + wanted + " overlaps with " + taken + " of network "
                                + other.getSpec().getAnnotations().getName()))
                .findFirst();
    }

    /** The subnet that a network has, or else the one that it asks for. */
    private static Optional<Subnet> of(Network network) {
        return network.getSpec().getIpv6()
                ? Subnet.parse6(network.getSubnet6()).or(() -> DualStack.named(network.getSpec()))
                : Optional.empty();
    }

    /**
     * A free /64 of the cluster's unique local prefix (RFC 4193), which follows from the cluster's random id. The
     * search starts at the VNI, so subnets are reused as late as VNIs.
     */
    public static Optional<Subnet> choose(String clusterId, int vni, List<Subnet> taken) {
        long globalId = clusterId.chars().asLongStream().reduce(0, (hash, letter) -> hash * 31 + letter);
        long prefix = UNIQUE_LOCAL | (globalId & 0xff_ffff_ffffL) << Short.SIZE;
        return IntStream.range(0, SUBNET_IDS)
                .mapToObj(step -> new BigInteger(Long.toUnsignedString(prefix | (vni + step) % SUBNET_IDS)))
                .map(start -> new Subnet(start.shiftLeft(PREFIX_BITS), PREFIX_BITS))
                .filter(subnet -> taken.stream().noneMatch(subnet::overlaps))
                .findFirst();
    }
}
