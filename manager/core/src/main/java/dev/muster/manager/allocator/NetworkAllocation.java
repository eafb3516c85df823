package dev.muster.manager.allocator;

import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.Timestamps;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.NetworkMtu;
import dev.muster.api.network.Subnet;
import dev.muster.manager.service.placement.HostNetworks;
import dev.muster.manager.service.placement.Ipv6Subnets;
import dev.muster.manager.service.placement.SmallestLink;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives networks their subnet, gateway, VNI and MTU, the ingress network first, then by age. A subnet that the user asked
 * for is taken as it is, if it overlaps no other network.
 */
final class NetworkAllocation {
    /** Lower VNIs are left to other software, as in swarm. */
    private static final int FIRST_VNI = 4096;

    private static final int LAST_VNI = (1 << 24) - 1;
    private static final String DEFAULT_POOL = "10.0.0.0/8";
    private static final int DEFAULT_SUBNET_BITS = 24;

    private static final int INGRESS_BITS = 16;

    /** The ingress network takes no more than a sixteenth of a pool. */
    private static final int INGRESS_PART_BITS = 4;

    /** Leaves room for a gateway and one other address. */
    private static final int MAX_PREFIX = 30;

    private final ClusterState state;
    private final Instant now;
    private final String origin;
    private final SubnetPool subnets;
    private final Optional<SmallestLink> link;
    private final List<Subnet> subnets6 = new ArrayList<>();
    private final Set<Integer> vnis = new HashSet<>();
    private final List<ChangeSet> changeSets = new ArrayList<>();
    private int vniCursor;
    private boolean allocated;
    private boolean failed;

    private NetworkAllocation(ClusterState state, Instant now, String origin) {
        this.state = state;
        this.now = now;
        this.origin = origin;
        this.subnets = pool(state);
        this.link = SmallestLink.of(state);
        this.vniCursor = state.cluster().map(Cluster::getVniCursor).orElse(0);
        for (var network : state.networks().values()) {
            vnis.add(network.getVni());
            Subnet.parse6(network.getSubnet6()).ifPresent(subnets6::add);
            if (network.getVni() != 0) {
                network.getIpam()
                        .getConfigsList()
                        .forEach(config -> Subnet.parse(config.getSubnet()).ifPresent(subnets::take));
            }
        }
        subnets.avoid(subnet -> HostNetworks.address(state, subnet));
        // A VPN may route most of a pool, which must not cost the hosts' own networks their protection.
        var reported = HostNetworks.reported(state).stream()
                .collect(Collectors.partitioningBy(subnet -> subnet.prefixBits() < HostNetworks.LIKELY_BITS));
        subnets.avoidAll(reported.getOrDefault(false, List.of()));
        subnets.avoid(subnet -> HostNetworks.likely(state, subnet));
        subnets.avoidAll(reported.getOrDefault(true, List.of()));
    }

    /**
     * @param failed whether a network could not get what it needs
     */
    record Result(List<ChangeSet> changeSets, boolean failed) {}

    static Result run(ClusterState state, Instant now, String origin) {
        var waiting = state.selections().unallocatedNetworks().values().stream()
                .filter(network -> !network.getPendingDelete() && AddressBook.isOverlay(network))
                .sorted(Comparator.comparing(
                                (Network network) -> !network.getSpec().getIngress())
                        .thenComparing(
                                network -> Timestamps.instant(network.getMeta().getCreatedAt()))
                        .thenComparing(Network::getId))
                .toList();
        if (waiting.isEmpty()) {
            return new Result(List.of(), false);
        }
        var allocation = new NetworkAllocation(state, now, origin);
        waiting.forEach(allocation::allocate);
        allocation.storeCursors();
        return new Result(allocation.changeSets, allocation.failed);
    }

    private static SubnetPool pool(ClusterState state) {
        var cluster = state.cluster().orElse(Cluster.getDefaultInstance());
        List<String> pools = cluster.getDefaultAddressPoolsCount() == 0
                ? List.of(DEFAULT_POOL)
                : cluster.getDefaultAddressPoolsList();
        return new SubnetPool(
                pools.stream().map(Subnet::parse).flatMap(Optional::stream).toList(),
                cluster.getSubnetSize() == 0 ? DEFAULT_SUBNET_BITS : cluster.getSubnetSize(),
                Subnet.parse(cluster.getSubnetCursor()));
    }

    private void allocate(Network network) {
        var configs = new ArrayList<IpamConfig>();
        // A network that comes from Docker Swarm brings the subnets that it had there.
        var asked = network.getIpam().getConfigsCount() > 0
                ? network.getIpam()
                : network.getSpec().getIpam();
        var named = asked.getConfigsList().stream()
                .filter(config -> !DualStack.isIpv6(config))
                .toList();
        var wanted = named.isEmpty() ? List.of(IpamConfig.getDefaultInstance()) : named;
        for (var config : wanted) {
            var unfilled = fill(config, network.getSpec().getIngress(), configs);
            if (unfilled.isPresent()) {
                refuse(network, unfilled.get());
                return;
            }
        }
        var chosen = NetworkFeatures.vni(network.getSpec());
        if (chosen.isPresent() && !vnis.add(chosen.get())) {
            refuse(network, "another network has the VXLAN identifier " + chosen.get());
            return;
        }
        int vni = chosen.orElseGet(this::nextVni);
        var subnet6 = subnet6(network, vni);
        var problem = network.getSpec().getIpv6() ? problem6(subnet6, configs) : Optional.<String>empty();
        if (problem.isPresent()) {
            refuse(network, problem.get());
            return;
        }
        subnet6.ifPresent(subnets6::add);
        allocated = true;
        changeSets.add(new ChangeSetBuilder(now, origin)
                .update(network.toBuilder()
                        .setVni(vni)
                        .setMtu(link.map(smallest -> NetworkMtu.of(network.getSpec(), smallest.mtu()))
                                .orElse(0))
                        .setSubnet6(subnet6.map(Subnet::toString).orElse(""))
                        .setIpam(Ipam.newBuilder()
                                .setDriver(network.getSpec().getIpam().getDriver())
                                .addAllConfigs(configs))
                        .clearErr()
                        .build())
                .build());
    }

    /**
     * The next free VNI in sequence. It is reused late, because a node that is cut off may still have a removed
     * network. The state cannot hold as many networks as there are VNIs.
     */
    private int nextVni() {
        do {
            vniCursor = vniCursor < FIRST_VNI || vniCursor >= LAST_VNI ? FIRST_VNI : vniCursor + 1;
        } while (!vnis.add(vniCursor));
        return vniCursor;
    }

    /** The IPv6 subnet that the spec names, or else a free one. */
    private Optional<Subnet> subnet6(Network network, int vni) {
        if (!network.getSpec().getIpv6()) {
            return Optional.empty();
        }
        var clusterId = state.cluster().map(Cluster::getId).orElse("");
        return DualStack.named(network.getSpec()).or(() -> Ipv6Subnets.choose(clusterId, vni, subnets6));
    }

    private Optional<String> problem6(Optional<Subnet> subnet, List<IpamConfig> configs) {
        if (subnet.isEmpty()) {
            return Optional.of("no free IPv6 subnet in the cluster's prefix; remove networks or specify a subnet");
        }
        return subnets6.stream()
                .filter(subnet.get()::overlaps)
                .findFirst()
                .map(taken -> "subnet " + subnet.get() + " overlaps with " + taken + " of another network")
                .or(() -> new DualStack(DualStack.subnets(configs), subnet.get()).shortage());
    }

    /** Completes one subnet of a network. Returns the problem, if there is one. */
    private Optional<String> fill(IpamConfig config, boolean ingress, List<IpamConfig> filled) {
        Subnet subnet;
        if (config.getSubnet().isEmpty()) {
            var next = ingress ? ingressSubnet() : subnets.next();
            if (next.isEmpty()) {
                return Optional.of(
                        "no free subnet in the cluster's address pools; remove networks or specify a" + " subnet");
            }
            subnet = next.get();
        } else {
            var parsed = Subnet.parse(config.getSubnet());
            if (parsed.isEmpty()) {
                return Optional.of("subnet " + config.getSubnet() + " is not valid");
            }
            subnet = parsed.get();
            if (subnet.prefixBits() > MAX_PREFIX) {
                return Optional.of("subnet " + subnet + " has no room for addresses");
            }
            var conflict = subnets.conflict(subnet);
            if (conflict.isPresent()) {
                return Optional.of("subnet " + subnet + " overlaps with " + owner(conflict.get()));
            }
            subnets.take(subnet);
        }
        filled.add(config.toBuilder()
                .setSubnet(subnet.toString())
                .setGateway(config.getGateway().isEmpty() ? Subnet.text(subnet.first() + 1) : config.getGateway())
                .build());
        return Optional.empty();
    }

    /**
     * The ingress network holds all published services and all nodes, so it gets a larger subnet if the pools have one.
     */
    private Optional<Subnet> ingressSubnet() {
        int bits = Math.max(INGRESS_BITS, subnets.largestPoolBits() + INGRESS_PART_BITS);
        return bits < subnets.prefixBits() ? subnets.last(bits).or(subnets::next) : subnets.next();
    }

    private String owner(Subnet subnet) {
        return state.networks().values().stream()
                .filter(network -> network.getIpam().getConfigsList().stream()
                        .anyMatch(config -> Subnet.parse(config.getSubnet()).equals(Optional.of(subnet))))
                .map(network -> subnet + " of network " + Names.of(network))
                .findFirst()
                .orElse(subnet + " of another network");
    }

    private void refuse(Network network, String problem) {
        failed = true;
        if (!network.getErr().equals(problem)) {
            changeSets.add(new ChangeSetBuilder(now, origin)
                    .update(network.toBuilder().setErr(problem).build())
                    .build());
        }
    }

    /** If no network was allocated, nothing is stored: a moved cursor is a change, and would start another pass. */
    private void storeCursors() {
        if (!allocated || state.cluster().isEmpty()) {
            return;
        }
        var cluster = state.cluster().get();
        var moved = cluster.toBuilder().setVniCursor(vniCursor);
        subnets.cursor().map(Subnet::toString).ifPresent(moved::setSubnetCursor);
        if (!moved.build().equals(cluster)) {
            changeSets.add(
                    new ChangeSetBuilder(now, origin).update(moved.build()).build());
        }
    }
}
