package dev.muster.manager.control.service;

import dev.muster.api.Names;
import dev.muster.api.Placement;
import dev.muster.api.ServiceSpec;
import dev.muster.api.check.ConstraintSyntax;
import dev.muster.api.service.Replicas;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/** Warnings about placement constraints, preferences and platforms. Pure. */
public final class ConstraintCheck {
    private ConstraintCheck() {}

    /**
     * Returns a warning for each preference that has no effect. Preferences spread tasks over label values; spreading
     * over nodes is automatic. As in swarm, any other preference is stored but ignored.
     */
    public static List<String> withoutEffect(Placement placement) {
        return placement.getSpreadList().stream()
                .filter(descriptor -> !ConstraintSyntax.isLabel(descriptor))
                .map(
                        descriptor -> "the placement preference 'spread=" + descriptor + "' has no effect: expected"
                                + " spread=node.labels.NAME or spread=engine.labels.NAME; tasks are spread over nodes without one")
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

    /**
     * For a service of a stack. After a deploy, the tasks of a replicated one say it themselves, but a global one has
     * none.
     */
    public static List<String> unmetInStack(ClusterState state, ServiceSpec spec, boolean dryRun) {
        return dryRun || Replicas.isGlobal(spec)
                ? unmet(state, spec.getTask().getPlacement()).stream()
                        .map(warning -> "service " + Names.of(spec) + ": " + warning)
                        .toList()
                : List.of();
    }

    /** Warns if the image fits none of the nodes that meet the constraints; for a global mode, if it misses any. */
    public static List<String> unsupported(ClusterState state, ServiceSpec spec) {
        var placement = spec.getTask().getPlacement();
        if (state.nodeRanking().nodeIds().stream()
                .allMatch(family -> Platforms.fits(
                        placement.getPlatformsList(),
                        state.node(family.iterator().next()).orElseThrow()))) {
            return List.of();
        }
        var constraints = Constraints.of(placement.getConstraintsList());
        var nodes = state.nodes().values().stream()
                .filter(node -> node.getDescription().hasPlatform() && constraints.matches(node))
                .toList();
        var unfit = nodes.stream()
                .filter(node -> !Platforms.fits(placement.getPlatformsList(), node))
                .toList();
        if (unfit.isEmpty()) {
            return List.of();
        }
        var name = Names.of(spec);
        var image = ": its image is for " + String.join(", ", Platforms.names(placement.getPlatformsList()));
        var others = String.join(", ", Platforms.namesOf(unfit.stream()));
        if (unfit.size() < nodes.size()) {
            return Replicas.isGlobal(spec)
                    ? List.of(name + " does not run on the nodes that are " + others + image)
                    : List.of();
        }
        return List.of("no node can run " + name + image + ", and the nodes"
                + (constraints.all().isEmpty() ? "" : " that meet its constraints") + " are " + others
                + ". Build the image for them, or add a node that fits");
    }

    private static boolean isMet(ClusterState state, List<String> expressions) {
        var constraints = Constraints.of(expressions);
        return state.nodes().values().stream().anyMatch(constraints::matches);
    }
}
