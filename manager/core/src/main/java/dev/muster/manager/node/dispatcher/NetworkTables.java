package dev.muster.manager.node.dispatcher;

import dev.muster.api.Kind;
import dev.muster.api.Network;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.collection.PersistentMap;
import java.util.Optional;

/**
 * A cache of the networks' whole tables at one state, for nodes that enter those networks. Each table is built on first
 * use, shared by all callers, and updated incrementally for the next state: after a change of leader every node needs
 * the tables, and each node that comes back makes a new state. Any thread.
 */
final class NetworkTables {
    private final ClusterState state;
    private final RouteTable routes;

    /** Guarded by this. */
    private PersistentMap<TableId, NetworkTable> made;

    NetworkTables(ClusterState state) {
        this(state, RouteTable.of(state), PersistentMap.rankedBy(table -> PersistentMap.rank(table.networkId())));
    }

    private NetworkTables(ClusterState state, RouteTable routes, PersistentMap<TableId, NetworkTable> made) {
        this.state = state;
        this.routes = routes;
        this.made = made;
    }

    ClusterState state() {
        return state;
    }

    RouteTable routes() {
        return routes;
    }

    synchronized NetworkTable of(TableId id) {
        var known = made.get(id);
        var table = known == null ? NetworkTable.of(id.rows(state)) : known;
        made = made.plus(id, table);
        return table;
    }

    /** The tables of the state after the update, which must start at this state. */
    NetworkTables after(ClusterStates.Update update, TableChanges changes) {
        var next = made();
        for (var changed : changes.tables().entrySet()) {
            var table = next.get(changed.getKey());
            next = table == null ? next : next.plus(changed.getKey(), table.with(changed.getValue()));
        }
        for (var networkId : update.touched().ids(Kind.KIND_NETWORK)) {
            if (!staysAsItIs(update, networkId)) {
                next = next.minus(TableId.whole(networkId)).minus(new TableId(networkId, true));
            }
        }
        return new NetworkTables(update.after(), routes.after(update), next);
    }

    private synchronized PersistentMap<TableId, NetworkTable> made() {
        return made;
    }

    private static boolean staysAsItIs(ClusterStates.Update update, String networkId) {
        var after = ingress(update.after().network(networkId));
        return after.isPresent() && after.equals(ingress(update.before().network(networkId)));
    }

    private static Optional<Boolean> ingress(Optional<Network> network) {
        return network.map(found -> found.getSpec().getIngress());
    }
}
