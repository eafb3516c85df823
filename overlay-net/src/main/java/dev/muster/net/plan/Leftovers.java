package dev.muster.net.plan;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides which ports to delete explicitly. A port disappears by itself, cheaply and together with others, when its
 * container's namespace ends. Deleting it is slow, under the kernel lock that every other change of links needs. So
 * a port is deleted only if it is still there at the second check, which means that something keeps its namespace
 * alive.
 */
public final class Leftovers {
    private Set<Ipv4> seen = Set.of();
    /** True at first, because an earlier daemon may have left ports. */
    private boolean expected = true;

    /** Notes that a port is about to disappear. */
    public void expect() {
        expected = true;
    }

    /** Whether a check is needed. */
    public boolean any() {
        return expected || !seen.isEmpty();
    }

    /**
     * Records one check.
     *
     * @param present the ports that belong to no sandbox
     * @return the ports that were also present at the previous check
     */
    public SortedSet<Ipv4> due(Set<Ipv4> present) {
        var due = new TreeSet<>(present);
        due.retainAll(seen);
        seen = new TreeSet<>(present);
        seen.removeAll(due);
        expected = false;
        return due;
    }
}
