package dev.muster.worker.container;

import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.network.Subnet;
import dev.muster.net.plan.AddressPool;
import dev.muster.net.plan.HostRoutes;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.task.LocalNetworks;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Chooses and checks the subnets of a new network of this host. Pure.
 *
 * @param others the networks that the host has
 * @param pools empty: private subnets
 */
record LocalSubnets(List<Network> others, HostRoutes routes, List<AddressPool> pools) {
    /** Unique local addresses begin with this octet (RFC 4193). */
    private static final int UNIQUE_LOCAL = 0xfd;

    /**
     * All subnets, with their gateways.
     *
     * @throws RpcFailure if one is taken, or none is free
     */
    Ipam of(NetworkSpec spec, RandomGenerator random) {
        if (spec.getConfigOnly()) {
            return spec.getIpam();
        }
        var configs = new ArrayList<>(spec.getIpam().getConfigsList());
        configs.removeIf(config -> config.getSubnet().isEmpty());
        configs.forEach(config -> requireFree(spec, config.getSubnet()));
        if (DualStack.subnets(configs).isEmpty()) {
            configs.addFirst(
                    IpamConfig.newBuilder().setSubnet(free().toString()).build());
        }
        if (spec.getIpv6() && configs.stream().noneMatch(DualStack::isIpv6)) {
            var prefix = BigInteger.valueOf(UNIQUE_LOCAL)
                    .shiftLeft(Long.SIZE - Byte.SIZE)
                    .or(BigInteger.valueOf(random.nextLong() >>> Byte.SIZE));
            configs.add(IpamConfig.newBuilder()
                    .setSubnet(new Subnet(prefix.shiftLeft(Long.SIZE), Long.SIZE).toString())
                    .build());
        }
        return LocalNetworks.withGateways(
                spec.getIpam().toBuilder().clearConfigs().addAllConfigs(configs).build());
    }

    private Subnet free() {
        var taken = others.stream()
                .flatMap(other -> DualStack.subnets(other.getIpam().getConfigsList()).stream())
                .toList();
        return routes.plus(taken)
                .choose(pools)
                .filter(subnet -> taken.stream().noneMatch(subnet::overlaps))
                .orElseThrow(() -> new RpcFailure(
                        RpcCode.INVALID_ARGUMENT,
                        "all address pools are used up: remove networks with `muster network prune`, or"
                                + " specify a --subnet"));
    }

    /** A macvlan network is meant to be a network of the host. A bridge would cut the host off from it. */
    private void requireFree(NetworkSpec spec, String subnet) {
        for (var other : others) {
            for (var config : other.getIpam().getConfigsList()) {
                if (!other.getSpec().getConfigOnly() && overlap(subnet, config.getSubnet())) {
                    throw overlaps(
                            subnet,
                            config.getSubnet() + " of network "
                                    + other.getSpec().getAnnotations().getName()
                                    + (PredefinedNetwork.is(other)
                                            ? ". Choose another subnet, or move that network with musterd --egress-subnet"
                                            : ""));
                }
            }
        }
        if (NetworkDriver.BRIDGE.drives(spec)) {
            Subnet.parse(subnet).flatMap(routes::hidden).ifPresent(route -> {
                throw overlaps(subnet, route + ", which is a network of this host");
            });
        }
    }

    private static boolean overlap(String one, String other) {
        return Subnet.parseAny(one)
                .flatMap(first -> Subnet.parseAny(other).filter(first::overlaps))
                .isPresent();
    }

    /** Clients look for the first words. */
    private static RpcFailure overlaps(String subnet, String other) {
        return new RpcFailure(
                RpcCode.PERMISSION_DENIED,
                "Pool overlaps with other one on this address space: " + subnet + " overlaps with " + other);
    }
}
