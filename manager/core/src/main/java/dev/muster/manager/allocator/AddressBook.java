package dev.muster.manager.allocator;

import dev.muster.api.ChangeSet;
import dev.muster.api.Network;
import dev.muster.api.network.NetworkDriver;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The networks of one pass and the addresses in them. Mutable, one thread.
 */
final class AddressBook {
    private final ClusterState state;
    private final Map<String, AddressPool> pools = new TreeMap<>();

    AddressBook(ClusterState state) {
        this.state = state;
    }

    Optional<Network> ingress() {
        return state.selections().ingress();
    }

    /** Whether this allocator assigns the network's addresses. Networks of other drivers are local to each node. */
    static boolean isOverlay(Network network) {
        return NetworkDriver.OVERLAY.drives(network.getSpec());
    }

    /** The network's addresses; empty if it is not there or has no subnet yet. */
    Optional<AddressPool> pool(String networkId) {
        var known = pools.get(networkId);
        if (known != null) {
            return Optional.of(known);
        }
        return state.network(networkId).filter(AddressBook::hasSubnet).map(network -> {
            var pool = new AddressPool(
                    network, state.networkUse(networkId), state.nodes().size());
            pools.put(networkId, pool);
            return pool;
        });
    }

    static boolean hasSubnet(Network network) {
        return network.getVni() != 0 && network.getIpam().getConfigsCount() > 0;
    }

    /** Stores the cursors, one change set per network. If one fails, addresses are only reused sooner. */
    List<ChangeSet> movedCursors(Instant now, String origin) {
        var changeSets = new ArrayList<ChangeSet>();
        for (var pool : pools.values()) {
            pool.movedCursor()
                    .ifPresent(cursor -> changeSets.add(new ChangeSetBuilder(now, origin)
                            .update(pool.network().toBuilder()
                                    .setAddressCursor(cursor)
                                    .build())
                            .build()));
        }
        return changeSets;
    }
}
