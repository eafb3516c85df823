package dev.muster.net.plan;

import java.util.Set;

/** The backends that together get a fixed share of new connections, from 1 to 99 percent. Others get the rest. */
public record CanaryShare(Set<Ipv4> tasks, int percent) {
    /** All backends get the same. */
    public static final CanaryShare NONE = new CanaryShare(Set.of(), 0);
}
