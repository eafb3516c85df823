package dev.muster.manager.monitoring.metrics;

import dev.muster.api.Meta;
import dev.muster.api.Timestamps;
import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which objects have their own series: the oldest ones, up to a number that Prometheus can handle. The rest
 * share one series, so that Prometheus' memory does not depend on how many objects users create. Immutable.
 */
record OwnLabels(Set<String> others) {
    static final int MAX = 10_000;
    static final String OTHER = "other";

    static <T> OwnLabels of(Collection<T> objects, Function<T, String> id, Function<T, Meta> meta) {
        if (objects.size() <= MAX) {
            return new OwnLabels(Set.of());
        }
        return new OwnLabels(objects.stream()
                .sorted(Comparator.comparing((T object) ->
                                Timestamps.instant(meta.apply(object).getCreatedAt()))
                        .thenComparing(id))
                .skip(MAX)
                .map(id)
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** The label value for the object with this id and name. */
    String of(String id, String name) {
        return others.contains(id) ? OTHER : name;
    }

    /** The number of objects without their own series. */
    int dropped() {
        return others.size();
    }
}
