package dev.muster.net.overlay;

import dev.muster.api.NetworkEndpoint;
import dev.muster.net.link.Connections;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.DerivedIpv6;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.ServicePlan;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Ends the balanced TCP connections to a network's tasks that are gone: those that have ended, that are fenced, or that
 * managers have given up or have lost contact with, on a host that does not answer either. The overlay calls this class under its lock.
 */
final class LostStreams {
    /** The addresses of the tasks that may have connections, by task id. */
    private Map<String, Ipv4> reachable = Map.of();

    private Set<String> lostBefore = Set.of();

    /** @param translating the namespace whose rules balance the connections; they must be in force for these tables */
    void follow(NetworkTables tables, Set<String> silentHosts, NetworkNamespace translating) {
        var lost = tables.endpoints().values().stream()
                .filter(task -> task.getFenced()
                        || ((task.getNodeDown() || !runs(task)) && silentHosts.contains(task.getUnderlayAddress())))
                .collect(Collectors.toMap(NetworkEndpoint::getTaskId, ServicePlan::address));
        var next = tables.endpoints().values().stream()
                .filter(task -> !lost.containsKey(task.getTaskId()))
                .filter(task -> runs(task) || task.getStopping() || reachable.containsKey(task.getTaskId()))
                .collect(Collectors.toMap(NetworkEndpoint::getTaskId, ServicePlan::address));
        var gone = new HashMap<>(lost);
        gone.keySet().removeAll(lostBefore);
        gone.putAll(reachable);
        gone.keySet().removeAll(next.keySet());
        if (!gone.isEmpty()) {
            translating.run(() -> forget(tables, Set.copyOf(gone.values())));
        }
        reachable = next;
        lostBefore = Set.copyOf(lost.keySet());
    }

    private static boolean runs(NetworkEndpoint task) {
        return ServicePlan.takesClients(task) || task.getStarting();
    }

    private static void forget(NetworkTables tables, Set<Ipv4> tasks) {
        Connections.forgetStreams(tasks);
        if (tables.ingress() || tables.ipv6().isPresent()) {
            Function<byte[], Optional<Ipv4>> named = octets -> tables.ingress()
                    ? DerivedIpv6.of(octets).map(DerivedIpv6::address)
                    : tables.ipv6().flatMap(ipv6 -> ipv6.ipv4(octets));
            Connections.forgetIpv6Streams(
                    octets -> named.apply(octets).filter(tasks::contains).isPresent());
        }
    }
}
