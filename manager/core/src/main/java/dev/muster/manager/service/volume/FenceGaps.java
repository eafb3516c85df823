package dev.muster.manager.service.volume;

import dev.muster.api.FloatingAddress.Candidate;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node without a session applies no fence. While its host runs, clients may reach a fenced task through it. Pure. */
public final class FenceGaps {
    private FenceGaps() {}

    /** Whether the node has the fenced task and is down, or is not known to have applied the fence. */
    private static boolean leadsTo(Node node, Task task) {
        if (node.getId().equals(task.getNodeId())) {
            return isDown(node);
        }
        var fence = task.getFence();
        var downSince = Timestamps.instant(node.getStatus().getSince());
        boolean applied = fence.hasConfirmedAt()
                && (!isDown(node) || downSince.isAfter(Timestamps.instant(fence.getConfirmedAt())));
        return Fences.isOnOverlay(task) && !applied;
    }

    /**
     * The nodes that may hold a floating address and lead to one of the fenced tasks. A node that is down does not learn that
     * it is no longer a candidate, so its last report counts too.
     */
    public static Stream<Node> candidates(ClusterState state, Collection<Task> tasks) {
        var candidates = state.cluster().stream()
                .flatMap(cluster -> cluster.getFloatingAddressesList().stream())
                .flatMap(address -> address.getCandidatesList().stream())
                .map(Candidate::getNodeId)
                .collect(Collectors.toSet());
        return state.nodes().values().stream()
                .filter(node ->
                        node.getDescription().getFloatingAddressesCount() > 0 || candidates.contains(node.getId()))
                .filter(node -> tasks.stream().anyMatch(task -> leadsTo(node, task)));
    }

    /** Whether one of them is down, but may be running. */
    public static boolean mayServeAddress(ClusterState state, Task task) {
        return candidates(state, List.of(task)).anyMatch(node -> isDownButMayRun(state, node));
    }

    /** A clause about the other running hosts that lead to these tasks, which are all on one node. */
    public static Optional<String> warning(ClusterState state, Collection<Task> tasks) {
        var names = state.nodes().values().stream()
                .filter(FenceGaps::isDown)
                .filter(node -> tasks.stream()
                        .anyMatch(task -> leadsTo(node, task) && !node.getId().equals(task.getNodeId())))
                .filter(node -> isDownButMayRun(state, node))
                .map(node -> NodeName.of(state, node.getId()))
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("the containers and published ports of " + Words.few(names) + ", which "
                        + (names.size() == 1 ? "is" : "are") + " down too, may still reach the old task");
    }

    private static boolean isDownButMayRun(ClusterState state, Node node) {
        var answers = HostAnswers.of(state, node.getId());
        return isDown(node) && (answers.isAlive() || answers.pending());
    }

    private static boolean isDown(Node node) {
        return node.getStatus().getState() == NodeState.NODE_DOWN;
    }
}
