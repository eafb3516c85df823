package dev.muster.manager.service.placement;

import dev.muster.api.GenericResource;
import dev.muster.api.container.DeviceNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Generic resources of one node that nobody holds: a number of each discrete kind, the names of each named kind.
 * Mutable, one thread.
 */
public final class GenericPool {
    private final Map<String, Long> discrete = new TreeMap<>();
    private final Map<String, TreeSet<String>> named = new TreeMap<>();

    /** A pool of all that a node has. */
    public GenericPool(List<GenericResource> all) {
        add(all);
    }

    GenericPool copy() {
        var copy = new GenericPool(List.of());
        copy.discrete.putAll(discrete);
        named.forEach((kind, names) -> copy.named.put(kind, new TreeSet<>(names)));
        return copy;
    }

    /** Keeps only the resources that are in both pools. */
    void keepCommon(GenericPool other) {
        discrete.replaceAll((kind, count) -> Math.min(count, other.discrete.getOrDefault(kind, 0L)));
        named.forEach((kind, names) -> names.retainAll(other.named.getOrDefault(kind, new TreeSet<>())));
    }

    /** Gives resources back. */
    public void add(List<GenericResource> resources) {
        for (var resource : resources) {
            if (resource.hasNamed()) {
                named.computeIfAbsent(resource.getKind(), _ -> new TreeSet<>()).add(resource.getNamed());
            } else {
                discrete.merge(resource.getKind(), resource.getDiscrete(), Long::sum);
            }
        }
    }

    /**
     * Subtracts the resources that a task holds. Those that the node no longer has count against those that it still
     * has.
     */
    public void take(List<GenericResource> held) {
        for (var resource : held) {
            if (resource.hasNamed()) {
                var names = named.get(resource.getKind());
                if (names != null) {
                    names.remove(resource.getNamed());
                }
            } else {
                discrete.merge(resource.getKind(), -resource.getDiscrete(), Long::sum);
            }
        }
    }

    /** Whether a reservation, which asks for numbers of a kind or for single ones by name, could be met. */
    public boolean covers(List<GenericResource> wanted) {
        if (wanted.isEmpty()) {
            return true;
        }
        var totals = new TreeMap<String, Long>();
        for (var resource : wanted) {
            if (resource.hasNamed()
                    && !named.getOrDefault(resource.getKind(), new TreeSet<>()).contains(resource.getNamed())) {
                return false;
            }
            totals.merge(resource.getKind(), resource.hasNamed() ? 1 : resource.getDiscrete(), Long::sum);
        }
        // Any vendor's devices must also suffice for the parts that name a vendor.
        return totals.keySet().stream()
                .allMatch(kind -> available(kind)
                        >= totals.entrySet().stream()
                                .filter(part -> DeviceNames.meets(part.getKey(), kind))
                                .mapToLong(Map.Entry::getValue)
                                .sum());
    }

    /** Meets the reservation and returns what the task holds from now on; empty, and nothing taken, if it cannot. */
    public Optional<List<GenericResource>> claim(List<GenericResource> wanted) {
        if (wanted.isEmpty()) {
            return Optional.of(List.of());
        }
        if (!covers(wanted)) {
            return Optional.empty();
        }
        var claimed = new ArrayList<GenericResource>();
        // Names first, then vendors, or a less exact part could take what they need.
        for (var resource : wanted.stream()
                .sorted(Comparator.comparing(GenericResource::hasDiscrete)
                        .thenComparing(part -> DeviceNames.kind(part)
                                .filter(kind -> !DeviceNames.isKind(kind))
                                .isPresent()))
                .toList()) {
            var part = pick(resource);
            take(part);
            claimed.addAll(part);
        }
        return Optional.of(List.copyOf(claimed));
    }

    private List<GenericResource> pick(GenericResource wanted) {
        var names = wanted.hasNamed()
                ? List.<GenericResource>of()
                : free(wanted.getKind()).limit(wanted.getDiscrete()).toList();
        return names.isEmpty() ? List.of(wanted) : names;
    }

    /** The named resources that can meet a reservation of this kind. */
    private Stream<GenericResource> free(String kind) {
        return named.entrySet().stream()
                .filter(entry -> DeviceNames.meets(entry.getKey(), kind))
                .flatMap(entry -> entry.getValue().stream()
                        .map(name -> GenericResource.newBuilder()
                                .setKind(entry.getKey())
                                .setNamed(name)
                                .build()));
    }

    long available(String kind) {
        long names = named.entrySet().stream()
                .filter(entry -> DeviceNames.meets(entry.getKey(), kind))
                .mapToLong(entry -> entry.getValue().size())
                .sum();
        return names == 0 ? discrete.getOrDefault(kind, 0L) : names;
    }
}
