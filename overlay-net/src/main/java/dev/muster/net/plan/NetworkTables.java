package dev.muster.net.plan;

import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkPeer;
import dev.muster.api.NetworkService;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.network.NetworkMtu;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The managers' tables of one network, with all addresses validated.
 *
 * @param nodeAddress this node's own address in it
 * @param peers by node id
 * @param endpoints by task id
 * @param services by service id
 */
public record NetworkTables(
        Network network,
        InterfaceAddress nodeAddress,
        SortedMap<String, NetworkPeer> peers,
        SortedMap<String, NetworkEndpoint> endpoints,
        SortedMap<String, NetworkService> services) {

    /** VXLAN network identifiers have 24 bits (RFC 7348). */
    private static final int MAX_VNI = (1 << 24) - 1;

    /**
     * All networks, and the entries that had to be left out.
     *
     * @param byId by network id
     * @param problems one sentence for each invalid entry
     */
    public record Indexed(SortedMap<String, NetworkTables> byId, List<String> problems) {}

    public static Indexed index(
            Map<String, NetworkAssignment> networks,
            Collection<NetworkPeer> peers,
            Collection<NetworkEndpoint> endpoints,
            Collection<NetworkService> services) {
        var problems = new ArrayList<String>();
        var byId = new TreeMap<String, NetworkTables>();
        networks.forEach((id, assignment) -> problem(assignment)
                .ifPresentOrElse(
                        what -> problems.add("network " + named(assignment.getNetwork(), id) + ": " + what),
                        () -> byId.put(
                                id,
                                new NetworkTables(
                                        assignment.getNetwork(),
                                        InterfaceAddress.parse(assignment.getNodeAddress()),
                                        new TreeMap<>(),
                                        new TreeMap<>(),
                                        new TreeMap<>()))));
        for (var peer : peers) {
            var problem = add(byId.get(peer.getNetworkId()), tables -> {
                Ipv4.parse(peer.getUnderlayAddress());
                InterfaceAddress.parse(peer.getAddress());
                tables.peers.put(peer.getNodeId(), peer);
            });
            problem.ifPresent(what -> problems.add("peer " + peer.getNodeId() + ": " + what));
        }
        for (var endpoint : endpoints) {
            // A task has addresses before it has a node.
            var problem = add(byId.get(endpoint.getNetworkId()), tables -> {
                InterfaceAddress.parse(endpoint.getAddress());
                if (!endpoint.getUnderlayAddress().isEmpty()) {
                    Ipv4.parse(endpoint.getUnderlayAddress());
                }
                tables.endpoints.put(endpoint.getTaskId(), endpoint);
            });
            problem.ifPresent(what -> problems.add("endpoint of task " + endpoint.getTaskId() + ": " + what));
        }
        for (var service : services) {
            var problem = add(byId.get(service.getNetworkId()), tables -> {
                if (!service.getVirtualIp().isEmpty()) {
                    Ipv4.parse(service.getVirtualIp());
                }
                tables.services.put(service.getServiceId(), service);
            });
            problem.ifPresent(what -> problems.add("service " + service.getName() + ": " + what));
        }
        return new Indexed(byId, List.copyOf(problems));
    }

    public String id() {
        return network.getId();
    }

    public String name() {
        return network.getSpec().getAnnotations().getName();
    }

    /** This node's own entry among the peers. */
    public Optional<NetworkPeer> self() {
        var own = nodeAddress.toString();
        return peers.values().stream()
                .filter(peer -> peer.getAddress().equals(own))
                .findFirst();
    }

    public Subnets subnets() {
        var named = DualStack.subnets(network.getIpam().getConfigsList());
        return new Subnets(named.size() > 1 ? named : List.of(nodeAddress.subnet()));
    }

    public Optional<Ipv6Addresses> ipv6() {
        return DualStack.of(network).map(Ipv6Addresses::new);
    }

    public boolean encrypted() {
        return NetworkFeatures.encrypted(network.getSpec());
    }

    public boolean internal() {
        return network.getSpec().getInternal();
    }

    /** The MTU that managers have given the network. If they have given none, it follows from this host's link. */
    public int mtu(int linkMtu) {
        return network.getMtu() > 0 ? network.getMtu() : NetworkMtu.of(network.getSpec(), linkMtu);
    }

    /** For users: what to do if the network would have a smaller MTU for this host's link. */
    public Optional<String> mtuProblem(int linkMtu) {
        int mtu = mtu(linkMtu);
        if (mtu <= NetworkMtu.of(network.getSpec(), linkMtu)) {
            return Optional.empty();
        }
        return Optional.of("its MTU of " + mtu + " is too large for this node's link (" + linkMtu
                + "), so large datagrams are sent in fragments. Raise the link's MTU to "
                + (mtu + NetworkMtu.overhead(network.getSpec())) + ", or remove the network and create it again");
    }

    public boolean ingress() {
        return network.getSpec().getIngress();
    }

    private static Optional<String> problem(NetworkAssignment assignment) {
        var network = assignment.getNetwork();
        if (network.getVni() <= 0 || network.getVni() > MAX_VNI) {
            return Optional.of("VXLAN identifier " + network.getVni() + " is not within 1-" + MAX_VNI);
        }
        return check(() -> InterfaceAddress.parse(assignment.getNodeAddress()));
    }

    /** Adds an entry to its network, if this node has that. Returns why the entry is invalid. */
    private static Optional<String> add(@Nullable NetworkTables tables, Consumer<NetworkTables> parseAndPut) {
        return tables == null ? Optional.empty() : check(() -> parseAndPut.accept(tables));
    }

    private static Optional<String> check(Runnable parse) {
        try {
            parse.run();
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static String named(Network network, String id) {
        var name = network.getSpec().getAnnotations().getName();
        return name.isEmpty() ? id : name;
    }

    /** Every host's address on the network, including this host's. */
    public SortedSet<Ipv4> hostAddresses() {
        var addresses = new TreeSet<Ipv4>();
        addresses.add(nodeAddress().address());
        for (var peer : peers().values()) {
            addresses.add(InterfaceAddress.parse(peer.getAddress()).address());
        }
        return addresses;
    }
}
