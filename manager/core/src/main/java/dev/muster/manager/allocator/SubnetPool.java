package dev.muster.manager.allocator;

import dev.muster.api.network.Subnet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Allocates subnets from address pools, in order and wrapping around, and skips those that overlap. Mutable. */
final class SubnetPool {
    private final List<Subnet> pools;
    private final int prefixBits;
    private final List<Subnet> taken = new ArrayList<>();
    private final List<Avoided> avoided = new ArrayList<>();
    private Optional<Subnet> cursor;

    /** Subnets to avoid if possible. */
    interface Avoided {
        /** An avoided subnet that overlaps the given one. */
        Optional<Subnet> overlapping(Subnet subnet);
    }

    /**
     * @param prefixBits the size of the subnets
     * @param cursor the subnet given last
     */
    SubnetPool(List<Subnet> pools, int prefixBits, Optional<Subnet> cursor) {
        this.pools = List.copyOf(pools);
        this.prefixBits = prefixBits;
        this.cursor = cursor;
    }

    /** Marks a subnet as in use. */
    void take(Subnet subnet) {
        taken.add(subnet);
    }

    /**
     * Avoids these subnets as long as others are free, although the cluster does not use them. If not all such
     * preferences can be met, the last one added is dropped first.
     */
    void avoid(Avoided subnets) {
        avoided.add(0, subnets);
    }

    /** Like {@link #avoid}. A subnet that contains all pools cannot be avoided, and is left out. */
    void avoidAll(List<Subnet> subnets) {
        var avoidable = subnets.stream()
                .filter(subnet -> pools.stream().anyMatch(subnet::overlaps)
                        && !pools.stream().allMatch(subnet::contains))
                .toList();
        avoid(candidate -> avoidable.stream().filter(candidate::overlaps).findFirst());
    }

    /** A subnet in use that overlaps this one. */
    Optional<Subnet> conflict(Subnet subnet) {
        return taken.stream().filter(subnet::overlaps).findFirst();
    }

    /** The next free subnet; empty if there is none. */
    Optional<Subnet> next() {
        for (int kept = 0; kept < avoided.size(); kept++) {
            var found = next(avoided.subList(kept, avoided.size()));
            if (found.isPresent()) {
                return found;
            }
        }
        return next(List.of());
    }

    /**
     * The last free subnet of another size; empty if there is none. It is taken from the end because users and most
     * tutorials choose subnets at the front, and so that the order of the other subnets stays the same.
     */
    Optional<Subnet> last(int otherPrefixBits) {
        var others = new SubnetPool(pools, otherPrefixBits, Optional.empty());
        for (long index = others.total() - 1; index >= 0; index--) {
            var candidate = others.at(index);
            if (conflict(candidate, avoided).isEmpty()) {
                take(candidate);
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    private Optional<Subnet> conflict(Subnet subnet, List<Avoided> leftOut) {
        return conflict(subnet)
                .or(() -> leftOut.stream()
                        .flatMap(some -> some.overlapping(subnet).stream())
                        .findFirst());
    }

    private Optional<Subnet> next(List<Avoided> leftOut) {
        long total = total();
        long start = cursor.map(given -> index(given) + 1).orElse(0L);
        for (long step = 0; step < total; step++) {
            long index = (start + step) % total;
            var candidate = at(index);
            var conflict = conflict(candidate, leftOut);
            if (conflict.isEmpty()) {
                take(candidate);
                cursor = Optional.of(candidate);
                return cursor;
            }
            // Skip a large overlapping subnet in one step.
            step += Math.max(
                    0,
                    Math.min(conflict.get().last() - candidate.last(), remainingInPool(index))
                            >> (Integer.SIZE - prefixBits));
        }
        return Optional.empty();
    }

    int prefixBits() {
        return prefixBits;
    }

    /** The prefix length of the largest pool. */
    int largestPoolBits() {
        return pools.stream().mapToInt(Subnet::prefixBits).min().orElse(prefixBits);
    }

    Optional<Subnet> cursor() {
        return cursor;
    }

    private long total() {
        return pools.stream().mapToLong(this::count).sum();
    }

    private long count(Subnet pool) {
        return prefixBits < pool.prefixBits() ? 0 : 1L << (prefixBits - pool.prefixBits());
    }

    private Subnet at(long index) {
        long left = index;
        for (var pool : pools) {
            if (left < count(pool)) {
                return new Subnet(pool.first() + (left << (Integer.SIZE - prefixBits)), prefixBits);
            }
            left -= count(pool);
        }
        throw new IndexOutOfBoundsException("subnet " + index);
    }

    /** How many addresses of its pool come after the subnet with this index. */
    private long remainingInPool(long index) {
        var subnet = at(index);
        return pools.stream()
                .filter(pool -> pool.contains(subnet.first()))
                .mapToLong(pool -> pool.last() - subnet.last())
                .findFirst()
                .orElse(0);
    }

    /** The subnet's position in the order; before the first position if it is in none of the pools. */
    private long index(Subnet subnet) {
        long before = 0;
        for (var pool : pools) {
            if (pool.contains(subnet.first())) {
                return before + ((subnet.first() - pool.first()) >> (Integer.SIZE - prefixBits));
            }
            before += count(pool);
        }
        return -1;
    }
}
