package dev.muster.manager.node.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.manager.state.ClusterState;
import java.util.SortedMap;

/** Computes a node's complete assignments from the state. The increments lead to the same result. Pure. */
final class AssignmentSets {
    private AssignmentSets() {}

    static SortedMap<ItemKey, Assignment> of(ClusterState state, String nodeId) {
        var all = NodeItems.ofNode(state, nodeId);
        for (var task : state.tasksByNode(nodeId).values()) {
            if (NodeItems.visible(task)) {
                all.put(
                        ItemKey.task(task.getId()),
                        Assignment.newBuilder()
                                .setTask(NodeItems.withVolumes(state, NodeItems.withHealthPolicy(state, task)))
                                .build());
                all.putAll(NodeItems.neededBy(state, task));
            }
        }
        TableId.of(state, nodeId).forEach(table -> all.putAll(table.rows(state)));
        return all;
    }
}
