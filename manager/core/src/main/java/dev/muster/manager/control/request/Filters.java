package dev.muster.manager.control.request;

import dev.muster.api.Filter;
import dev.muster.api.text.LetterCase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The filters of a list request. Values of one key are alternatives; labels must all match. One thread. */
public final class Filters {
    private final Map<String, List<String>> values = new LinkedHashMap<>();

    private final Map<String, NavigableSet<String>> prefixes = new HashMap<>();

    private Filters() {}

    /** Refuses keys that the list does not know. */
    public static Filters of(Collection<Filter> filters, Set<String> known) {
        var result = new Filters();
        for (var filter : filters) {
            if (!known.contains(filter.getKey())) {
                throw ControlFailure.invalid("invalid filter '" + filter.getKey() + "'");
            }
            result.values
                    .computeIfAbsent(filter.getKey(), key -> new ArrayList<>())
                    .addAll(filter.getValuesList());
        }
        return result;
    }

    public boolean has(String key) {
        return !values.getOrDefault(key, List.of()).isEmpty();
    }

    public List<String> values(String key) {
        return values.getOrDefault(key, List.of());
    }

    /** Whether no value was given, or one of them fits. */
    public boolean any(String key, Predicate<String> fits) {
        return !has(key) || values(key).stream().anyMatch(fits);
    }

    public boolean prefix(String key, String actual) {
        if (!has(key)) {
            return true;
        }
        String nearest = prefixes(key).floor(actual);
        return nearest != null && actual.startsWith(nearest);
    }

    /** The objects whose ids pass the filter {@code id}, by id. The others are not looked at. */
    public <T> Collection<T> withId(SortedMap<String, T> objects) {
        if (!has("id")) {
            return objects.values();
        }
        var found = new ArrayList<T>();
        prefixes("id").forEach(prefix -> found.addAll(Lookup.withPrefix(objects, prefix)));
        return found;
    }

    /** The values of which none begins with another. */
    private NavigableSet<String> prefixes(String key) {
        return prefixes.computeIfAbsent(key, _ -> {
            var shortest = new TreeSet<String>();
            for (String value : new TreeSet<>(values(key))) {
                if (shortest.isEmpty() || !value.startsWith(shortest.last())) {
                    shortest.add(value);
                }
            }
            return shortest;
        });
    }

    /** Names are compared case-insensitively, as they are when they are assigned. */
    public boolean namePrefix(String key, String actual) {
        if (!has(key)) {
            return true;
        }
        var lower = LetterCase.lower(actual);
        return any(key, value -> lower.startsWith(LetterCase.lower(value)));
    }

    public boolean exact(String key, String actual) {
        return any(key, actual::equals);
    }

    /** Whether all KEY and KEY=VALUE filters match. */
    public boolean labels(String key, Map<String, String> labels) {
        return !has(key) || values(key).stream().allMatch(wanted -> hasLabel(labels, wanted));
    }

    /** Whether the labels have this {@code KEY} or {@code KEY=VALUE}. */
    public static boolean hasLabel(Map<String, String> labels, String wanted) {
        int equals = wanted.indexOf('=');
        return equals < 0
                ? labels.containsKey(wanted)
                : wanted.substring(equals + 1).equals(labels.get(wanted.substring(0, equals)));
    }

    /** Whether one of the filter's values equals the actual word. All values must be allowed words. */
    public boolean word(String key, String actual, Set<String> allowed) {
        for (var value : values(key)) {
            if (!allowed.contains(LetterCase.lower(value))) {
                throw ControlFailure.invalid("Invalid " + key + " filter: '" + value + "'");
            }
        }
        return any(key, actual::equalsIgnoreCase);
    }
}
