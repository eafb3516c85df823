package dev.muster.net.plan;

import dev.muster.api.network.Subnet;
import java.util.Optional;
import java.util.Set;

/**
 * Addresses on the egress bridge. The first address of the subnet is the bridge's own. The others are assigned in
 * sequence, so that an address is reused late.
 */
public final class EgressPool {
    private static final int GATEWAY = 1;

    private EgressPool() {}

    public static InterfaceAddress gateway(Subnet subnet) {
        return new InterfaceAddress(Ipv4.of(subnet.first() + GATEWAY), subnet.prefixBits());
    }

    /**
     * The next free address.
     *
     * @param last the one given before
     * @return absent when all are used
     */
    public static Optional<Ipv4> next(Subnet subnet, Set<Ipv4> used, Optional<Ipv4> last) {
        int capacity = (int) Math.min(subnet.size() - 1, Integer.MAX_VALUE) - GATEWAY - 1;
        boolean continues = last.isPresent() && subnet.contains(last.get().number());
        int start = continues ? (int) (last.get().number() - subnet.first()) - GATEWAY : 0;
        for (int i = 0; i < capacity; i++) {
            var candidate = Ipv4.of(subnet.first() + GATEWAY + 1 + (start + i) % capacity);
            if (!used.contains(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }
}
