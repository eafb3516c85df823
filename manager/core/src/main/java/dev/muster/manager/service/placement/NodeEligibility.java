package dev.muster.manager.service.placement;

import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import java.util.Optional;

/** The consequences of a node's state and availability for tasks. Pure. */
public final class NodeEligibility {
    /** If so many nodes are without a connection, the leader or its network is the likely cause. */
    public static final int CROWD = 20;

    private NodeEligibility() {}

    /** Whether the node takes new tasks. */
    public static boolean takesTasks(Node node) {
        return node.getStatus().getState() == NodeState.NODE_READY
                && node.getSpec().getAvailability() == Availability.AVAILABILITY_ACTIVE;
    }

    /** Whether the node's tasks have to move elsewhere: it is drained, down, or removed. */
    public static boolean evicts(Optional<Node> node) {
        return unreachable(node) || isDrained(node.orElseThrow());
    }

    public static boolean isDrained(Node node) {
        return node.getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN;
    }

    /** Whether no more reports of the node's tasks can be expected: it is down or removed. */
    public static boolean unreachable(Optional<Node> node) {
        return node.isEmpty() || node.get().getStatus().getState() == NodeState.NODE_DOWN;
    }

    /** Whether the node is down, and not removed. */
    public static boolean isDown(Optional<Node> node) {
        return node.isPresent() && unreachable(node);
    }
}
