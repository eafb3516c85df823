package dev.muster.manager.allocator;

import dev.muster.api.ChangeSet;
import dev.muster.api.Network;
import dev.muster.api.network.NetworkMtu;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.SmallestLink;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.AttachedContainers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Follows the nodes' links with the MTU of two kinds of networks: those that have none yet, and those without
 * containers, such as the ingress network while the first nodes join. The others keep theirs, because nodes do not
 * change at the same moment, and packets would be lost in between. Pure.
 */
final class MtuAllocation {
    private MtuAllocation() {}

    static List<ChangeSet> run(ClusterState state, Instant now, String origin) {
        var link = SmallestLink.of(state);
        if (link.isEmpty()) {
            return List.of();
        }
        var changeSets = new ArrayList<ChangeSet>();
        for (var network : state.networks().values()) {
            if (network.getVni() == 0 || !AddressBook.isOverlay(network)) {
                continue;
            }
            int mtu = NetworkMtu.of(network.getSpec(), link.get().mtu());
            if (mtu != network.getMtu() && (network.getMtu() == 0 || isEmpty(state, network))) {
                changeSets.add(new ChangeSetBuilder(now, origin)
                        .update(network.toBuilder().setMtu(mtu).build())
                        .build());
            }
        }
        return changeSets;
    }

    private static boolean isEmpty(ClusterState state, Network network) {
        return state.tasksByNetwork(network.getId()).values().stream().allMatch(TaskStates::ended)
                && AttachedContainers.anyIn(state, network.getId()).isEmpty();
    }
}
