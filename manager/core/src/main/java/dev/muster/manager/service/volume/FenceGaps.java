package dev.muster.manager.service.volume;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** A node that is down applies no fence. While its host runs, clients may reach a fenced task through it. Pure. */
public final class FenceGaps {
    /** A host needs up to two rounds of pings to give up its floating addresses, and cannot confirm that. */
    private static final Duration ADDRESS_RELEASE = Duration.ofSeconds(10);

    private FenceGaps() {}

    /** Whether the node is down, and has the fenced task or has missed its fence. */
    public static boolean leadsTo(Node node, Task task) {
        if (node.getStatus().getState() != NodeState.NODE_DOWN) {
            return false;
        }
        var fence = task.getFence();
        boolean applied = fence.hasConfirmedAt() && downSince(node).isAfter(Timestamps.instant(fence.getConfirmedAt()));
        return node.getId().equals(task.getNodeId()) || (Fences.isOnOverlay(task) && !applied);
    }

    /** The candidates of all floating addresses that lead to the fenced task. */
    public static Stream<Node> candidates(ClusterState state, Task task) {
        return state.cluster().stream()
                .flatMap(cluster -> cluster.getFloatingAddressesList().stream())
                .flatMap(address -> address.getCandidatesList().stream())
                .flatMap(candidate -> state.node(candidate.getNodeId()).stream())
                .filter(node -> leadsTo(node, task));
    }

    /** When the running ones among these will have given up their addresses. Empty if there are none. */
    public static Optional<Instant> addressesReleased(ClusterState state, Task task) {
        var fencedAt = Timestamps.instant(task.getFence().getSince());
        return candidates(state, task)
                .filter(node -> mayRun(state, node))
                .flatMap(node -> Stream.of(fencedAt, downSince(node)))
                .max(Comparator.naturalOrder())
                .map(told -> told.plus(ADDRESS_RELEASE));
    }

    /** A clause about the other running hosts that lead to these tasks, which are all on one node. */
    public static Optional<String> warning(ClusterState state, Collection<Task> tasks) {
        var names = state.nodes().values().stream()
                .filter(node -> tasks.stream()
                        .anyMatch(task -> leadsTo(node, task) && !node.getId().equals(task.getNodeId())))
                .filter(node -> mayRun(state, node))
                .map(node -> NodeName.of(state, node.getId()))
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("the containers and published ports of " + Words.few(names) + ", which "
                        + (names.size() == 1 ? "is" : "are") + " down too, may still reach the old task");
    }

    private static boolean mayRun(ClusterState state, Node node) {
        var answers = HostAnswers.of(state, node.getId());
        return answers.isAlive() || answers.pending();
    }

    private static Instant downSince(Node node) {
        return Timestamps.instant(node.getStatus().getSince());
    }
}
