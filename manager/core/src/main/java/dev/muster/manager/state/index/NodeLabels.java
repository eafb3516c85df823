package dev.muster.manager.state.index;

import dev.muster.api.Node;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.collection.Index;
import dev.muster.manager.state.collection.PersistentMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The ids of nodes by their labels. Keys are written as in constraints, such as {@code node.labels.zone}, and values are
 * compared as constraints do. Immutable.
 */
public final class NodeLabels {
    static final NodeLabels EMPTY = new NodeLabels(PersistentMap.ofTexts());

    /** Enough for zones and kinds of hardware, which services are spread over. */
    private static final int MAX_SHARED_VALUES = 64;

    private static final String LABELS = ".labels.";

    private final PersistentMap<String, Index<String, String>> byKey;

    private NodeLabels(PersistentMap<String, Index<String, String>> byKey) {
        this.byKey = byKey;
    }

    /** The node's labels and engine labels. */
    static SortedMap<String, String> of(Node node) {
        var labels = new TreeMap<String, String>();
        node.getSpec()
                .getAnnotations()
                .getLabelsMap()
                .forEach((name, value) -> labels.put("node" + LABELS + name, value));
        node.getDescription()
                .getEngineLabelsMap()
                .forEach((name, value) -> labels.put("engine" + LABELS + name, value));
        return labels;
    }

    /** Whether the key is a label with so many values that it tells single nodes apart, as a serial number does. */
    public boolean identifies(String key) {
        return values(key).entries().size() > MAX_SHARED_VALUES;
    }

    /** The nodes that have the label with this value. */
    public Set<String> nodesWith(String key, String value) {
        return values(key).at(NodeIndex.caseKey(value)).keySet();
    }

    /** Only a label's own name is case-sensitive. */
    private Index<String, String> values(String key) {
        int name = key.indexOf('.', key.indexOf('.') + 1) + 1;
        var values = byKey.get(LetterCase.lower(key.substring(0, name)) + key.substring(name));
        return values == null ? Index.ofTexts() : values;
    }

    /** The index after a node's labels have changed. */
    NodeLabels with(String nodeId, Map<String, String> before, Map<String, String> after) {
        var next = this;
        for (var label : before.entrySet()) {
            var key = label.getKey();
            next = next.with(key, next.values(key).minus(NodeIndex.caseKey(label.getValue()), nodeId));
        }
        for (var label : after.entrySet()) {
            var key = label.getKey();
            next = next.with(key, next.values(key).plus(NodeIndex.caseKey(label.getValue()), nodeId, nodeId));
        }
        return next;
    }

    private NodeLabels with(String key, Index<String, String> values) {
        return new NodeLabels(values.entries().isEmpty() ? byKey.minus(key) : byKey.plus(key, values));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeLabels labels && byKey.equals(labels.byKey);
    }

    @Override
    public int hashCode() {
        return byKey.hashCode();
    }
}
