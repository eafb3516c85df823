package dev.muster.net;

import dev.muster.api.NetworkAttachment;
import dev.muster.net.dns.ResolvConf;
import dev.muster.net.dns.ResolverSockets;
import dev.muster.net.lb.Nftables;
import dev.muster.net.lb.NftablesException;
import dev.muster.net.lb.SandboxTable;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.PeerEnd;
import dev.muster.net.link.SandboxLinks;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import dev.muster.net.plan.NetworkTables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Creates and removes the kernel objects of a sandbox. The overlay calls this class under its lock. */
final class SandboxBuilder {
    static final String PIN_PREFIX = "box-";

    /** The routing table of the mesh's replies, in a namespace that has no other tables. */
    private static final int REPLY_TABLE = 77;

    private final NamespacePins pins;
    private final HostSide host;
    private final LocalNetworks networks;

    SandboxBuilder(NamespacePins pins, HostSide host, LocalNetworks networks) {
        this.pins = pins;
        this.host = host;
        this.networks = networks;
    }

    /** An attachment with its network. */
    private record Endpoint(LocalNetwork network, InterfaceAddress address, int position) {}

    /** @throws OverlayException if the spec is invalid or names something that does not exist */
    void check(SandboxSpec spec) {
        for (var endpoint : endpoints(spec)) {
            if (endpoint.network.holds(endpoint.address.address())) {
                throw OverlayException.temporary("address " + endpoint.address + " in network "
                        + endpoint.network.tables().name() + " is held by another container of this node");
            }
        }
        try {
            spec.dnsServers().forEach(ResolvConf::server);
        } catch (IllegalArgumentException e) {
            throw OverlayException.fatal("sandbox " + spec.id() + ": " + e.getMessage(), e);
        }
    }

    /** A free address on the egress bridge, if the sandbox needs one. */
    Optional<Ipv4> egress(SandboxSpec spec, Set<Ipv4> used) {
        return reachesOutside(spec) ? Optional.of(host.chooseEgress(used)) : Optional.empty();
    }

    /** Whether the sandbox reaches the outside: because its spec says so, or through a network that is not internal. */
    private boolean reachesOutside(SandboxSpec spec) {
        return spec.egress()
                || !spec.hostPorts().isEmpty()
                || spec.attachments().stream()
                        .anyMatch(attachment ->
                                !network(spec, attachment).tables().internal());
    }

    /** Creates the whole sandbox. If a step fails, nothing remains. */
    ResolverSockets build(SandboxSpec spec, Optional<Ipv4> egress) {
        var endpoints = endpoints(spec);
        try {
            return pins.create(PIN_PREFIX + spec.id(), inside -> build(endpoints, egress, inside));
        } catch (RuntimeException e) {
            unplug(endpoints, egress);
            throw e;
        }
    }

    private ResolverSockets build(List<Endpoint> endpoints, Optional<Ipv4> egress, NetworkNamespace inside) {
        SandboxLinks.settings();
        connect(endpoints, egress, endpoints.size(), inside);
        var sockets = ResolverSockets.open(0, 0);
        try (var nftables = Nftables.open()) {
            writeTables(
                    nftables::run,
                    () -> Preflight.probe(Preflight::mesh),
                    sockets.udpPort(),
                    sockets.tcpPort(),
                    ingress(endpoints, egress, true));
        } catch (RuntimeException e) {
            sockets.close();
            throw e;
        }
        return sockets;
    }

    /**
     * Writes the tables of a new sandbox.
     *
     * @param meshCheck asked only after a refusal
     * @throws OverlayException fatal, if the sandbox is in the routing mesh and the kernel cannot do that
     */
    static void writeTables(
            Consumer<String> nftables,
            Supplier<Optional<PreflightFinding>> meshCheck,
            int dnsUdpPort,
            int dnsTcpPort,
            Optional<SandboxTable.Ingress> ingress) {
        try {
            nftables.accept(SandboxTable.first(dnsUdpPort, dnsTcpPort, ingress));
        } catch (NftablesException e) {
            ingress.flatMap(_ -> meshCheck.get()).ifPresent(missing -> {
                throw OverlayException.fatal(missing.problem() + " " + missing.remedy());
            });
            throw e;
        }
    }

    /**
     * Creates links of a sandbox, with their addresses and routes. The calling thread is in the sandbox's namespace.
     *
     * @param egressPosition the position of the link to the egress bridge, if that link is created
     */
    private void connect(List<Endpoint> endpoints, Optional<Ipv4> egress, int egressPosition, NetworkNamespace inside) {
        var links = new SandboxLinks();
        for (var endpoint : endpoints) {
            endpoint.network.plug(
                    endpoint.address.address(), end(inside, endpoint.position, endpoint.address.address()));
            links.address(endpoint.position, endpoint.address);
            links.otherSubnets(
                    endpoint.position,
                    endpoint.address.address(),
                    endpoint.network.tables().subnets());
            var tables = endpoint.network.tables();
            tables.ipv6()
                    .ifPresent(ipv6 -> links.ipv6(
                            endpoint.position,
                            ipv6,
                            endpoint.address.address(),
                            tables.nodeAddress().address()));
            if (tables.ingress()) {
                SandboxLinks.acceptFromAnywhere(SandboxLinks.name(endpoint.position));
                SandboxLinks.inheritMarks();
                links.markedRoute(
                        endpoint.position,
                        endpoint.network.tables().nodeAddress().address(),
                        SandboxTable.MARK,
                        SandboxTable.MARK_MASK,
                        REPLY_TABLE);
            }
        }
        egress.ifPresent(address -> {
            host.plug(address, end(inside, egressPosition, address));
            links.address(egressPosition, host.egressAddress(address));
            links.defaultRoute(egressPosition, host.gateway());
        });
        links.execute();
    }

    /**
     * Recreates the links that a sandbox has lost. Returns true if there were any: its tables must then be rewritten.
     */
    boolean repair(SandboxRecord record) {
        var endpoints = endpoints(record);
        var lost = endpoints.stream()
                .filter(endpoint -> endpoint.network.lost(endpoint.address.address()))
                .toList();
        var egress = record.egress().filter(host::lost);
        if (lost.isEmpty() && egress.isEmpty()) {
            return false;
        }
        try (var namespace = pins.open(PIN_PREFIX + record.spec().id())) {
            namespace.run(() -> connect(lost, egress, record.egressPosition(), namespace));
        }
        return true;
    }

    /** Replaces all links of a sandbox. Sockets notice nothing if their address stays. */
    SandboxRecord relink(SandboxRecord before, SandboxSpec spec, Set<Ipv4> usedEgress) {
        var egress = egress(spec, usedEgress).map(before.egress()::orElse);
        var after = before.relinked(spec, egress);
        var old = endpoints(before);
        var endpoints = endpoints(after);
        unplug(old, before.egress());
        try (var namespace = pins.open(PIN_PREFIX + after.spec().id())) {
            namespace.run(() -> {
                var links = new SandboxLinks();
                IntStream.range(0, before.links().size()).forEach(links::remove);
                links.execute();
                connect(endpoints, after.egress(), after.egressPosition(), namespace);
            });
        }
        return after;
    }

    /** Listens again for a sandbox that was there before, on its old ports if they are free. */
    ResolverSockets listen(SandboxRecord record) {
        try (var namespace = pins.open(PIN_PREFIX + record.spec().id())) {
            return namespace.call(() -> ResolverSockets.open(record.dnsUdpPort(), record.dnsTcpPort()));
        }
    }

    /** Removes the namespaces of all sandboxes except the known ones, and returns the removed ids. */
    List<String> removeAllBut(Set<String> known) {
        var others = pins.names().stream()
                .filter(pin -> pin.startsWith(PIN_PREFIX))
                .map(pin -> pin.substring(PIN_PREFIX.length()))
                .filter(id -> !known.contains(id))
                .toList();
        others.forEach(id -> pins.remove(PIN_PREFIX + id));
        return others;
    }

    /** Rewrites a sandbox's tables. */
    void rewrite(SandboxRecord record) {
        inside(
                record,
                SandboxTable.rewrite(
                        record.dnsUdpPort(),
                        record.dnsTcpPort(),
                        ingress(endpoints(record), record.egress(), record.zones())));
    }

    /** Tells a sandbox on the ingress network through which hosts clients come in. */
    void updateEntries(SandboxRecord record) {
        ingress(endpoints(record), record.egress(), record.zones())
                .ifPresent(on -> inside(record, SandboxTable.entries(on.entries())));
    }

    /** Lets a sandbox answer over IPv6 on the links through which IPv6 clients may come. Idempotent. */
    void answerIpv6(SandboxRecord record) {
        var endpoints = endpoints(record);
        var mesh = endpoints.stream()
                .filter(endpoint -> endpoint.network.tables().ingress() && networks.meshHasIpv6())
                .findFirst();
        var direct = record.egress()
                .filter(_ -> !record.hostPorts().isEmpty() && host.ipv6().active());
        if (mesh.isEmpty() && direct.isEmpty()) {
            return;
        }
        mesh.flatMap(_ -> ingress(endpoints, record.egress(), true))
                .ifPresent(on -> inside(record, SandboxTable.ipv6(on)));
        try (var namespace = pins.open(PIN_PREFIX + record.spec().id())) {
            namespace.run(() -> {
                var links = new SandboxLinks();
                mesh.ifPresent(endpoint -> links.answerIpv6(
                        endpoint.position,
                        endpoint.address,
                        endpoint.network.tables().nodeAddress().address(),
                        REPLY_TABLE));
                direct.ifPresent(address -> links.answerIpv6(
                        record.egressPosition(), host.egressAddress(address), host.gateway(), REPLY_TABLE + 1));
                links.execute();
            });
        }
    }

    void remove(SandboxRecord record) {
        pins.remove(PIN_PREFIX + record.spec().id());
        var endpoints = new ArrayList<Endpoint>();
        for (var attachment : record.spec().attachments()) {
            networks.get(attachment.getNetworkId())
                    .ifPresent(network -> endpoints.add(
                            new Endpoint(network, InterfaceAddress.parse(attachment.getAddress()), endpoints.size())));
        }
        unplug(endpoints, record.egress());
    }

    private void unplug(List<Endpoint> endpoints, Optional<Ipv4> egress) {
        for (var endpoint : endpoints) {
            endpoint.network.unplug(endpoint.address.address());
        }
        egress.ifPresent(host::unplug);
    }

    private void inside(SandboxRecord record, String commands) {
        try (var namespace = pins.open(PIN_PREFIX + record.spec().id())) {
            Nftables.runIn(namespace, commands);
        }
    }

    private List<Endpoint> endpoints(SandboxRecord record) {
        var attachments = record.spec().attachments();
        return endpoints(record.spec()).stream()
                .map(endpoint -> new Endpoint(
                        endpoint.network,
                        endpoint.address,
                        record.links()
                                .indexOf(attachments.get(endpoint.position).getNetworkId())))
                .toList();
    }

    private List<Endpoint> endpoints(SandboxSpec spec) {
        var endpoints = new ArrayList<Endpoint>();
        var seen = new HashSet<String>();
        for (var attachment : spec.attachments()) {
            var network = network(spec, attachment);
            if (!seen.add(attachment.getNetworkId())) {
                throw OverlayException.fatal("sandbox " + spec.id() + " is attached to network "
                        + network.tables().name() + " twice");
            }
            endpoints.add(new Endpoint(network, address(spec, attachment, network.tables()), endpoints.size()));
        }
        return endpoints;
    }

    private LocalNetwork network(SandboxSpec spec, NetworkAttachment attachment) {
        return networks.get(attachment.getNetworkId())
                .orElseThrow(() -> OverlayException.temporary("sandbox " + spec.id() + " wants network "
                        + attachment.getNetworkId()
                        + ", which this node does not take part in: "
                        + networks.whyMissing(attachment.getNetworkId())));
    }

    private static InterfaceAddress address(SandboxSpec spec, NetworkAttachment attachment, NetworkTables tables) {
        InterfaceAddress address;
        try {
            address = InterfaceAddress.parse(attachment.getAddress());
        } catch (IllegalArgumentException e) {
            throw OverlayException.fatal(
                    "sandbox " + spec.id() + " in network " + tables.name() + ": " + e.getMessage(), e);
        }
        if (!tables.subnets().all().contains(address.subnet())) {
            throw OverlayException.fatal("sandbox " + spec.id() + ": " + address + " is not in the subnet of network "
                    + tables.name() + ", where this node is " + tables.nodeAddress());
        }
        return address;
    }

    private static PeerEnd end(NetworkNamespace inside, int position, Ipv4 address) {
        return new PeerEnd(inside, SandboxLinks.name(position), SandboxLinks.index(position), new Mac(address));
    }

    private static Optional<SandboxTable.Ingress> ingress(
            List<Endpoint> endpoints, Optional<Ipv4> egress, boolean zones) {
        return endpoints.stream()
                .filter(endpoint -> endpoint.network.tables().ingress())
                .findFirst()
                .map(endpoint -> new SandboxTable.Ingress(
                        SandboxLinks.name(endpoint.position),
                        SandboxLinks.name(endpoints.size()),
                        egress.orElseThrow(),
                        entries(endpoint.network.tables()),
                        zones));
    }

    /** Every host's address on the ingress network, including this host's. */
    static SortedSet<Ipv4> entries(NetworkTables ingress) {
        var entries = new TreeSet<Ipv4>();
        entries.add(ingress.nodeAddress().address());
        for (var peer : ingress.peers().values()) {
            entries.add(InterfaceAddress.parse(peer.getAddress()).address());
        }
        return entries;
    }
}
