package dev.muster.net.overlay;

import dev.muster.net.link.Connections;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.ServicePlan;
import dev.muster.net.plan.UdpTargets;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the UDP flows to a network's virtual addresses follow its rules. The overlay calls this class under its lock. */
final class VipFlows {
    private final NetworkNamespace namespace;

    /** Null: any flow may be wrong. */
    private @Nullable UdpTargets<Ipv4> inForce;

    VipFlows(NetworkNamespace namespace) {
        this.namespace = namespace;
    }

    /** Notes that the rules may have been missing for a while. */
    void invalidate() {
        inForce = null;
    }

    boolean stale() {
        return inForce == null;
    }

    /** To be called when the rules for this balance are in force. */
    void follow(NetworkTables tables, Balance<Ipv4> balance) {
        var next = new UdpTargets<>(balance.entries(), ServicePlan.stopping(tables));
        boolean outdated = inForce == null || next.outdates(inForce);
        inForce = null;
        if (outdated && !tables.ingress()) {
            namespace.run(() -> {
                Connections.forgetDatagrams(false, flow -> isStale(flow, tables, next));
                if (tables.ipv6().isPresent()) {
                    Connections.forgetDatagrams(true, flow -> isStale(flow, tables, next));
                }
            });
        }
        inForce = next;
    }

    private static boolean isStale(Connections.Flow flow, NetworkTables tables, UdpTargets<Ipv4> targets) {
        var vip = named(flow.destination(), tables);
        if (!flow.redirected()) {
            return vip.filter(targets::serves).isPresent();
        }
        // A task that calls itself does so from the node's address, which may have changed.
        var caller = named(flow.translatedSource(), tables);
        if (!caller.equals(named(flow.source(), tables))
                && !caller.equals(Optional.of(tables.nodeAddress().address()))) {
            return true;
        }
        return vip.flatMap(key -> named(flow.server(), tables).filter(task -> targets.allows(key, task, 0)))
                .isEmpty();
    }

    /** The IPv4 address by which the tables name an address of either version. */
    private static Optional<Ipv4> named(InetSocketAddress end, NetworkTables tables) {
        var octets = end.getAddress().getAddress();
        return octets.length == 4 ? Optional.of(Ipv4.of(octets)) : tables.ipv6().flatMap(ipv6 -> ipv6.ipv4(octets));
    }
}
