package dev.muster.manager.control.request;

import dev.muster.api.Filter;
import dev.muster.api.LetterCase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The filters of a list request. Values of one key are alternatives; labels must all match. Pure. */
public final class Filters {
    private final Map<String, List<String>> values = new LinkedHashMap<>();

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
        return any(key, actual::startsWith);
    }

    /** Names are compared case-insensitively, as they are when they are assigned. */
    public boolean namePrefix(String key, String actual) {
        var lower = LetterCase.lower(actual);
        return any(key, value -> lower.startsWith(LetterCase.lower(value)));
    }

    public boolean exact(String key, String actual) {
        return any(key, actual::equals);
    }

    /** Whether all KEY and KEY=VALUE filters match. */
    public boolean labels(String key, Map<String, String> labels) {
        return values(key).stream().allMatch(wanted -> {
            var equals = wanted.indexOf('=');
            return equals < 0
                    ? labels.containsKey(wanted)
                    : wanted.substring(equals + 1).equals(labels.get(wanted.substring(0, equals)));
        });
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
