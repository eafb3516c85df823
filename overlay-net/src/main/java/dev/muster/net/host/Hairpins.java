package dev.muster.net.host;

import dev.muster.net.config.OverlayConfig;
import dev.muster.net.lb.EgressTable;
import dev.muster.net.lb.NftablesException;
import dev.muster.net.lb.WrittenTable;
import dev.muster.net.link.HostLinks;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.util.Set;

/**
 * Lets the containers of this host reach its host-mode ports. A container's port on the egress bridge is isolated
 * unless it publishes such a port, or has links, and the {@link EgressTable} is in force. The overlay calls this class under its lock.
 */
final class Hairpins implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Hairpins.class.getName());

    private final HostLinks links;
    private final WrittenTable<Mac> table;
    private Set<Ipv4> open = Set.of();
    private boolean written;

    Hairpins(OverlayConfig config, NetworkNamespace host, HostLinks links) {
        this.links = links;
        this.table = EgressTable.open(host, config.tableName(), links.egressPortNames());
    }

    /**
     * Opens the ports of these containers, and repairs the table. It is removed when no container needs it.
     *
     * @throws NftablesException if the kernel refuses the table; all ports are isolated then
     */
    void repair(Ipv4 gateway, Set<Ipv4> publishers) {
        try {
            if (!publishers.isEmpty()) {
                table.apply(new Mac(gateway));
                written = true;
            }
        } catch (NftablesException e) {
            links.hairpins(Set.of());
            throw e;
        }
        links.hairpins(publishers);
        if (publishers.isEmpty() && written) {
            table.remove();
            written = false;
        }
    }

    /** The same without failing: a port must open for other hosts in any case. The periodic check reports the failure. */
    void follow(Ipv4 gateway, Set<Ipv4> publishers) {
        try {
            if (!publishers.equals(open)) {
                open = publishers;
                repair(gateway, publishers);
            }
        } catch (NftablesException e) {
            LOG.log(System.Logger.Level.DEBUG, "retrying at the next check: {0}", e.getMessage());
        }
    }

    void remove() {
        try {
            table.remove();
        } catch (NftablesException e) {
            LOG.log(System.Logger.Level.DEBUG, "this kernel has no nftables support for bridges: {0}", e.getMessage());
        }
    }

    @Override
    public void close() {
        table.close();
    }
}
