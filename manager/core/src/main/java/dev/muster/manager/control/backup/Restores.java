package dev.muster.manager.control.backup;

import dev.muster.api.ConfirmRestoreRequest;
import dev.muster.api.ConfirmRestoreResponse;
import dev.muster.api.Node;
import dev.muster.api.NodeContents;
import dev.muster.api.NodeContentsRequest;
import dev.muster.api.NodeItem;
import dev.muster.api.NodeState;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.UnconfirmedRestores;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Confirms a restored cluster, or says what that would stop and start. Any thread; throws {@link ControlFailure}.
 *
 * @param contents asks a node for its containers
 */
public record Restores(Transactions transactions, Function<NodeContentsRequest, NodeContents> contents) {
    /** Fewer than a manager may ask at the same time. */
    private static final int MAX_ASKED = 16;

    public ConfirmRestoreResponse confirm(ConfirmRestoreRequest request) {
        if (request.getDryRun()) {
            var state = transactions.read();
            requireRestored(state);
            return ConfirmRestoreResponse.newBuilder()
                    .addAllEffects(new RestoreEffects(state, runningTasks(state)).sentences())
                    .build();
        }
        transactions.commit("ConfirmRestore", (state, changes) -> {
            requireRestored(state);
            return changes.update(
                    Lookup.cluster(state).toBuilder().clearUnconfirmedRestore().build());
        });
        return ConfirmRestoreResponse.getDefaultInstance();
    }

    private static void requireRestored(ClusterState state) {
        if (!UnconfirmedRestores.isIn(state)) {
            throw ControlFailure.precondition("this cluster has no restore to confirm");
        }
    }

    /** By the id of each node that has answered. */
    private Map<String, List<NodeItem>> runningTasks(ClusterState state) {
        var running = new ConcurrentHashMap<String, List<NodeItem>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            state.nodes().values().stream()
                    .filter(node -> node.getStatus().getState() == NodeState.NODE_READY
                            && UnconfirmedRestores.leavesAlone(state, node.getId()))
                    .limit(MAX_ASKED)
                    .map(Node::getId)
                    .forEach(id -> threads.execute(() -> runningTasks(id).ifPresent(tasks -> running.put(id, tasks))));
        }
        return running;
    }

    private Optional<List<NodeItem>> runningTasks(String nodeId) {
        try {
            return Optional.of(
                    contents
                            .apply(NodeContentsRequest.newBuilder()
                                    .setNode(nodeId)
                                    .build())
                            .getItemsList()
                            .stream()
                            .filter(item -> !item.getTaskId().isEmpty()
                                    && List.of("running", "paused").contains(item.getState()))
                            .toList());
        } catch (ControlFailure _) {
            // The effects name the nodes without an answer.
            return Optional.empty();
        }
    }
}
