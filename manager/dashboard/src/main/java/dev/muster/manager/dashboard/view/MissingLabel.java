package dev.muster.manager.dashboard.view;

import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A label that a service asks for and no node has, and the nodes that could get it. Pure.
 *
 * @param label {@code disk=ssd}
 * @param more whether there are more nodes than these
 */
public record MissingLabel(String label, List<Candidate> nodes, boolean more) {
    private static final int MAX_NODES = 12;
    private static final Pattern WANTED = Pattern.compile("(?i)\\s*node\\.labels\\.([^\\s!=]+)\\s*==\\s*(.*?)\\s*");

    /** A node, with the fields of the form that gives it the label. */
    public record Candidate(String name, Map<String, String> fields) {}

    public static Optional<MissingLabel> of(ClusterState state, Service service) {
        return service.getSpec().getTask().getPlacement().getConstraintsList().stream()
                .map(WANTED::matcher)
                .filter(Matcher::matches)
                .filter(wanted -> state.nodes().values().stream()
                        .noneMatch(node -> wanted.group(2)
                                .equalsIgnoreCase(
                                        node.getSpec().getAnnotations().getLabelsOrDefault(wanted.group(1), ""))))
                .findFirst()
                .map(wanted -> of(state, wanted.group(1) + "=" + wanted.group(2)));
    }

    private static MissingLabel of(ClusterState state, String label) {
        List<Node> ready = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node) == Mark.OK)
                .sorted(Comparator.comparing(Nodes::name))
                .toList();
        return new MissingLabel(
                label,
                ready.stream()
                        .limit(MAX_NODES)
                        .map(node -> new Candidate(
                                Nodes.name(node),
                                FormFields.with(FormFields.of(node.getId(), node.getMeta()), "label", label)))
                        .toList(),
                ready.size() > MAX_NODES);
    }
}
