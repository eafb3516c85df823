package dev.muster.manager.service.fit;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Why no node is left for a task: which filter left which nodes out, each by the first filter that it does not pass.
 * Swarm's words come first, because programs match on them; the details follow.
 */
public final class Explanation {
    private final List<NodeFilter> filters;
    private final Collection<Candidate> all;
    private final Map<NodeFilter, List<Candidate>> leftOut = new HashMap<>();

    private Explanation(List<NodeFilter> filters, Collection<Candidate> all) {
        this.filters = filters;
        this.all = all;
    }

    /** The reason is that of the filter that excludes the most nodes that take tasks. */
    public static Explained of(List<NodeFilter> filters, Collection<Candidate> candidates, Optional<Task> former) {
        var explanation = explain(filters, candidates, former);
        var details = explanation.details();
        var code = explanation.reasons().stream()
                .map(NodeFilter::code)
                .filter(one -> one != Code.NO_NODE_AVAILABLE)
                .findFirst()
                .orElse(Code.NO_NODE_AVAILABLE);
        return Explained.of(code, explanation.words() + (details.isEmpty() ? "" : ": " + details));
    }

    /** The same text without the details. */
    public static String summary(List<NodeFilter> filters, Collection<Candidate> candidates, Optional<Task> former) {
        return explain(filters, candidates, former).words();
    }

    private static Explanation explain(
            List<NodeFilter> filters, Collection<Candidate> candidates, Optional<Task> former) {
        var explanation = new Explanation(filters, candidates);
        for (var candidate : candidates) {
            filters.stream()
                    .filter(filter -> !filter.passes().passes(candidate, former))
                    .findFirst()
                    .ifPresent(filter -> explanation
                            .leftOut
                            .computeIfAbsent(filter, _ -> new ArrayList<>())
                            .add(candidate));
        }
        return explanation;
    }

    /** The filter that excludes the most nodes comes first. */
    private List<NodeFilter> reasons() {
        return filters.stream()
                .filter(leftOut::containsKey)
                .sorted(Comparator.comparingInt((NodeFilter filter) ->
                        -leftOut.getOrDefault(filter, List.of()).size()))
                .toList();
    }

    private String words() {
        var reasons = reasons().stream()
                .map(filter ->
                        filter.explain(leftOut.getOrDefault(filter, List.of()).size()))
                .collect(Collectors.joining("; "));
        return "no suitable node" + (reasons.isEmpty() ? "" : " (" + reasons + ")");
    }

    private String details() {
        return reasons().stream()
                .map(filter -> filter.details().apply(leftOut.getOrDefault(filter, List.of()), all))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }
}
