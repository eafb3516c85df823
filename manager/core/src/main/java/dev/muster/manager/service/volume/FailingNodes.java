package dev.muster.manager.service.volume;

import dev.muster.api.NodeProblem;
import dev.muster.api.Volume;
import dev.muster.api.text.ShownText;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the failed checks of a node mean for its volumes. They count until it is down, so a new leader sees no recovery. Pure. */
public final class FailingNodes {
    private FailingNodes() {}

    /** Why the node cannot work on one of these volumes, or on any at all. A clause. */
    public static Optional<String> cause(ClusterState state, String nodeId, Collection<String> names) {
        return checks(state, nodeId)
                .filter(check -> !check.getReadable() && covers(check, names))
                .findFirst()
                .map(check -> ShownText.line(check.getMessage()));
    }

    public static Optional<String> cause(ClusterState state, Volume volume) {
        return cause(state, volume.getHome(), List.of(volume.getName()));
    }

    /** The same, with the node's name. */
    public static Optional<String> obstacle(ClusterState state, String nodeId, Collection<String> names) {
        return cause(state, nodeId, names).map(cause -> "on " + NodeName.of(state, nodeId) + ", " + cause);
    }

    static boolean isReadOnly(ClusterState state, Volume volume) {
        return checks(state, volume.getHome())
                .anyMatch(check -> check.getReadable() && covers(check, List.of(volume.getName())));
    }

    /** Whether its list of volumes may never come. */
    static boolean cannotReport(ClusterState state, String nodeId) {
        return checks(state, nodeId)
                .anyMatch(check -> check.getFailedCheck() == NodeProblem.Check.DISK && !check.getReadable());
    }

    private static boolean covers(NodeProblem check, Collection<String> names) {
        return check.getVolume().isEmpty() || names.contains(check.getVolume());
    }

    private static Stream<NodeProblem> checks(ClusterState state, String nodeId) {
        var node = state.node(nodeId);
        if (NodeEligibility.unreachable(node)) {
            return Stream.empty();
        }
        return node.orElseThrow().getDescription().getProblemsList().stream()
                .filter(problem -> problem.getFailedCheck() != NodeProblem.Check.NONE);
    }
}
