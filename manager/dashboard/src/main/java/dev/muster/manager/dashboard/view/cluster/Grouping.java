package dev.muster.manager.dashboard.view.cluster;

import dev.muster.api.Node;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The key by which nodes are grouped: {@code node.labels.zone} or {@code node.role}, named as in placement constraints.
 * Pure.
 *
 * @param by empty for a single group of all nodes
 */
record Grouping(String by) {
    private static final String LABELS = "node.labels.";
    private static final String ROLE = "node.role";
    private static final int MAX_GROUPS = 30;

    /** Whether the key is valid. */
    boolean isKnown() {
        return by.isEmpty() || by.equals(ROLE) || by.startsWith(LABELS);
    }

    String of(Node node) {
        if (by.equals(ROLE)) {
            return node.hasManagerStatus() ? "managers" : "workers";
        }
        return by.startsWith(LABELS)
                ? node.getSpec().getAnnotations().getLabelsOrDefault(by.substring(LABELS.length()), "")
                : "";
    }

    /** A group's display name: {@code zone a}. */
    String name(String group) {
        if (!by.startsWith(LABELS)) {
            return group;
        }
        String label = by.substring(LABELS.length());
        return group.isEmpty() ? "without " + label : label + " " + group;
    }

    /** Labels that divide the nodes into a few groups, as values for the query parameter. */
    static List<String> useful(Collection<Node> nodes) {
        Map<String, Set<String>> values = new TreeMap<>();
        for (Node node : nodes) {
            node.getSpec().getAnnotations().getLabelsMap().forEach((label, value) -> {
                Set<String> known = values.computeIfAbsent(label, _ -> new TreeSet<>());
                if (known.size() <= MAX_GROUPS) {
                    known.add(value);
                }
            });
        }
        return values.entrySet().stream()
                .filter(entry -> entry.getValue().size() > 1 && entry.getValue().size() <= MAX_GROUPS)
                .map(entry -> LABELS + entry.getKey())
                .limit(6)
                .toList();
    }
}
