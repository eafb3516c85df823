package dev.muster.net.sandbox;

import static dev.muster.net.repair.KernelErrors.attempt;
import static dev.muster.net.repair.KernelErrors.tolerate;

import dev.muster.api.NetworkAttachment;
import dev.muster.api.NodeProblem;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.net.config.OverlayConfig;
import dev.muster.net.host.HostSide;
import dev.muster.net.link.Ipv6Requests;
import dev.muster.net.link.KernelException;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.overlay.LocalNetworks;
import dev.muster.net.plan.DerivedIpv6;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.repair.OverlayException;
import dev.muster.net.repair.Part;
import dev.muster.net.repair.RepairLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The networks of this node's containers: their records, links, ports and resolvers. The overlay calls it under its lock. */
public final class Sandboxes {
    private final NamespacePins pins;
    private final SandboxRecords records;
    private final HostSide host;
    private final LocalNetworks networks;
    private final SandboxBuilder builder;
    private final SandboxResolver resolver;
    private final LostSandboxes losses;
    private final SortedMap<String, SandboxRecord> sandboxes = new TreeMap<>();

    /** Sandboxes that an earlier daemon created, until their tables are rewritten. */
    private final Set<String> inherited = new TreeSet<>();

    /** Empty if some sandboxes do not have the current entries yet. */
    private Optional<Entries> entries = Optional.empty();

    /** The hosts and IP versions through which clients enter. */
    private record Entries(SortedSet<Ipv4> hosts, boolean ipv6ByMesh, boolean ipv6Here) {}

    public Sandboxes(
            OverlayConfig config,
            HostSide host,
            LocalNetworks networks,
            SandboxResolver resolver,
            LostSandboxes losses) {
        this.pins = new NamespacePins(config.pins());
        this.records = new SandboxRecords(config.runDir());
        this.host = host;
        this.networks = networks;
        this.builder = new SandboxBuilder(pins, host, networks);
        this.resolver = resolver;
        this.losses = losses;
    }

    /** Takes over the sandboxes that an earlier daemon has left. */
    public void adopt() {
        pins.prepare();
        var pinned = pins.names();
        records.load().forEach((id, record) -> {
            if (pinned.contains(SandboxBuilder.PIN_PREFIX + id)) {
                tolerate("the network of container " + id, () -> adopt(id, record));
            } else {
                forget(id);
            }
        });
        resolver.dropAllBut(sandboxes.keySet());
        builder.removeAllBut(sandboxes.keySet()).forEach(this::forget);
    }

    private void adopt(String id, SandboxRecord record) {
        var present = resolver.listen(record);
        if (!present.equals(record)) {
            records.put(present);
        }
        sandboxes.put(id, present);
        inherited.add(id);

        record.egress()
                .ifPresent(address ->
                        host.egress().adopt(address, record.egressMac().orElseThrow()));
        record.spec()
                .bridges()
                .forEach(endpoint -> host.bridges()
                        .adopt(endpoint, !record.spec().hostPorts().isEmpty()));
        record.routedAddress().ifPresent(address -> host.publish(record.hostPorts(), address));
    }

    private void forget(String id) {
        records.remove(id);
        losses.add(id, LostSandboxes.GONE);
    }

    /** The attachments of all sandboxes to overlay networks. */
    public List<NetworkAttachment> attachments() {
        return sandboxes.values().stream()
                .flatMap(record -> record.spec().attachments().stream())
                .toList();
    }

    public Set<String> ids() {
        return Set.copyOf(sandboxes.keySet());
    }

    public Optional<Sandbox> find(String id) {
        return Optional.ofNullable(sandboxes.get(id)).map(this::describe);
    }

    /**
     * The sandboxes whose networks are all present. The others are left as they are in the kernel, because managers may
     * drop a network while a container is still ending, or send it again later.
     */
    private List<SandboxRecord> reachable() {
        return sandboxes.values().stream()
                .filter(record -> networks.containAll(record.spec().attachments()))
                .toList();
    }

    /** Tells the sandboxes about added and removed hosts. The first call rewrites all of their tables. */
    public void updateEntries(List<NodeProblem> problems) {
        var current = Optional.of(new Entries(
                networks.entries(), builder.meshHasIpv6(), host.ipv6().active()));
        boolean changed = !current.equals(entries);
        int before = problems.size();
        for (var record : reachable()) {
            attempt(problems, part(record), () -> {
                if (inherited.contains(record.id())) {
                    builder.rewrite(record);
                    inherited.remove(record.id());
                    addIpv6(record);
                } else if (changed) {
                    builder.updateEntries(record);
                    addIpv6(record);
                }
            });
        }
        entries = problems.size() == before ? current : Optional.empty();
    }

    /** Whether the last {@link #updateEntries} reached all sandboxes. */
    public boolean entriesUpdated() {
        return entries.isPresent();
    }

    /** A container that cannot have IPv6 still serves over IPv4. */
    private void addIpv6(SandboxRecord record) {
        tolerate("IPv6 for container " + record.id(), () -> builder.addIpv6(record));
    }

    public List<RepairLoop.Check> checks() {
        var checks = new ArrayList<RepairLoop.Check>();
        for (var record : reachable()) {
            var id = record.id();
            checks.add(new RepairLoop.Check(
                    part(record),
                    () -> repair(record),
                    why -> losses.add(id, "its network cannot be repaired: " + why)));
        }
        return checks;
    }

    private static Part part(SandboxRecord record) {
        return Part.ofContainer("interfaces of container " + record.id(), record.id());
    }

    private boolean repair(SandboxRecord record) {
        if (!record.equals(sandboxes.get(record.id()))) {
            return false;
        }
        if (builder.resize(record)) {
            addIpv6(record);
        }
        if (!builder.repair(record)) {
            return false;
        }
        builder.rewrite(record);
        addIpv6(record);
        return true;
    }

    /** Asks the kernel, because a container can switch IPv6 off with a sysctl. */
    public boolean publishesOverIpv6(String id) {
        var record = sandboxes.get(id);
        if (record == null || record.routedAddress().isEmpty() || !host.ipv6().inForce()) {
            return false;
        }
        var address = new DerivedIpv6(record.routedAddress().get());
        try (var namespace = pins.open(record.pin())) {
            return namespace.call(() -> Ipv6Requests.isAssigned(address.octets()));
        } catch (KernelException _) {
            // The repair loop reports a sandbox that is lost.
            return false;
        }
    }

    /** A sandbox's addresses in the networks of this host, by their ids. */
    public Map<String, NetworkAttachment> addresses(String id) {
        var addresses = new HashMap<String, NetworkAttachment>();
        Optional.ofNullable(sandboxes.get(id)).ifPresent(record -> {
            record.egress()
                    .ifPresent(address -> addresses.put(
                            PredefinedNetwork.BRIDGE.id(),
                            NetworkAttachment.newBuilder()
                                    .setAddress(
                                            host.egress().withPrefix(address).toString())
                                    .build()));
            record.spec()
                    .local()
                    .getNetworksList()
                    .forEach(local -> addresses.put(
                            local.getNetwork().getId(),
                            NetworkAttachment.newBuilder()
                                    .setAddress(local.getAddress())
                                    .setAddress6(local.getAddress6())
                                    .build()));
        });
        return addresses;
    }

    /** Gives the resolver the names in all networks, and opens the connections that links allow. */
    public void updateNames() {
        resolver.names(networks.names(), sandboxes.values());
        openLinks();
    }

    private void openLinks() {
        tolerate("links between containers", () -> host.link(LocalNames.links(sandboxes.values())));
    }

    public Sandbox build(SandboxSpec spec) {
        var planned = withPorts(builder.plan(spec));
        var sockets = builder.build(planned);
        var record = planned.withDnsPorts(sockets.udpPort(), sockets.tcpPort());
        try {
            if (!record.hostPorts().isEmpty()) {
                host.publish(record.hostPorts(), record.routedAddress().orElseThrow());
                host.apply();
            }
            records.put(record);
        } catch (RuntimeException e) {
            sockets.close();
            host.unpublish(record.hostPorts());
            builder.remove(record);
            throw e;
        }
        sandboxes.put(spec.id(), record);
        resolver.serve(record, sockets);
        follow(record);
        addIpv6(record);
        return describe(record);
    }

    /** The record with its ports bound, or without any if nothing leads to it. */
    private SandboxRecord withPorts(SandboxRecord record) {
        if (record.routedAddress().isEmpty()) {
            return record.withHostPorts(List.of());
        }
        var address = record.gateway()
                .flatMap(gateway -> gateway.network().option(NetworkDriver.HOST_BINDING))
                .filter(text -> !text.equals("0.0.0.0"))
                .orElse("");
        var wanted = record.spec().hostPorts().stream()
                .map(port -> port.getHostIp().isEmpty()
                        ? port.toBuilder().setHostIp(address).build()
                        : port)
                .toList();
        return record.hostPorts().isEmpty() ? record.withHostPorts(host.bind(wanted)) : record;
    }

    /** Tells the resolver and the host about a sandbox that has come or gone. */
    private void follow(SandboxRecord record) {
        if (record.spec().local().getSerializedSize() > 0) {
            resolver.localNames(sandboxes.values());
            openLinks();
        }
        host.ipv6().follow();
    }

    public void detach(String id) {
        var record = sandboxes.get(id);
        if (record == null) {
            return;
        }
        resolver.drop(id);
        if (!record.hostPorts().isEmpty()) {
            host.unpublish(record.hostPorts());
            host.apply();
        }
        builder.remove(record);
        records.remove(id);
        inherited.remove(id);
        sandboxes.remove(id);
        follow(record);
    }

    public Optional<Sandbox> relink(SandboxSpec spec) {
        var before = sandboxes.get(spec.id());
        if (before == null || before.spec().hasLinksAndNamesOf(spec)) {
            return find(spec.id());
        }
        var moved = builder.relink(before, spec);
        SandboxRecord after;
        try {
            after = withPorts(moved);
        } catch (OverlayException e) {
            builder.relink(moved, before.spec());
            throw e;
        }
        records.put(after);
        resolver.drop(spec.id());
        host.unpublish(before.hostPorts());
        adopt(spec.id(), after);
        host.apply();
        follow(after);
        updateEntries(new ArrayList<>());
        return find(spec.id());
    }

    private Sandbox describe(SandboxRecord record) {
        return SandboxDescription.sandbox(
                record,
                pins.path(record.pin()),
                resolver.hostConfiguration(),
                host.egress().gateway().address(),
                id -> networks.get(id).map(network -> network.tables()));
    }
}
