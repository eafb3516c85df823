package dev.muster.api.label;

import dev.muster.api.Node;
import java.util.Map;
import java.util.Optional;

/** The label that takes a node out of the routing mesh: its tasks get clients through other nodes, but it opens no published port. */
public final class IngressLabel {
    public static final String KEY = "muster.ingress";

    private IngressLabel() {}

    /** Whether the node serves published ports. A node label overrides an engine label, which is unknown until the node has described itself. */
    public static boolean servesPorts(Node node) {
        var own = node.getDescription().getEngineLabelsOrDefault(KEY, Boolean.toString(node.hasDescription()));
        return !node.getSpec().getAnnotations().getLabelsOrDefault(KEY, own).equalsIgnoreCase("false");
    }

    /** What is wrong with this label, if it is among them. */
    public static Optional<String> problem(Map<String, String> labels) {
        return Optional.ofNullable(labels.get(KEY))
                .filter(value -> !value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false"))
                .map(value -> "the label " + KEY + " must be true or false, not \"" + value + "\"");
    }
}
