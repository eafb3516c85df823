package dev.muster.net.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A node's part in leases, as its kernel needs it.
 *
 * @param takesPart whether it has a guarded task, or is a witness, if only of a revoked lease
 * @param granted the addresses at which it answers
 * @param homes the data path addresses of the hosts that get those answers
 * @param witnesses the addresses that its own guards ask, each with the data path address of its host
 */
public record LeaseTables(boolean takesPart, Set<Ipv4> granted, Set<Ipv4> homes, Map<Ipv4, Ipv4> witnesses) {
    public static final LeaseTables NONE = new LeaseTables(false, Set.of(), Set.of(), Map.of());

    /** A node never answers its own guards, even if it has an outdated grant of the same address. */
    public LeaseTables {
        var others = new HashSet<>(granted);
        others.removeAll(witnesses.keySet());
        granted = Set.copyOf(others);
        homes = Set.copyOf(homes);
        witnesses = Map.copyOf(witnesses);
    }

    /** The addresses to which this node sends, each with the data path address of its host. */
    public Map<Ipv4, Ipv4> neighbours() {
        var all = new HashMap<>(witnesses);
        homes.forEach(home -> all.put(home, home));
        return all;
    }

    public Set<Ipv4> hosts() {
        return Set.copyOf(neighbours().values());
    }
}
