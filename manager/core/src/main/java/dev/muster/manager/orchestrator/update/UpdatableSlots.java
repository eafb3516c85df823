package dev.muster.manager.orchestrator.update;

import dev.muster.api.Availability;
import dev.muster.api.Service;
import dev.muster.manager.orchestrator.slot.GlobalNodes;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The slots of a service that an update may touch. Pure. */
final class UpdatableSlots {
    private UpdatableSlots() {}

    /** The slots, in order; empty while there are more than the service wants: it is scaled down first. */
    static Optional<Map<Slot, SlotTasks>> of(ClusterState state, Service service) {
        var mode = Mode.of(service);
        var wanted = GlobalNodes.of(state, service);
        var slots = new TreeMap<Slot, SlotTasks>();
        for (var slot : SlotTasks.all(state, service)) {
            boolean usable =
                    !mode.perNode() || isUsable(state, wanted, slot.slot().nodeId());
            if (usable && slot.isHeld(service)) {
                slots.put(slot.slot(), slot);
            }
        }
        if (mode == Mode.REPLICATED && Long.compareUnsigned(slots.size(), Mode.replicas(service)) > 0) {
            return Optional.empty();
        }
        return Optional.of(slots);
    }

    /**
     * Whether a task still has to be created: the service was scaled up, has new nodes, or rolls back into a spent slot.
     */
    static boolean lacksReplicas(ClusterState state, Service service, Map<Slot, SlotTasks> held) {
        if (Mode.of(service) == Mode.REPLICATED) {
            return Long.compareUnsigned(held.size(), Mode.replicas(service)) < 0;
        }
        var wanted = GlobalNodes.of(state, service);
        return state.nodes().keySet().stream()
                .anyMatch(
                        node -> !held.containsKey(Slot.global(service.getId(), node)) && isUsable(state, wanted, node));
    }

    /** Whether nothing can be outdated: a cheap answer for most services, most of the time. */
    static boolean allOfPresentRevision(ClusterState state, Service service) {
        return state.revisions(service.getId()).values().stream()
                .allMatch(revision -> revision.getRevision() == service.getRevision()
                        || state.taskQueries().tasksOfRevision(revision.getId()) == 0);
    }

    static List<SlotTasks> dirty(ClusterState state, Service service, Map<Slot, SlotTasks> slots) {
        return slots.values().stream()
                .filter(slot -> slot.isDirty(state, service))
                .toList();
    }

    /**
     * Whether the node can be used. If not, the global orchestrator stops the task or, on a paused node, leaves
     * it as it is.
     */
    private static boolean isUsable(ClusterState state, GlobalNodes wanted, String nodeId) {
        var node = state.node(nodeId);
        return !NodeEligibility.evicts(node)
                && node.orElseThrow().getSpec().getAvailability() == Availability.AVAILABILITY_ACTIVE
                && wanted.contains(node.orElseThrow());
    }
}
