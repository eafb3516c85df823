package dev.muster.manager.dashboard.view;

import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Volume;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.service.placement.Constraint;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.VolumeGroup;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A label that placement constraints ask for, and the nodes that would meet them with it. Pure.
 *
 * @param label {@code disk=ssd}
 * @param more whether there are more nodes than these
 */
public record MissingLabel(String label, List<Candidate> nodes, boolean more) {
    private static final int MAX_NODES = 12;
    private static final String PREFIX = "node.labels.";

    /** A node, with the fields of the form that gives it the label. */
    public record Candidate(String name, Map<String, String> fields) {}

    public static Optional<MissingLabel> of(ClusterState state, Service service) {
        return of(state, Stream.of(service), "");
    }

    /** The label without which no node can keep the volume's standby copy. */
    public static Optional<MissingLabel> ofStandby(ClusterState state, Volume volume) {
        if (!volume.hasStandbyFailure()) {
            return Optional.empty();
        }
        var group = VolumeGroup.of(state, VolumeGroup.uses(state), volume.getName(), volume.getHome());
        return of(state, group.uses().stream().map(VolumeGroup.Use::service), volume.getHome());
    }

    /** Empty if a ready node meets the constraints already. Of several missing labels, it is the first. */
    private static Optional<MissingLabel> of(ClusterState state, Stream<Service> services, String exceptNode) {
        var wanted = Constraints.of(
                        services.flatMap(one -> one.getSpec().getTask().getPlacement().getConstraintsList().stream())
                                .distinct()
                                .toList())
                .all();
        Function<Node, List<Constraint>> unmet =
                node -> wanted.stream().filter(one -> !one.matches(node)).toList();
        List<Node> possible = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node) == Mark.OK && !node.getId().equals(exceptNode))
                .filter(node -> unmet.apply(node).stream().allMatch(one -> isMetByNewLabel(one, node)))
                .toList();
        return possible.stream()
                .map(unmet)
                .min(Comparator.comparingInt(List::size))
                .filter(fewest -> !fewest.isEmpty())
                .map(fewest -> of(
                        fewest.getFirst(),
                        possible.stream().filter(node -> unmet.apply(node).equals(fewest))));
    }

    /** A label that has another value is left alone, because running tasks may depend on it. */
    private static boolean isMetByNewLabel(Constraint constraint, Node node) {
        return constraint.wantsEqual()
                && LetterCase.lower(constraint.key()).startsWith(PREFIX)
                && constraint.found(node).equals(Optional.of(""));
    }

    private static MissingLabel of(Constraint constraint, Stream<Node> nodes) {
        String label = constraint.labelName().orElseThrow() + "=" + constraint.value();
        List<Node> ready = nodes.sorted(Comparator.comparing(Nodes::name)).toList();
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
