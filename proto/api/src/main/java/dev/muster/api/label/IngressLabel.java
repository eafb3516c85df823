package dev.muster.api.label;

import dev.muster.api.Node;

/** The label that takes a node out of the routing mesh: its tasks get clients through other nodes, but it opens no published port. */
public final class IngressLabel {
    public static final Label<Boolean> LABEL = new Label<>(
                    "muster.ingress", LabelPlace.NODE, ValueType.BOOLEAN, "Serve published ports and routes", "false")
            .titled(LabelTopic.ROUTES, "Ingress")
            .withDefault("true");

    private IngressLabel() {}

    /** Whether the node serves published ports. A node label overrides an engine label, which is unknown until the node has described itself. */
    public static boolean servesPorts(Node node) {
        var own = node.getDescription().getEngineLabelsOrDefault(LABEL.key(), Boolean.toString(node.hasDescription()));
        return !node.getSpec()
                .getAnnotations()
                .getLabelsOrDefault(LABEL.key(), own)
                .equalsIgnoreCase("false");
    }
}
