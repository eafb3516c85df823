package dev.muster.net.overlay;

import dev.muster.api.NetworkAttachment;
import dev.muster.api.NetworkPeer;
import dev.muster.api.NodeProblem;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.dns.NetworkNames;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.NetlinkSocket;
import dev.muster.net.link.Shortcuts;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.repair.KernelErrors;
import dev.muster.net.repair.Part;
import dev.muster.net.repair.RepairLoop;
import dev.muster.net.tunnel.Tunnels;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All overlay networks that this node takes part in. The overlay calls it under its lock. */
public final class LocalNetworks implements AutoCloseable {

    /** A node may be in hundreds of networks, and its description is limited. */
    private static final int MAX_MTU_PROBLEMS = 10;

    private final NamespacePins pins;
    private final Tunnels.HostEnd host;
    private final Tunnels tunnels;
    private final Shortcuts shortcuts;
    private final Map<String, LocalNetwork> networks = new TreeMap<>();

    /** Why networks could not be made, by id. */
    private final Map<String, String> failures = new HashMap<>();

    private boolean mayHaveTunnels = true;
    private boolean needCheck;

    /** The networks in the latest tables. Others stay only until their last container has left. */
    private Set<String> assigned = Set.of();

    public LocalNetworks(OverlayConfig config, NamespacePins pins, Tunnels.HostEnd host, Tunnels tunnels) {
        this.tunnels = tunnels;
        this.pins = pins;

        this.host = host;
        this.shortcuts = new Shortcuts(config.permissions().contains(OverlayConfig.Permission.SHORTCUTS));
    }

    public Optional<LocalNetwork> get(String id) {
        return Optional.ofNullable(networks.get(id));
    }

    public boolean containAll(List<NetworkAttachment> attachments) {
        return attachments.stream().map(NetworkAttachment::getNetworkId).allMatch(networks::containsKey);
    }

    /** The ingress network. One that has been replaced may still be here beside the new one. */
    public Optional<LocalNetwork> ingress() {
        return networks.values().stream()
                .filter(network -> network.tables().ingress())
                .max(Comparator.comparing(
                        network -> assigned.contains(network.tables().id())));
    }

    /** The addresses of the hosts through which clients of published ports enter; empty without an ingress network. */
    public SortedSet<Ipv4> entries() {
        return ingress()
                .map(LocalNetwork::tables)
                .map(NetworkTables::hostAddresses)
                .orElseGet(TreeSet::new);
    }

    /** Whether clients come in over IPv6 through another host. */
    public boolean anyPeerHasIpv6Ports() {
        return ingress().stream()
                .flatMap(network -> network.tables().peers().values().stream())
                .anyMatch(NetworkPeer::getIpv6Ports);
    }

    /** The underlay addresses of all nodes that take part in one of the networks. */
    public SortedSet<Ipv4> peers() {
        return networks.values().stream()
                .flatMap(network -> network.tables().peers().values().stream())
                .map(peer -> Ipv4.parse(peer.getUnderlayAddress()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The DNS names, by network id. */
    public Map<String, NetworkNames> names() {
        var names = new HashMap<String, NetworkNames>();
        networks.forEach((id, network) -> names.put(id, network.names()));
        return names;
    }

    /**
     * Applies one network's tables.
     *
     * @param attached the attachments of the present sandboxes; some may have joined the network under an earlier daemon
     */
    public void program(NetworkTables tables, List<NetworkAttachment> attached) {
        var present = networks.get(tables.id());
        if (present != null && !present.fits(tables)) {
            networks.remove(tables.id());
            present.close();
            present = null;
        }
        if (present == null) {
            present = open(tables);
            networks.put(tables.id(), present);
            for (var attachment : attached) {
                if (attachment.getNetworkId().equals(tables.id())) {
                    present.adopt(
                            InterfaceAddress.parse(attachment.getAddress()).address());
                    needCheck = true;
                }
            }
        }
        needCheck |= present.fit(tables, host.mtu().getAsInt());
        present.program(tables);
    }

    /** See {@link LocalNetwork#endLostStreams}. */
    public void endLostStreams(Set<String> silentHosts, List<NodeProblem> problems) {
        networks.values()
                .forEach(network -> KernelErrors.attempt(
                        problems,
                        Part.ofNetwork(network.tables()),
                        () -> network.endLostStreams(silentHosts, host.host())));
    }

    /** Whether a network was resized, or opened with containers on it, since the last call. Their links may need repair. */
    public boolean takeNeedCheck() {
        boolean any = needCheck;
        needCheck = false;
        return any;
    }

    /** The networks whose MTU is too large for this host's link. No task is affected: nothing is lost. */
    public List<NodeProblem> mtuProblems() {
        return networks.values().stream()
                .map(LocalNetwork::tables)
                .flatMap(tables ->
                        tables
                                .mtuProblem(host.mtu().getAsInt())
                                .map(Part.of("network " + tables.name())::failed)
                                .stream())
                .limit(MAX_MTU_PROBLEMS)
                .toList();
    }

    private LocalNetwork open(NetworkTables tables) {
        int mtu = tables.mtu(host.mtu().getAsInt());
        try {
            return LocalNetwork.open(tables, mtu, host.underlay(), pins, carrier(tables), shortcuts);
        } catch (RuntimeException e) {
            failures.put(tables.id(), String.valueOf(e.getMessage()));
            throw e;
        }
    }

    /** A socket in the namespace from which the network's VXLAN packets leave. */
    private NetlinkSocket carrier(NetworkTables tables) {
        return tables.encrypted() ? tunnels.socket() : host.socket();
    }

    public String whyMissing(String id) {
        return failures.getOrDefault(id, "it is not in the network tables, or could not be created");
    }

    /** Updates the tunnels for the encrypted networks. The tunnels are removed when no network needs them. */
    public void encrypt(SortedMap<String, NetworkTables> desired) {
        var leaving = networks.values().stream()
                .map(LocalNetwork::tables)
                .filter(tables -> !desired.containsKey(tables.id()));
        var encrypted = Stream.concat(desired.values().stream(), leaving)
                .filter(NetworkTables::encrypted)
                .toList();
        tunnels.connect(encrypted);
        if (!encrypted.isEmpty()) {
            mayHaveTunnels = true;
        } else if (mayHaveTunnels && networks.keySet().containsAll(LocalNetwork.pinned(pins))) {
            tunnels.remove();
            mayHaveTunnels = false;
        }
    }

    /** The tunnels as a part, for these networks. */
    public static Part encryption(Collection<NetworkTables> networks) {
        return Part.ofNetworks(
                "encryption", networks.stream().filter(NetworkTables::encrypted).toList());
    }

    public List<NetworkTables> tables() {
        return networks.values().stream().map(LocalNetwork::tables).toList();
    }

    public boolean anyEncrypted() {
        return networks.values().stream().anyMatch(network -> network.tables().encrypted());
    }

    /**
     * Removes the networks that this node no longer takes part in. A network stays until its last container has left.
     *
     * @param problems collects the failures
     */
    public void drop(
            SortedMap<String, NetworkTables> desired, List<NetworkAttachment> attached, List<NodeProblem> problems) {
        failures.clear();
        assigned = Set.copyOf(desired.keySet());
        var inUse = attached.stream().map(NetworkAttachment::getNetworkId).collect(Collectors.toSet());
        for (var id : LocalNetwork.pinned(pins)) {
            if (!desired.containsKey(id) && !inUse.contains(id)) {
                KernelErrors.attempt(problems, Part.of("removing network " + id), () -> destroy(id));
            }
        }
    }

    private void destroy(String id) {
        var network = networks.remove(id);
        if (network != null) {
            network.close();
        }
        LocalNetwork.remove(pins, id);
    }

    /** The periodic checks. Each one repairs its part. */
    public List<RepairLoop.Check> checks() {
        return networks.entrySet().stream()
                .map(entry -> new RepairLoop.Check(
                        Part.ofNetwork(entry.getValue().tables()),
                        // It may have been removed meanwhile.
                        () -> get(entry.getKey())
                                .filter(entry.getValue()::equals)
                                .map(network -> network.repair(carrier(network.tables())))
                                .orElse(false)))
                .toList();
    }

    public void sweep() {
        networks.values().forEach(LocalNetwork::sweep);
    }

    /** Everything stays in the kernel. */
    @Override
    public void close() {
        networks.values().forEach(LocalNetwork::close);
        networks.clear();
        shortcuts.close();
    }
}
