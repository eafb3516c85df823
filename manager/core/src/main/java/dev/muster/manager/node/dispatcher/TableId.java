package dev.muster.manager.node.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.manager.state.ClusterState;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Names a table that nodes share. A network has one. The ingress network has a second one with only its peers, for the
 * nodes that serve no published ports.
 */
record TableId(String networkId, boolean peersOnly) implements Comparable<TableId> {
    static TableId whole(String networkId) {
        return new TableId(networkId, false);
    }

    /** The tables that a node is to have. */
    static SortedSet<TableId> of(ClusterState state, String nodeId) {
        var tables = new TreeSet<TableId>();
        boolean servesPorts = state.selections().servesPorts(nodeId);
        for (var networkId : NetworkItems.networks(state, nodeId)) {
            state.network(networkId)
                    .ifPresent(network ->
                            tables.add(new TableId(networkId, network.getSpec().getIngress() && !servesPorts)));
        }
        return tables;
    }

    /** The nodes that have to hear of a change of this table, and perhaps others. */
    Set<String> readers(ClusterState state) {
        return !peersOnly && NetworkItems.isIngress(state, networkId)
                ? state.selections().ingressNodes().keySet()
                : state.nodesIn(networkId).keySet();
    }

    SortedMap<ItemKey, Assignment> rows(ClusterState state) {
        return peersOnly ? NetworkItems.peers(state, networkId) : NetworkItems.table(state, networkId);
    }

    @Override
    public int compareTo(TableId other) {
        int byNetwork = networkId.compareTo(other.networkId);
        return byNetwork != 0 ? byNetwork : Boolean.compare(peersOnly, other.peersOnly);
    }
}
