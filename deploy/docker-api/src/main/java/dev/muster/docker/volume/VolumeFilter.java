package dev.muster.docker.volume;

import dev.muster.api.Filter;
import dev.muster.docker.request.Pruning;
import dev.muster.http.HttpFailure;
import dev.muster.worker.volume.Volume;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Selects volumes by a client's filters. Values of one key are alternatives; labels must all match. */
public final class VolumeFilter {
    private VolumeFilter() {}

    /** @param used names of the volumes that tasks use */
    static Predicate<Volume> of(List<Filter> filters, Set<String> used) {
        Predicate<Volume> all = _ -> true;
        for (Filter filter : filters) {
            List<String> values = filter.getValuesList();
            all = all.and(
                    switch (filter.getKey()) {
                        case "name" -> volume -> values.stream().anyMatch(volume.name()::contains);
                        case "driver" -> volume -> values.contains(volume.driver());
                        case "label" -> volume -> values.stream().allMatch(one -> Pruning.has(volume.labels(), one));
                        case "dangling" -> {
                            boolean unused = isTrue(filter);
                            yield volume -> used.contains(volume.name()) != unused;
                        }
                        default -> throw new HttpFailure(400, "invalid filter '" + filter.getKey() + "'");
                    });
        }
        return all;
    }

    /** The single value of a boolean filter. */
    public static boolean isTrue(Filter filter) {
        String word = filter.getValuesCount() == 1 ? filter.getValues(0) : "";
        return switch (word) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default ->
                throw new HttpFailure(
                        400,
                        "invalid filter '" + filter.getKey() + "=" + filter.getValuesList()
                                + "': expected true or false");
        };
    }
}
