package dev.muster.net.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where UDP flows may lead. A flow stays with its task while that task takes new flows, or is stopping in order.
 *
 * @param <K> a virtual address, or a published port
 * @param targets where new flows go
 * @param stopping the tasks that keep the flows that they have
 */
public record UdpTargets<K>(Map<K, Slots> targets, Set<Ipv4> stopping) {
    private static final Slots NONE = new Slots(List.of(), 0);

    /** Whether new flows are translated. */
    public boolean serves(K key) {
        return !targets.getOrDefault(key, NONE).backends().isEmpty();
    }

    /** Whether a flow may go on to this address and port. */
    public boolean allows(K key, Ipv4 server, int port) {
        var slots = targets.getOrDefault(key, NONE);
        return stopping.contains(server)
                || (slots.backends().contains(server) && (slots.targetPort() == 0 || slots.targetPort() == port));
    }

    /** Whether a flow that was right before may be wrong now. */
    public boolean outdates(UdpTargets<K> before) {
        return !stopping.containsAll(before.stopping)
                || targets.keySet().stream().anyMatch(key -> serves(key) && !before.serves(key))
                || before.targets.entrySet().stream().anyMatch(entry -> drops(entry.getKey(), entry.getValue()));
    }

    private boolean drops(K key, Slots before) {
        var now = targets.getOrDefault(key, NONE);
        if (now.equals(before)) {
            return false;
        }
        var kept = now.targetPort() == before.targetPort() ? Set.copyOf(now.backends()) : Set.<Ipv4>of();
        return before.backends().stream().anyMatch(task -> !kept.contains(task) && !stopping.contains(task));
    }
}
