package dev.muster.net.sandbox;

import dev.muster.api.network.Subnet;
import dev.muster.net.bridge.BridgeEndpoint;
import dev.muster.net.dns.ResolvConf;
import dev.muster.net.dns.ResolverSockets;
import dev.muster.net.host.HostSide;
import dev.muster.net.lb.Nftables;
import dev.muster.net.lb.NftablesException;
import dev.muster.net.lb.SandboxTable;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.link.PeerEnd;
import dev.muster.net.link.SandboxLinks;
import dev.muster.net.overlay.LocalNetworks;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import dev.muster.net.preflight.Preflight;
import dev.muster.net.repair.KernelErrors;
import dev.muster.net.repair.OverlayException;
import dev.muster.net.repair.PreflightFinding;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Creates and removes the kernel objects of a sandbox. The overlay calls this class under its lock. */
public final class SandboxBuilder {
    static final String PIN_PREFIX = "box-";

    private final NamespacePins pins;
    private final HostSide host;
    private final LocalNetworks networks;
    private final OverlayEndpoints endpoints;
    private final SandboxRoutes routes;

    SandboxBuilder(NamespacePins pins, HostSide host, LocalNetworks networks) {
        this.pins = pins;
        this.host = host;
        this.networks = networks;
        this.endpoints = new OverlayEndpoints(networks);
        this.routes = new SandboxRoutes(host);
    }

    /** @throws OverlayException if the spec is invalid or names something that does not exist */
    private void check(SandboxSpec spec) {
        for (var endpoint : endpoints.of(spec)) {
            if (endpoint.network().holds(endpoint.address().address())) {
                throw OverlayException.temporary("address " + endpoint.address() + " in network "
                        + endpoint.tables().name() + " is held by another container of this node");
            }
        }
        try {
            spec.dnsServers().forEach(ResolvConf::server);
        } catch (IllegalArgumentException e) {
            throw OverlayException.fatal("sandbox " + spec.id() + ": " + e.getMessage(), e);
        }
    }

    /** The record of a new sandbox: with its addresses, but without ports. */
    SandboxRecord plan(SandboxSpec wanted) {
        check(wanted);
        var spec = assign(wanted, List.of());
        var record = new SandboxRecord(spec, egress(spec, Optional.empty()), List.of(), 0, 0, true);
        return endpoints
                .inMesh(record)
                .findFirst()
                .map(mesh -> record.withLast(mesh.tables().id()))
                .orElse(record);
    }

    private SandboxSpec assign(SandboxSpec wanted, List<BridgeEndpoint> held) {
        var spec = wanted.with(host.bridges().assign(wanted.local(), held));
        for (var local : spec.bridges()) {
            for (var overlay : endpoints.of(spec)) {
                if (local.address().subnet().overlaps(overlay.address().subnet())) {
                    throw OverlayException.fatal(
                            "the subnets of the networks " + local.network().name() + " and "
                                    + overlay.tables().name() + " overlap: a container cannot be in both");
                }
            }
        }
        return spec;
    }

    private Optional<Ipv4> egress(SandboxSpec spec, Optional<Ipv4> held) {
        var overlays =
                endpoints.of(spec).stream().map(endpoint -> endpoint.tables()).toList();
        // Connections to the outside would end if a new bridge network took the place of the link.
        boolean inUse = held.isPresent() && overlays.stream().anyMatch(overlay -> !overlay.internal());
        if (!inUse && !SandboxRoutes.needsEgress(spec, overlays)) {
            return Optional.empty();
        }
        return Optional.of(held.orElseGet(() -> host.egress().choose()));
    }

    /** Creates the whole sandbox. If a step fails, nothing remains. */
    ResolverSockets build(SandboxRecord record) {
        try {
            return pins.create(record.pin(), record.spec().local().getUserNamespace(), inside -> build(record, inside));
        } catch (RuntimeException e) {
            unplug(record, _ -> true);
            throw e;
        }
    }

    private ResolverSockets build(SandboxRecord record, NetworkNamespace inside) {
        SandboxLinks.settings();
        connect(record, _ -> true, inside);
        var sockets = ResolverSockets.open(0, 0);
        try (var nftables = Nftables.open()) {
            var ingress = endpoints.ingress(record, true);
            var tables = SandboxTable.first(
                    sockets.udpPort(), sockets.tcpPort(), ingress, record.spec().mapsUsers());
            writeTables(() -> nftables.run(tables), () -> ingress.flatMap(_ -> Preflight.probe(Preflight::mesh)));
            var mesh = endpoints.inMesh(record).findFirst();
            var own = mesh.flatMap(
                    found -> record.firstAddressBesides(found.tables().id()));
            if (own.isPresent()) {
                var table = SandboxTable.toHostname(
                        SandboxLinks.name(mesh.orElseThrow().position()), own.get());
                KernelErrors.tolerate(
                        "published ports on the hostname of container " + record.id(), () -> nftables.run(table));
            }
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
    public static void writeTables(Runnable write, Supplier<Optional<PreflightFinding>> meshCheck) {
        try {
            write.run();
        } catch (NftablesException e) {
            meshCheck.get().ifPresent(missing -> {
                throw OverlayException.fatal(missing.problem() + " " + missing.remedy());
            });
            throw e;
        }
    }

    /**
     * Creates links of a sandbox, with their addresses and routes. The calling thread is in the sandbox's namespace.
     *
     * @param wanted selects among {@link SandboxRecord#links}
     */
    private void connect(SandboxRecord record, Predicate<String> wanted, NetworkNamespace inside) {
        var links = new SandboxLinks();
        for (var endpoint : endpoints.of(record)) {
            var address = endpoint.address().address();
            if (wanted.test(endpoint.tables().id())) {
                endpoint.network()
                        .plug(address, end(inside, SandboxLinks.Link.at(endpoint.position()), new Mac(address)));
                SandboxRoutes.overlay(links, endpoint);
                if (endpoint.tables().ingress() && record.spec().mapsUsers()) {
                    SandboxRoutes.waysBack(links, endpoint, false);
                }
            }
        }
        for (var endpoint : record.spec().bridges()) {
            if (wanted.test(endpoint.network().id())) {
                var link = record.link(endpoint);
                host.bridges().plug(endpoint, !record.spec().hostPorts().isEmpty(), end(inside, link, endpoint.mac()));
                SandboxRoutes.bridge(links, link, endpoint);
            }
        }
        if (record.egress().isPresent() && wanted.test(SandboxRecord.EGRESS)) {
            var address = record.egress().get();
            int position = record.egressPosition();
            var link = SandboxLinks.Link.at(position);
            host.egress().plug(address, end(inside, link, record.egressMac().orElseThrow()));
            links.address(position, host.egress().withPrefix(address));
            links.linkLocal(link, record.spec().local().getEgressLinkLocalAddressesList());
        }
        routes.defaults(links, record);
        links.execute();
    }

    /**
     * Recreates the links that a sandbox has lost. Returns true if there were any: its tables must then be rewritten.
     */
    boolean repair(SandboxRecord record) {
        var lost = new HashSet<String>();
        endpoints.of(record).stream()
                .filter(endpoint -> endpoint.network().lost(endpoint.address().address()))
                .forEach(endpoint -> lost.add(endpoint.tables().id()));
        record.spec().bridges().stream()
                .filter(endpoint -> endpoint.network().isMacvlan()
                        ? !has(record, endpoint)
                        : host.bridges().lost(endpoint))
                .forEach(endpoint -> lost.add(endpoint.network().id()));
        record.egress().filter(host.egress()::lost).ifPresent(_ -> lost.add(SandboxRecord.EGRESS));
        if (!lost.isEmpty()) {
            inside(record, namespace -> connect(record, lost::contains, namespace));
        }
        return !lost.isEmpty();
    }

    /** Gives a sandbox's links the MTUs of their networks. Returns true if any had another: it may now have IPv6. */
    boolean resize(SandboxRecord record) {
        boolean any = false;
        for (var endpoint : endpoints.of(record)) {
            var network = endpoint.network();
            var address = endpoint.address().address();
            if (network.misfit(address)) {
                configure(record, links -> {
                    links.resize(endpoint.position(), network.bridge().shape().mtu());
                    SandboxRoutes.overlay(links, endpoint);
                });
                network.resize(address);
                any = true;
            }
        }
        return any;
    }

    /** A macvlan link has no end on the host. It disappears with its parent. */
    private boolean has(SandboxRecord record, BridgeEndpoint endpoint) {
        try (var namespace = pins.open(record.pin())) {
            return namespace
                    .call(SandboxLinks::present)
                    .contains(record.link(endpoint).index());
        }
    }

    /** Moves a sandbox to other networks. The links that it keeps are not touched. If a step fails, nothing is added. */
    SandboxRecord relink(SandboxRecord before, SandboxSpec wanted) {
        // The namespace, and a link to the egress bridge that stays, remain as they were made.
        var made = before.spec().local();
        var local = wanted.local().toBuilder().setUserNamespace(made.getUserNamespace());
        before.egress().ifPresent(_ -> local.setEgressMac(made.getEgressMac()));
        var spec = assign(wanted.with(local.build()), before.spec().bridges());
        var after = before.relinked(spec, egress(spec, before.egress()));
        Predicate<String> comes = link -> !before.links().contains(link);
        disconnect(before, link -> !after.links().contains(link));
        try {
            inside(after, namespace -> connect(after, comes, namespace));
        } catch (RuntimeException e) {
            disconnect(after, comes);
            throw e;
        }
        return after;
    }

    /** Deletes links, so that their addresses are free at once, even if something keeps the namespace alive. */
    private void disconnect(SandboxRecord record, Predicate<String> goes) {
        var positions = IntStream.range(0, record.links().size())
                .filter(position -> goes.test(record.links().get(position)))
                .boxed()
                .toList();
        unplug(record, goes);
        if (!positions.isEmpty()) {
            configure(record, links -> positions.forEach(links::remove));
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
        run(
                record,
                SandboxTable.rewrite(
                        record.dnsUdpPort(),
                        record.dnsTcpPort(),
                        endpoints.ingress(record, record.zones()),
                        record.spec().mapsUsers()));
        routeBack(record);
    }

    /** Tells a sandbox on the ingress network through which hosts clients come in. */
    void updateEntries(SandboxRecord record) {
        endpoints.ingress(record, record.zones()).ifPresent(on -> run(record, SandboxTable.entries(on.entries())));
        routeBack(record);
    }

    private void routeBack(SandboxRecord record) {
        if (record.spec().mapsUsers()) {
            endpoints
                    .inMesh(record)
                    .forEach(endpoint -> configure(record, links -> SandboxRoutes.waysBack(links, endpoint, false)));
        }
    }

    /** Whether clients come in over IPv6 through any host. */
    boolean meshHasIpv6() {
        return host.ipv6().active() || networks.anyPeerHasIpv6Ports();
    }

    /** Gives a sandbox IPv6 on the links through which IPv6 clients may come, and on its way out. Idempotent. */
    void addIpv6(SandboxRecord record) {
        var mesh = endpoints.inMesh(record).findFirst();
        boolean byMesh = mesh.isPresent() && meshHasIpv6();
        boolean direct = record.routedAddress().isPresent() && host.ipv6().active();
        if (!byMesh && !direct) {
            return;
        }
        if (byMesh) {
            endpoints.ingress(record, true).ifPresent(on -> run(record, SandboxTable.ipv6(on)));
        }
        var gateway = record.gateway();
        if (gateway.isPresent() && direct && !record.hostPorts().isEmpty()) {
            var ipv4 = gateway.get().address().address();
            gateway.get().address6().ifPresent(own -> run(record, SandboxTable.ownIpv6(ipv4, Subnet.text(own))));
        }
        configure(record, links -> {
            if (byMesh) {
                SandboxRoutes.meshIpv6(links, mesh.orElseThrow());
                if (record.spec().mapsUsers()) {
                    SandboxRoutes.waysBack(links, mesh.orElseThrow(), true);
                }
            }
            if (direct) {
                routes.derivedIpv6(links, record);
            }
        });
    }

    /** The other links disappear with the namespace, which is cheaper. */
    void remove(SandboxRecord record) {
        var local = record.spec().bridges().stream()
                .map(endpoint -> endpoint.network().id())
                .toList();
        KernelErrors.tolerate("the interfaces of container " + record.id(), () -> disconnect(record, local::contains));
        pins.remove(record.pin());
        unplug(record, _ -> true);
    }

    private void unplug(SandboxRecord record, Predicate<String> goes) {
        for (var attachment : record.spec().attachments()) {
            var network = networks.get(attachment.getNetworkId());
            if (network.isPresent() && goes.test(attachment.getNetworkId())) {
                network.get()
                        .unplug(InterfaceAddress.parse(attachment.getAddress()).address());
            }
        }
        record.spec().bridges().stream()
                .filter(endpoint -> goes.test(endpoint.network().id()))
                .forEach(host.bridges()::release);
        if (goes.test(SandboxRecord.EGRESS)) {
            record.egress().ifPresent(host.egress()::unplug);
        }
    }

    private void inside(SandboxRecord record, Consumer<NetworkNamespace> work) {
        try (var namespace = pins.open(record.pin())) {
            namespace.run(() -> work.accept(namespace));
        }
    }

    private void configure(SandboxRecord record, Consumer<SandboxLinks> changes) {
        inside(record, _ -> {
            var links = new SandboxLinks();
            changes.accept(links);
            links.execute();
        });
    }

    private void run(SandboxRecord record, String commands) {
        try (var namespace = pins.open(record.pin())) {
            Nftables.runIn(namespace, commands);
        }
    }

    private static PeerEnd end(NetworkNamespace inside, SandboxLinks.Link link, Mac mac) {
        return new PeerEnd(inside, SandboxLinks.name(link.position()), link.index(), mac);
    }
}
