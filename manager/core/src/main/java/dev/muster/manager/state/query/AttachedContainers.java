package dev.muster.manager.state.query;

import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.index.AddressIndex;
import java.util.Optional;

/** Finds the stand-alone containers that are attached to networks. They are stored with their nodes. Pure. */
public final class AttachedContainers {
    private AttachedContainers() {}

    /** One of the containers in the network, described for users; empty if there is none. */
    public static Optional<String> anyIn(ClusterState state, String networkId) {
        return state.nodesIn(networkId).values().stream()
                .flatMap(node -> AddressIndex.attachments(node).stream()
                        .filter(place -> place.getNetworkId().equals(networkId))
                        .map(place -> "container " + place.getAliases(0) + " on " + NodeName.of(state, node.getId())))
                .findFirst();
    }
}
