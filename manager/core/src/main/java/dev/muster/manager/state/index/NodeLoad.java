package dev.muster.manager.state.index;

import dev.muster.api.Resources;
import dev.muster.manager.state.collection.PersistentMap;

/**
 * The total load of the tasks that were assigned to a node. Immutable.
 *
 * @param activeTasks tasks that run, or are to run, on the node
 * @param stoppingTasks tasks that were told to stop and have not ended: they hold their reservations, and count for
 *     nothing else
 * @param nanoCpus reserved by all of them
 * @param memoryBytes reserved by all of them
 * @param activeByService how many active ones each service has; services without any are absent
 */
public record NodeLoad(
        int activeTasks,
        int stoppingTasks,
        long nanoCpus,
        long memoryBytes,
        PersistentMap<String, Integer> activeByService) {
    public static final NodeLoad NONE = new NodeLoad(0, 0, 0, 0, PersistentMap.ofTexts());

    /** Active tasks of the service on the node. */
    public int activeOf(String serviceId) {
        return activeByService.getOrDefault(serviceId, 0);
    }

    boolean isNone() {
        return activeTasks == 0 && stoppingTasks == 0;
    }

    /** Adds ({@code by} 1) or removes (-1) one task of the service. */
    public NodeLoad change(String serviceId, boolean active, Resources reserved, int by) {
        return new NodeLoad(
                activeTasks + (active ? by : 0),
                stoppingTasks + (active ? 0 : by),
                nanoCpus + by * reserved.getNanoCpus(),
                memoryBytes + by * reserved.getMemoryBytes(),
                active ? counted(serviceId, by) : activeByService);
    }

    private PersistentMap<String, Integer> counted(String serviceId, int by) {
        int count = activeOf(serviceId) + by;
        return count == 0 ? activeByService.minus(serviceId) : activeByService.plus(serviceId, count);
    }
}
