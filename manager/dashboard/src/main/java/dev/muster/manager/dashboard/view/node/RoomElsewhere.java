package dev.muster.manager.dashboard.view.node;

import dev.muster.api.Node;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Service;
import dev.muster.manager.service.fit.Fit;
import dev.muster.manager.state.index.Selections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Whether the tasks of a service could start again elsewhere, if their node failed or was drained. Counts each node's
 * room once, and only as far as needed. One thread.
 */
final class RoomElsewhere {
    private final Fit fit;
    private final Fit.NextTask next;
    private final long replicas;
    private final List<Node> nodes;
    private final Map<String, Long> roomByNode = new HashMap<>();
    private long room;

    /** @param nodes those that are to be tried */
    RoomElsewhere(Fit fit, Service service, List<Node> nodes) {
        this.fit = fit;
        this.next = fit.next(service, 0, task -> task.getServiceId().equals(service.getId()));
        this.replicas = Selections.slots(service);
        this.nodes = nodes;
    }

    /** Up to two nodes on which such a task may run, whatever runs there already. */
    List<Node> firstSuitable() {
        return nodes.stream()
                .filter(node -> next.suits(fit.node(node, List.of())))
                .limit(2)
                .toList();
    }

    /** Whether a task that loses its node is replaced at all. */
    static boolean restarts(Service service) {
        return service.getSpec().getTask().getRestart().getCondition() != RestartPolicy.Condition.NONE;
    }

    /** Whether the nodes other than one have room for this many more tasks of the service. */
    boolean hasRoom(String leaving, long tasks) {
        while (room - roomByNode.getOrDefault(leaving, 0L) < Math.min(tasks, replicas)) {
            if (roomByNode.size() == nodes.size()) {
                return false;
            }
            var node = nodes.get(roomByNode.size());
            long there = room(node);
            roomByNode.put(node.getId(), there);
            room += there;
        }
        return true;
    }

    /** How many more tasks of the service the node can take, up to all. */
    long room(Node node) {
        return next.fill(fit.node(node, List.of()), replicas);
    }
}
