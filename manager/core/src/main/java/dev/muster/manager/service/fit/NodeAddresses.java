package dev.muster.manager.service.fit;

import dev.muster.api.NetworkAttachment;
import dev.muster.api.Node;
import dev.muster.manager.service.placement.AddressSpace;
import dev.muster.manager.state.ClusterState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Whether nodes have, or can have, an address of their own in the networks of a task: without one they cannot connect
 * it. Reads how many addresses are free when a network is first asked about. Mutable, for one pass.
 */
public final class NodeAddresses {
    private final ClusterState state;
    private final Map<String, Long> free = new HashMap<>();
    private final Set<Place> taken = new HashSet<>();

    private record Place(String nodeId, String networkId) {}

    public NodeAddresses(ClusterState state) {
        this.state = state;
    }

    /** The first of the task's networks in which the node cannot have an address. */
    Optional<String> missing(Node node, List<NetworkAttachment> networks) {
        for (var attached : networks) {
            if (!attached.getAddress().isEmpty() && !isIn(node, attached.getNetworkId()) && free(attached) <= 0) {
                return Optional.of(attached.getNetworkId());
            }
        }
        return Optional.empty();
    }

    /** Whether each of the networks has addresses for this many more nodes. */
    public boolean enoughFor(int nodes, List<NetworkAttachment> networks) {
        return networks.stream().allMatch(attached -> attached.getAddress().isEmpty() || free(attached) >= nodes);
    }

    /** Counts the addresses that the node will take for the task. */
    public void placed(Node node, List<NetworkAttachment> networks) {
        for (var attached : networks) {
            if (!attached.getAddress().isEmpty() && !isIn(node, attached.getNetworkId())) {
                long left = free(attached);
                free.put(attached.getNetworkId(), left - 1);
                taken.add(new Place(node.getId(), attached.getNetworkId()));
            }
        }
    }

    /** The network for users: name and subnet. */
    String describe(String networkId) {
        return state.network(networkId)
                .map(network -> new AddressSpace(network).toString())
                .orElse(networkId);
    }

    private long free(NetworkAttachment attached) {
        return free.computeIfAbsent(
                attached.getNetworkId(),
                id -> state.network(id)
                        .map(network -> new AddressSpace(network).free(state.networkUse(id)))
                        .orElse(0L));
    }

    private boolean isIn(Node node, String networkId) {
        for (var attachment : node.getAttachmentsList()) {
            if (attachment.getNetworkId().equals(networkId)) {
                return true;
            }
        }
        return taken.contains(new Place(node.getId(), networkId));
    }
}
