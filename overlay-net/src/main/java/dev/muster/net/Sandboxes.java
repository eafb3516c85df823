package dev.muster.net;

import static dev.muster.net.KernelErrors.attempt;
import static dev.muster.net.KernelErrors.tolerate;

import dev.muster.api.NodeProblem;
import dev.muster.net.dns.DnsServer;
import dev.muster.net.dns.HostResolvers;
import dev.muster.net.dns.SandboxView;
import dev.muster.net.link.NamespacePins;
import dev.muster.net.plan.Ipv4;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The networks of this node's containers: their records, links, ports and resolvers. The overlay calls it under its lock. */
final class Sandboxes {
    private final NamespacePins pins;
    private final SandboxRecords records;
    private final HostSide host;
    private final LocalNetworks networks;
    private final SandboxBuilder builder;
    private final HostResolvers resolvers;
    private final DnsServer dns;
    private final LostSandboxes losses;
    private final SortedMap<String, SandboxRecord> sandboxes = new TreeMap<>();

    /** Sandboxes that an earlier daemon created, until their tables are rewritten. */
    private final Set<String> inherited = new TreeSet<>();

    /** Empty if some sandboxes do not have the current entries yet. */
    private Optional<Entries> entries = Optional.empty();

    /** The hosts and IP versions through which clients enter. */
    private record Entries(SortedSet<Ipv4> hosts, boolean ipv6ByMesh, boolean ipv6Here) {}

    Sandboxes(
            OverlayConfig config,
            HostSide host,
            LocalNetworks networks,
            HostResolvers resolvers,
            DnsServer dns,
            LostSandboxes losses) {
        this.pins = new NamespacePins(Overlay.pins(config));
        this.records = new SandboxRecords(config.runDir());
        this.host = host;
        this.networks = networks;
        this.builder = new SandboxBuilder(pins, host, networks);
        this.resolvers = resolvers;
        this.dns = dns;
        this.losses = losses;
    }

    /** Takes over the sandboxes that an earlier daemon has left. */
    void adopt() {
        pins.prepare();
        var pinned = pins.names();
        records.load().forEach((id, record) -> {
            if (pinned.contains(SandboxBuilder.PIN_PREFIX + id)) {
                tolerate("the network of container " + id, () -> adopt(id, record));
            } else {
                forget(id);
            }
        });
        builder.removeAllBut(sandboxes.keySet()).forEach(this::forget);
    }

    private void adopt(String id, SandboxRecord record) {
        var sockets = builder.listen(record);
        var present = record.withDnsPorts(sockets.udpPort(), sockets.tcpPort());
        if (!present.equals(record)) {
            records.put(present);
        }
        sandboxes.put(id, present);
        inherited.add(id);
        dns.serve(id, sockets, view(present));
        record.egress().ifPresent(address -> host.publish(record.hostPorts(), address));
    }

    private void forget(String id) {
        records.remove(id);
        losses.add(id, LostSandboxes.GONE);
    }

    Collection<SandboxRecord> all() {
        return sandboxes.values();
    }

    Set<String> ids() {
        return Set.copyOf(sandboxes.keySet());
    }

    Optional<Sandbox> find(String id) {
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
    void updateEntries(List<NodeProblem> problems) {
        var current = Optional.of(new Entries(
                networks.entries(), networks.meshHasIpv6(), host.ipv6().active()));
        boolean changed = !current.equals(entries);
        int before = problems.size();
        for (var record : reachable()) {
            attempt(problems, part(record), () -> {
                if (inherited.contains(record.spec().id())) {
                    builder.rewrite(record);
                    inherited.remove(record.spec().id());
                    answerIpv6(record);
                } else if (changed) {
                    builder.updateEntries(record);
                    answerIpv6(record);
                }
            });
        }
        entries = problems.size() == before ? current : Optional.empty();
    }

    /** Whether the last {@link #updateEntries} reached all sandboxes. */
    boolean entriesUpdated() {
        return entries.isPresent();
    }

    /** A container that cannot have IPv6 still serves over IPv4. */
    private void answerIpv6(SandboxRecord record) {
        tolerate("IPv6 for container " + record.spec().id(), () -> builder.answerIpv6(record));
    }

    List<RepairLoop.Check> checks() {
        var checks = new ArrayList<RepairLoop.Check>();
        for (var record : reachable()) {
            var id = record.spec().id();
            checks.add(new RepairLoop.Check(
                    part(record), () -> repair(record), why -> losses.add(id, "its network cannot be mended: " + why)));
        }
        return checks;
    }

    private static Part part(SandboxRecord record) {
        return Part.ofContainer(
                "links of container " + record.spec().id(), record.spec().id());
    }

    private boolean repair(SandboxRecord record) {
        if (!record.equals(sandboxes.get(record.spec().id())) || !builder.repair(record)) {
            return false;
        }
        builder.rewrite(record);
        answerIpv6(record);
        return true;
    }

    Optional<Ipv4> egress(String id) {
        return Optional.ofNullable(sandboxes.get(id)).flatMap(SandboxRecord::egress);
    }

    Set<Ipv4> egressAddresses() {
        return sandboxes.values().stream()
                .flatMap(record -> record.egress().stream())
                .collect(Collectors.toSet());
    }

    Sandbox build(SandboxSpec spec) {
        builder.check(spec);
        var egress = builder.egress(spec, egressAddresses());
        var hostPorts = host.bind(spec.hostPorts());
        var sockets = builder.build(spec, egress);
        var record = new SandboxRecord(spec, egress, hostPorts, sockets.udpPort(), sockets.tcpPort(), true);
        try {
            if (!hostPorts.isEmpty()) {
                host.publish(hostPorts, egress.orElseThrow());
                host.apply();
            }
            records.put(record);
        } catch (RuntimeException e) {
            sockets.close();
            host.unpublish(hostPorts);
            builder.remove(record);
            throw e;
        }
        sandboxes.put(spec.id(), record);
        dns.serve(spec.id(), sockets, view(record));
        answerIpv6(record);
        return describe(record);
    }

    void detach(String id) {
        var record = sandboxes.get(id);
        if (record == null) {
            return;
        }
        dns.drop(id);
        if (!record.hostPorts().isEmpty()) {
            host.unpublish(record.hostPorts());
            host.apply();
        }
        builder.remove(record);
        records.remove(id);
        inherited.remove(id);
        sandboxes.remove(id);
    }

    void relink(SandboxSpec spec) {
        var before = sandboxes.get(spec.id());
        if (before == null) {
            return;
        }
        var after = builder.relink(before, spec, egressAddresses());
        records.put(after);
        dns.drop(spec.id());
        adopt(spec.id(), after);
        updateEntries(new ArrayList<>());
    }

    private Sandbox describe(SandboxRecord record) {
        return SandboxDescription.sandbox(
                record,
                netns(record),
                resolvers.current(),
                host.gateway(),
                id -> networks.get(id).flatMap(network -> network.tables().ipv6()));
    }

    private SandboxView view(SandboxRecord record) {
        return SandboxDescription.view(record, netns(record));
    }

    private Path netns(SandboxRecord record) {
        return pins.path(SandboxBuilder.PIN_PREFIX + record.spec().id());
    }
}
