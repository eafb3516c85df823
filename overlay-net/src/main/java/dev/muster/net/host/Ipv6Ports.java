package dev.muster.net.host;

import dev.muster.net.config.OverlayConfig;
import dev.muster.net.lb.ForwardTable;
import dev.muster.net.lb.HostTable;
import dev.muster.net.lb.NftablesException;
import dev.muster.net.lb.WrittenTable;
import dev.muster.net.link.HostIpv6;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.KernelException;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Published ports on the host's IPv6 addresses, and the containers' way out over IPv6. No IPv6 setting is changed until
 * the host has such an address, and a container or a published port. A failure here is logged and tried again; it never keeps a port from being served over IPv4. The
 * overlay calls this class under its lock, except {@link #active}.
 */
public final class Ipv6Ports implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Ipv6Ports.class.getName());

    private final OverlayConfig config;
    private final HostLinks links;
    private final HostIpv6 hostIpv6;
    private final Forwarding forwarding;
    private final PortFlows flows;
    private final Supplier<Map<Ipv4, Mac>> egressMembers;
    private @Nullable WrittenTable<HostTable.State> table;
    private @Nullable Wanted wanted;
    private volatile boolean active;
    private boolean inForce;

    /**
     * The state that the host should serve.
     *
     * @param bridges the host's addresses in bridge networks
     * @param tasks the tasks in the ingress network that may have connections
     * @param stopping those of them that are stopping in order
     */
    record Wanted(
            HostTable.State state,
            List<InterfaceAddress> bridges,
            Optional<InterfaceAddress> ingress,
            Set<Ipv4> tasks,
            Set<Ipv4> stopping) {}

    Ipv6Ports(
            OverlayConfig config,
            NetworkNamespace host,
            HostLinks links,
            Forwarding forwarding,
            Supplier<Map<Ipv4, Mac>> egressMembers) {
        this.egressMembers = egressMembers;
        this.forwarding = forwarding;
        this.config = config;
        this.links = links;
        this.hostIpv6 = new HostIpv6(host, links.socket());
        this.flows = new PortFlows(host, links, true);
    }

    /** Whether this host accepts clients over IPv6. */
    public boolean active() {
        return active;
    }

    /** Whether the published ports are forwarded over IPv6 at the moment. */
    public boolean inForce() {
        return inForce;
    }

    void apply(Wanted next) {
        if (!next.equals(wanted)) {
            wanted = next;
            follow();
        }
    }

    /** Applies the state again, for the containers that the egress bridge has now. */
    public void follow() {
        try {
            if (active && wanted != null) {
                enforce(wanted);
            }
        } catch (KernelException | NftablesException | UncheckedIOException e) {
            LOG.log(System.Logger.Level.DEBUG, "ports over IPv6: retrying at the next check", e);
        }
    }

    /** Notices a new IPv6 address of the host, and repairs differences. Returns true if the table was wrong. */
    public boolean repair() {
        var now = wanted;
        if (now == null) {
            return false;
        }
        active = active
                || (config.permissions().contains(OverlayConfig.Permission.IPV6_PORTS) && hostIpv6.hostHasIpv6());
        if (active) {
            enforce(now);
        }
        if (table == null) {
            remove();
        }
        boolean rewritten = table != null && table.check();
        flows.repair(rewritten);
        return rewritten;
    }

    private void enforce(Wanted now) {
        if (table == null
                && now.state.mesh().entries().isEmpty()
                && now.state.hostPorts().isEmpty()
                && now.bridges.isEmpty()
                && egressMembers.get().isEmpty()) {
            return;
        }
        inForce = false;
        table = table == null ? openTable() : table;
        // The table first: it keeps containers away from the host.
        flows.follow(now, table.apply(now.state));
        forwarding.enable(ForwardTable.Version.V6);
        hostIpv6.connect(links.egressLink(), now.state.frame().egress(), egressMembers.get());
        now.ingress.ifPresent(own -> hostIpv6.connect(
                links.ingressLink(), own, now.tasks.stream().collect(Collectors.toMap(task -> task, Mac::new))));
        inForce = true;
    }

    /** Removes what an earlier daemon has made. Forwarding stays on: other programs may need it by now. */
    void remove() {
        if (hostIpv6.isConnected(links.egressLink()) || hostIpv6.isConnected(links.ingressLink())) {
            hostIpv6.disconnect(links.egressLink());
            hostIpv6.disconnect(links.ingressLink());
            try (var left = openTable()) {
                left.remove();
            }
        }
    }

    private WrittenTable<HostTable.State> openTable() {
        return HostTable.openIpv6(hostIpv6.host(), config.tableName());
    }

    @Override
    public void close() {
        if (table != null) {
            table.close();
        }
    }
}
