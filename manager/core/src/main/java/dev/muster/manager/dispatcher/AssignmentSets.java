package dev.muster.manager.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentKey;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Computes a node's complete assignments from the state. The increments lead to the same result. Pure. */
final class AssignmentSets {
    private AssignmentSets() {}

    static SortedMap<ItemKey, Assignment> of(ClusterState state, String nodeId) {
        var nodeItems = NodeItems.of(state, nodeId);
        var all = new TreeMap<>(nodeItems);
        networks(nodeItems.keySet()).forEach(networkId -> all.putAll(NetworkItems.table(state, networkId)));
        return all;
    }

    /** The networks among these items. */
    static Collection<String> networks(Collection<ItemKey> keys) {
        var networks = new TreeSet<String>();
        for (var key : keys) {
            if (key.type() == AssignmentKey.Type.NETWORK) {
                networks.add(key.id());
            }
        }
        return networks;
    }
}
