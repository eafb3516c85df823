package dev.muster.manager.state.query;

import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.Slot;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** The names by which users know slots: {@code web.2}, or {@code agent.HOST} for a global service. Pure. */
public final class SlotNames {
    private static final Comparator<Task> CURRENT = Comparator.comparing(TaskStates::active)
            .thenComparing(task -> TaskStates.active(task) && TaskStates.up(task))
            .thenComparing(TaskTimes::created)
            .thenComparing(Task::getId);

    private SlotNames() {}

    public static String of(ClusterState state, Task task) {
        return task.getServiceName() + "."
                + (isPerNode(state, task)
                        ? NodeName.of(state, task.getNodeId())
                        : Long.toUnsignedString(task.getSlot()));
    }

    /** The tasks that have been in the task's slot and are still kept, the task among them. */
    public static Collection<Task> tasksAround(ClusterState state, Task task) {
        return state.tasksBySlot(
                isPerNode(state, task)
                        ? Slot.global(task.getServiceId(), task.getNodeId())
                        : Slot.replica(task.getServiceId(), task.getSlot()));
    }

    /** The slot's task that runs, or else the one that is to run, or else the newest. */
    public static Optional<Task> current(ClusterState state, String name) {
        var parts = name.split("\\.", 2);
        if (parts.length < 2) {
            return Optional.empty();
        }
        return state.serviceNamed(parts[0]).stream()
                .flatMap(service -> state.slots(service.getId()).values().stream())
                .flatMap(slot -> slot.values().stream())
                .filter(task -> isPerNode(state, task)
                        ? task.getNodeId().equals(parts[1])
                                || NodeName.of(state, task.getNodeId()).equalsIgnoreCase(parts[1])
                        : Long.toUnsignedString(task.getSlot()).equals(parts[1]))
                .max(CURRENT);
    }

    /** The slots of a replicated job begin with 0. */
    private static boolean isPerNode(ClusterState state, Task task) {
        return task.getSlot() == 0
                && state.service(task.getServiceId())
                        .filter(service -> service.getSpec().hasReplicatedJob())
                        .isEmpty();
    }
}
