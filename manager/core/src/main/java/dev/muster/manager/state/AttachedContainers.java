package dev.muster.manager.state;

import com.google.protobuf.Message;
import dev.muster.api.ContainerAttachment;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the stand-alone containers that are attached to networks. They are stored with their nodes. Pure. */
public final class AttachedContainers {
    private AttachedContainers() {}

    /** One of the containers in the network, described for users; empty if there is none. */
    public static Optional<String> anyIn(ClusterState state, String networkId) {
        return state.nodesIn(networkId).values().stream()
                .flatMap(node -> places(node).stream()
                        .filter(place -> place.getNetworkId().equals(networkId))
                        .map(place -> "container " + place.getAliases(0) + " on " + NodeName.of(state, node.getId())))
                .findFirst();
    }

    /** The attachments of a node's containers; none if the object is not a node. */
    static List<NetworkAttachment> places(@Nullable Message object) {
        return object instanceof Node node && node.getContainersCount() > 0
                ? node.getContainersList().stream()
                        .map(ContainerAttachment::getPlace)
                        .toList()
                : List.of();
    }
}
