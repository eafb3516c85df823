package dev.muster.manager.orchestrator.slot;

import dev.muster.api.Node;
import dev.muster.api.Platform;
import dev.muster.api.Service;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.Platforms;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Set;

/**
 * The nodes that a global service or job is meant for: those that meet its constraints and can run its image.
 *
 * <p>If no node can run the image, the platforms are not counted. New tasks then wait with the scheduler's reason, and
 * an update to such an image does not succeed by stopping all tasks.
 */
public record GlobalNodes(Constraints constraints, List<Platform> platforms) {
    public static GlobalNodes of(ClusterState state, Service service) {
        var wanted = asWritten(service);
        return wanted.platforms.isEmpty() || state.nodes().values().stream().anyMatch(wanted::contains)
                ? wanted
                : new GlobalNodes(wanted.constraints, List.of());
    }

    /** Whether a change of these nodes may have decided if the platforms count, and so concerns all other nodes. */
    static boolean dependsOn(ClusterState state, Service service, Set<String> changed) {
        var wanted = asWritten(service);
        return !wanted.platforms.isEmpty()
                && state.nodes().values().stream()
                        .noneMatch(node -> !changed.contains(node.getId()) && wanted.contains(node));
    }

    private static GlobalNodes asWritten(Service service) {
        var placement = service.getSpec().getTask().getPlacement();
        return new GlobalNodes(Constraints.of(placement.getConstraintsList()), placement.getPlatformsList());
    }

    public boolean contains(Node node) {
        return constraints.matches(node) && Platforms.fits(platforms, node);
    }
}
