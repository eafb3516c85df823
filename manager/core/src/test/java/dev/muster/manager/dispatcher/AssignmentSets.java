package dev.muster.manager.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.manager.state.ClusterState;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes a node's complete assignments from the state. The increments lead to the same result. Pure. */
final class AssignmentSets {
    private AssignmentSets() {}

    static SortedMap<ItemKey, Assignment> of(ClusterState state, String nodeId) {
        var nodeItems = NodeItems.of(state, nodeId);
        var all = new TreeMap<>(nodeItems);
        NodeItems.networks(nodeItems.keySet()).forEach(networkId -> all.putAll(NetworkItems.table(state, networkId)));
        return all;
    }
}
