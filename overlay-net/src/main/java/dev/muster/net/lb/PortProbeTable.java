package dev.muster.net.lb;

import dev.muster.net.lb.HostTable.Target;
import dev.muster.net.plan.Ipv4;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A temporary table that records the datagrams of one port check, before and after all other chains of the input hook,
 * and then drops them. It belongs to its context's socket, if there is one, so the kernel removes it if the process
 * dies.
 */
public final class PortProbeTable implements AutoCloseable {
    /** Eight zeros and the marker. Neither VXLAN nor WireGuard accepts a header of zeros. */
    private static final int PAYLOAD_BYTES = 16;

    /** A packet's priority means nothing on the input hook. Unlike its mark, firewalls and routes do not read it. */
    private static final String PRIORITY = "6d75:7374";

    /** Matches a probe that such a table expects. It is too short to hold a frame. */
    static final String EXPECTED = "udp length " + (8 + PAYLOAD_BYTES) + " meta priority " + PRIORITY;

    private static final Pattern ELEMENT = Pattern.compile("(\\d+\\.\\d+\\.\\d+\\.\\d+) \\. (\\d+)");

    private final Nftables nftables;
    private final String table;

    private PortProbeTable(Nftables nftables, String table) {
        this.nftables = nftables;
        this.table = table;
    }

    /** The datagram that a table with this marker records. */
    public static ByteBuffer payload(long marker) {
        return ByteBuffer.allocate(PAYLOAD_BYTES).putLong(8, marker);
    }

    /**
     * Creates the table in the namespace of the calling thread.
     *
     * @param own the address to which the peers send
     * @throws NftablesException if the host cannot have such a table
     */
    public static PortProbeTable open(long marker, Ipv4 own, Collection<Ipv4> peers, Collection<Integer> ports) {
        var table = "ip muster-ports-" + Long.toHexString(marker);
        var probe = "udp dport { %s } @th,128,64 0x%x ip daddr %s ip saddr { %s }"
                .formatted(list(ports), marker, own, list(peers));
        var nftables = Nftables.open();
        var flags = nftables.keepsSocket() ? "flags owner" : "";
        try {
            // Connection tracking stores a flow at the highest priority, so a dropped probe leaves no entry.
            nftables.run("""
                table %1$s {
                  %5$s
                  set arrived { type ipv4_addr . inet_service; flags dynamic; size %3$d; }
                  set passed { type ipv4_addr . inet_service; flags dynamic; size %3$d; }
                  chain earliest {
                    type filter hook input priority -2147483000; policy accept;
                    %2$s meta priority set %4$s add @arrived { ip saddr . udp dport }
                  }
                  chain latest {
                    type filter hook input priority 2147483000; policy accept;
                    %2$s add @passed { ip saddr . udp dport } drop
                  }
                }
                """.formatted(table, probe, 2 * peers.size() * ports.size(), PRIORITY, flags));
        } catch (RuntimeException e) {
            nftables.close();
            throw e;
        }
        return new PortProbeTable(nftables, table);
    }

    private static String list(Collection<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** The senders and ports of the probes that have come to the input hook. */
    public Set<Target> arrived() {
        return elements("arrived");
    }

    /** Those of them that no firewall of the host has dropped. */
    public Set<Target> passed() {
        return elements("passed");
    }

    private Set<Target> elements(String set) {
        return ELEMENT.matcher(nftables.run("list set " + table + " " + set))
                .results()
                .map(found -> new Target(Ipv4.parse(found.group(1)), Integer.parseInt(found.group(2))))
                .collect(Collectors.toSet());
    }

    /** Does not rely on the socket's end, because a process that is just starting holds a copy of the socket. */
    @Override
    public void close() {
        try (nftables) {
            nftables.run("delete table " + table);
        }
    }
}
