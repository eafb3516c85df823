package dev.muster.manager.node.dispatcher;

import dev.muster.manager.service.placement.NodeEligibility;
import java.util.function.LongSupplier;

/**
 * Limits how fast nodes are marked as down. If very many are silent, the leader or its network is the likely cause. Replacing
 * all their tasks would then add to its load, and crowd the nodes that are left. One thread.
 */
final class DownLimit {
    /** A fifth of the nodes may be down at once, and any {@linkplain NodeEligibility#CROWD crowd}. */
    private static final double SHARE_AT_ONCE = 0.2;

    /** This share may follow in each second, and at least one node. Of 5,000 nodes, a leader can replace ten per second. */
    private static final double SHARE_PER_SECOND = 0.002;

    private final LongSupplier nanoTime;
    private long lastNanos;

    /** How many nodes were marked lately. It falls with time. */
    private double marked;

    DownLimit(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.lastNanos = nanoTime.getAsLong();
    }

    /** Whether one more of the cluster's nodes may be marked now; counts it if so. */
    boolean admit(int nodes) {
        long now = nanoTime.getAsLong();
        marked = Math.max(0, marked - (now - lastNanos) / 1e9 * Math.max(1, nodes * SHARE_PER_SECOND));
        lastNanos = now;
        if (marked + 1 > Math.max(NodeEligibility.CROWD, nodes * SHARE_AT_ONCE)) {
            return false;
        }
        marked++;
        return true;
    }
}
