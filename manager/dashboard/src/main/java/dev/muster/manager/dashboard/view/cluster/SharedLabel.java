package dev.muster.manager.dashboard.view.cluster;

import dev.muster.api.Node;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A label that all nodes with problems have, and few other nodes: it may point to the cause. Pure.
 *
 * @param others how many more nodes have it
 */
public record SharedLabel(String key, String value, long others) {
    /** Labels that say where a node is. */
    private static final Set<String> LOCATIONS =
            Set.of("rack", "zone", "room", "row", "region", "datacenter", "dc", "az", "site", "host", "building");

    private static final int MAX_LABELS = 20;

    /** Empty if fewer than two nodes are in trouble, or most of the others have their labels too. */
    static Optional<SharedLabel> of(Collection<Node> troubled, Collection<Node> all) {
        if (troubled.size() < 2 || troubled.size() == all.size()) {
            return Optional.empty();
        }
        return labels(troubled.iterator().next()).entrySet().stream()
                .limit(MAX_LABELS)
                .filter(label -> troubled.stream().allMatch(node -> has(node, label)))
                .map(label -> new SharedLabel(
                        label.getKey(),
                        label.getValue(),
                        all.stream().filter(node -> has(node, label)).count() - troubled.size()))
                .filter(shared -> shared.others() * 2 < all.size() - troubled.size())
                .min(Comparator.comparingLong(SharedLabel::others).thenComparing(SharedLabel::key));
    }

    private static Map<String, String> labels(Node node) {
        return node.getSpec().getAnnotations().getLabelsMap();
    }

    private static boolean has(Node node, Map.Entry<String, String> label) {
        return label.getValue().equals(labels(node).get(label.getKey()));
    }

    /** {@code in rack c3}, {@code with disk=ssd}. */
    String where() {
        return LOCATIONS.contains(key) ? "in " + key + " " + value : "with " + key + "=" + value;
    }

    String text() {
        return "They share the label " + key + "=" + value
                + (others == 0
                        ? ", and no other node has it."
                        : ", which " + others + (others == 1 ? " other node has." : " other nodes have."));
    }
}
