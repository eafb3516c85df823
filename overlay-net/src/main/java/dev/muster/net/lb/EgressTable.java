package dev.muster.net.lb;

import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Mac;

/**
 * The table that lets containers send frames on the egress bridge to the host only. The ports of containers that
 * publish host-mode ports need it, because they are not isolated: with br_netfilter, the kernel bridges a packet that
 * it has translated to another address on the same bridge. The rule runs before that translation.
 */
public final class EgressTable {
    private EgressTable() {}

    /**
     * Opens the table. Its state is the bridge's hardware address.
     *
     * @param ports the pattern of the ports' names
     */
    public static WrittenTable<Mac> open(NetworkNamespace host, String name, String ports) {
        // ARP queries are broadcast, and reach the host only: no port is flooded.
        return new WrittenTable<>(host, "bridge " + name, own -> """
                table bridge %1$s
                delete table bridge %1$s
                table bridge %1$s {
                  chain arriving {
                    type filter hook prerouting priority -200; policy accept;
                    iifname "%2$s" ether daddr != { %3$s, ff:ff:ff:ff:ff:ff } drop
                  }
                }
                """.formatted(name, ports, own));
    }
}
