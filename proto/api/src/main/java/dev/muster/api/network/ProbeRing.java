package dev.muster.api.network;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Who probes whom. The nodes of the ingress network form a ring in the order of their ids, and each is watched by the next few.
 * So a node's probes, and the reports about it, do not grow with the cluster. Pure.
 */
public final class ProbeRing {
    /** A candidate for a floating address pings the other candidates, and managers up to this number, to tell who is cut off. */
    public static final int ADDRESS_PEERS = 3;

    /** In most clusters, that is every other node. */
    private static final int WATCHERS = 16;

    private ProbeRing() {}

    /** Those that probe this node. */
    public static <T> List<T> watchers(SortedMap<String, T> ring, String nodeId) {
        if (!ring.containsKey(nodeId)) {
            return List.of();
        }
        return Stream.concat(ring.tailMap(nodeId).values().stream(), ring.values().stream())
                .skip(1)
                .limit(Math.min(WATCHERS, ring.size() - 1))
                .toList();
    }

    /** Those that this node probes. */
    public static <T> List<T> watched(SortedMap<String, T> ring, String nodeId) {
        return watchers(ring.reversed(), nodeId);
    }
}
