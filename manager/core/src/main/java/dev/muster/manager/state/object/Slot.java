package dev.muster.manager.state.object;

import dev.muster.api.Task;
import dev.muster.manager.state.collection.PersistentMap;

/**
 * A place for one task of a service: a number, counted from 1 for replicas and from 0 for tasks of a job, or, for
 * global services, a node. Ordered by service, number, node.
 *
 * @param number 0 also for global services: the service's mode tells the two cases apart
 * @param nodeId empty where the number names the slot
 */
public record Slot(String serviceId, long number, String nodeId) implements Comparable<Slot> {
    public static Slot replica(String serviceId, long number) {
        return new Slot(serviceId, number, "");
    }

    public static Slot global(String serviceId, String nodeId) {
        return new Slot(serviceId, 0, nodeId);
    }

    /**
     * The slot under which the index files a task. A task without a number is filed by its node, whatever its service's
     * mode.
     */
    public static Slot filed(Task task) {
        return task.getSlot() == 0
                ? global(task.getServiceId(), task.getNodeId())
                : replica(task.getServiceId(), task.getSlot());
    }

    /** Orders the slots of one service as far as their numbers go: see {@link PersistentMap#rankedBy}. */
    public long rankInService() {
        return number ^ Long.MIN_VALUE;
    }

    @Override
    public int compareTo(Slot other) {
        int byService = serviceId.compareTo(other.serviceId);
        if (byService != 0) {
            return byService;
        }
        int byNumber = Long.compareUnsigned(number, other.number);
        return byNumber != 0 ? byNumber : nodeId.compareTo(other.nodeId);
    }
}
