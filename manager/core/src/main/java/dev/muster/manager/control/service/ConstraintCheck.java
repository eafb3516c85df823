package dev.muster.manager.control.service;

import dev.muster.api.Placement;
import dev.muster.api.check.ConstraintSyntax;
import dev.muster.manager.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/** Warnings about placement constraints and preferences. Pure. */
public final class ConstraintCheck {
    private ConstraintCheck() {}

    /**
     * Returns a warning for each preference that has no effect. Preferences spread tasks over label values; spreading
     * over nodes is automatic. As in swarm, any other preference is stored but ignored.
     */
    public static List<String> withoutEffect(Placement placement) {
        return placement.getSpreadList().stream()
                .filter(descriptor -> !ConstraintSyntax.isLabel(descriptor))
                .map(descriptor -> "the placement preference 'spread=" + descriptor + "' has no effect: expected"
                        + " spread=node.labels.NAME or"
                        + " spread=engine.labels.NAME;"
                        + " tasks are spread over nodes"
                        + " without one")
                .toList();
    }

    /**
     * Warns if no node meets the constraints, so that the user notices a typo immediately. The tasks wait for such a
     * node.
     */
    public static List<String> unmet(ClusterState state, Placement placement) {
        var expressions = placement.getConstraintsList();
        if (expressions.isEmpty() || isMet(state, expressions)) {
            return List.of();
        }
        var alone = expressions.stream()
                .filter(expression -> !isMet(state, List.of(expression)))
                .toList();
        return List.of("no node meets "
                + (alone.isEmpty() ? "all of " + String.join(", ", expressions) : String.join(", nor ", alone))
                + ": tasks wait until one does");
    }

    private static boolean isMet(ClusterState state, List<String> expressions) {
        var constraints = Constraints.of(expressions);
        return state.nodes().values().stream().anyMatch(constraints::matches);
    }
}
