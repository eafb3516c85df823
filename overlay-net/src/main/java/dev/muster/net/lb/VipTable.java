package dev.muster.net.lb;

import dev.muster.net.link.RulesetGeneration;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Ipv6Addresses;
import java.util.Set;

/**
 * The virtual addresses of one network on one node, in the network's hidden namespace. New connections to a virtual
 * address go to its tasks in turn, and established connections stay with their task. An address without tasks is not
 * translated and reaches the bridge itself, where nothing listens, so the kernel refuses the connection immediately.
 *
 * <p>A connection that a task has not answered is forgotten after a second, just before the client retries, so the
 * retry can reach another task. A client that is its own backend would get an answer from itself, so such connections
 * get the node's address as source.
 *
 * <p>Not thread-safe: the owner of the network calls it.
 */
public final class VipTable implements AutoCloseable {
    private final WrittenTable<State> table;

    /**
     * The content of the table.
     *
     * @param node this node's address in the network
     * @param local addresses of this node's containers
     */
    public record State(Ipv4 node, Balance<Ipv4> vips, Set<Ipv4> local) {}

    private VipTable(WrittenTable<State> table) {
        this.table = table;
    }

    /** Opens the table in the network's namespace, which the calling thread must be in. */
    public static VipTable open() {
        return open(IpVersion.V4);
    }

    /** Likewise opens the table for the network's IPv6 addresses. */
    public static VipTable openIpv6(Ipv6Addresses ipv6) {
        return open(IpVersion.ipv6(ipv6::text));
    }

    private static VipTable open(IpVersion version) {
        var text = new VipText(version);
        return new VipTable(new WrittenTable<>(Nftables.open(), RulesetGeneration.open(), text.table(), text));
    }

    /**
     * Applies the state. It writes only the differences, or the whole table if the current content is unknown or
     * another program has changed it. Returns true in that case.
     */
    public boolean apply(State next) {
        return table.apply(next);
    }

    /** Repairs the table if another program has changed it. Returns true in that case. */
    public boolean check() {
        return table.check();
    }

    @Override
    public void close() {
        table.close();
    }
}
