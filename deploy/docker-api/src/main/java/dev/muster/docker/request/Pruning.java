package dev.muster.docker.request;

import dev.muster.api.Filter;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.http.HttpFailure;
import dev.muster.stack.grammar.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Selects the unused objects to prune: those that are old enough, have all labels of one list, and have no label of
 * another.
 */
public record Pruning(Optional<Instant> createdBefore, List<String> with, List<String> without) {
    /** Refuses unknown filters. */
    public static Pruning of(List<Filter> filters, Instant now) {
        Optional<Instant> until = Optional.empty();
        List<String> with = new ArrayList<>();
        List<String> without = new ArrayList<>();
        for (var filter : filters) {
            switch (filter.getKey()) {
                case "label" -> with.addAll(filter.getValuesList());
                case "label!" -> without.addAll(filter.getValuesList());
                case "until" -> until = Optional.of(moment(filter.getValuesList(), now));
                default -> throw new HttpFailure(400, "invalid filter '" + filter.getKey() + "'");
            }
        }
        return new Pruning(until, with, without);
    }

    private static Instant moment(List<String> values, Instant now) {
        if (values.size() != 1) {
            throw new HttpFailure(400, "invalid filter 'until': expected one value, not " + values.size());
        }
        try {
            return Moment.parse(values.getFirst(), now);
        } catch (SyntaxFailure e) {
            throw new HttpFailure(400, "invalid filter 'until': " + e.getMessage());
        }
    }

    /** Whether to prune an object with these labels and this creation time. */
    public boolean matches(Map<String, String> labels, Instant created) {
        return createdBefore.filter(time -> !created.isBefore(time)).isEmpty()
                && with.stream().allMatch(label -> has(labels, label))
                && without.stream().noneMatch(label -> has(labels, label));
    }

    /** Whether the labels contain the given KEY or KEY=VALUE. */
    public static boolean has(Map<String, String> labels, String label) {
        int equals = label.indexOf('=');
        return equals < 0
                ? labels.containsKey(label)
                : label.substring(equals + 1).equals(labels.get(label.substring(0, equals)));
    }
}
