package dev.muster.net.lb;

import dev.muster.net.link.NetworkNamespace;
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
 */
public final class VipTable {
    private VipTable() {}

    /**
     * The content of the table.
     *
     * @param node this node's address in the network
     * @param local addresses of this node's containers
     */
    public record State(Ipv4 node, Balance<Ipv4> vips, Set<Ipv4> local) {}

    public static WrittenTable<State> open(NetworkNamespace network) {
        return open(network, new VipText(IpVersion.V4));
    }

    /** The table for the network's IPv6 addresses. */
    public static WrittenTable<State> openIpv6(NetworkNamespace network, Ipv6Addresses ipv6) {
        return open(network, new VipText(IpVersion.ipv6(ipv6::text)));
    }

    private static WrittenTable<State> open(NetworkNamespace network, VipText text) {
        return new WrittenTable<>(network, text.table(), text);
    }
}
