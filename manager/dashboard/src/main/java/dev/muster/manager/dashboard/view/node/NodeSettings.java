package dev.muster.manager.dashboard.view.node;

import dev.muster.api.Node;
import dev.muster.api.label.LabelPlace;
import dev.muster.manager.dashboard.form.Input;
import dev.muster.manager.dashboard.form.LabelFields;
import java.util.HashMap;
import java.util.List;

/** The fields of a node's {@code muster.} labels. Pure. */
public final class NodeSettings {
    private NodeSettings() {}

    /** They show what applies: the node's label, or else that of its daemon, or else the default. */
    public static List<Input> of(Node node) {
        var labels = new HashMap<>(node.getDescription().getEngineLabelsMap());
        labels.putAll(node.getSpec().getAnnotations().getLabelsMap());
        return LabelPlace.NODE.labels().stream()
                .flatMap(label -> LabelFields.inputs(label, labels).stream())
                .toList();
    }
}
