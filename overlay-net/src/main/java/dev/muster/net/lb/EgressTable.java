package dev.muster.net.lb;

import dev.muster.net.link.RulesetGeneration;
import dev.muster.net.plan.Mac;
import java.util.Optional;

/**
 * The table that lets containers send frames on the egress bridge to the host only. The ports of containers that
 * publish host-mode ports need it, because they are not isolated: with br_netfilter, the kernel bridges a packet that
 * it has translated to another address on the same bridge. The rule runs before that translation.
 *
 * <p>Not thread-safe: the overlay calls this class under its lock.
 */
public final class EgressTable implements AutoCloseable {
    private final WrittenTable<Mac> table;

    private EgressTable(WrittenTable<Mac> table) {
        this.table = table;
    }

    /**
     * Opens the table in the host's namespace, which the calling thread must be in.
     *
     * @param ports the pattern of the ports' names
     */
    public static EgressTable open(String name, String ports) {
        return new EgressTable(
                new WrittenTable<>(Nftables.open(), RulesetGeneration.open(), "bridge " + name, new Text(name, ports)));
    }

    private record Text(String name, String ports) implements WrittenTable.Text<Mac> {
        /** ARP queries are broadcast, and reach the host only: no port is flooded. */
        @Override
        public String whole(Mac host) {
            return """
                table bridge %1$s
                delete table bridge %1$s
                table bridge %1$s {
                  chain arriving {
                    type filter hook prerouting priority -200; policy accept;
                    iifname "%2$s" ether daddr != { %3$s, ff:ff:ff:ff:ff:ff } drop
                  }
                }
                """.formatted(name, ports, host);
        }

        @Override
        public Optional<String> changes(Mac before, Mac after) {
            return before.equals(after) ? Optional.of("") : Optional.empty();
        }
    }

    /** Writes or repairs the table, for a bridge with this hardware address. */
    public void apply(Mac host) {
        table.apply(host);
    }

    /** Removes the table; nothing happens if there is none. */
    public void remove() {
        table.remove();
    }

    @Override
    public void close() {
        table.close();
    }
}
