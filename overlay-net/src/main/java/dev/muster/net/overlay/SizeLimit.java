package dev.muster.net.overlay;

import dev.muster.api.network.NetworkMtu;
import dev.muster.net.lb.SegmentSizeTable;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.repair.KernelErrors;

/**
 * Keeps a network's packets small enough for this host's link, where the network's MTU is too large for it. The links
 * keep that MTU, so they still receive everything. VXLAN would drop a large packet that forbids fragments, as most
 * datagrams do, so the containers' routes get a smaller MTU, and the containers fragment. The overlay calls this class
 * under its lock.
 */
final class SizeLimit {
    private static final int NONE = 0;

    /** An earlier daemon has set a limit. */
    private static final int UNKNOWN = -1;

    private final NetworkNamespace network;
    private int limit;

    SizeLimit(NetworkNamespace network, boolean adopted) {
        this.network = network;
        this.limit = adopted && SegmentSizeTable.exists(network) ? UNKNOWN : NONE;
    }

    /** Returns true if the containers' routes need another MTU. */
    boolean follow(NetworkTables tables, int linkMtu) {
        int fitting = NetworkMtu.fitting(tables.network().getSpec(), linkMtu);
        int next = fitting < tables.mtu(linkMtu) ? fitting : NONE;
        if (next == limit) {
            return false;
        }
        limit = next;
        KernelErrors.tolerate("the size of TCP segments in network " + tables.name(), () -> {
            if (next == NONE) {
                SegmentSizeTable.remove(network);
            } else {
                SegmentSizeTable.write(network, next);
            }
        });
        return true;
    }

    /** 0: that of the link. */
    int routeMtu() {
        return Math.max(limit, NONE);
    }
}
