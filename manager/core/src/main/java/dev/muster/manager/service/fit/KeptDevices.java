package dev.muster.manager.service.fit;

import dev.muster.api.GenericResource;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.api.container.DeviceNames;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Slot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the devices of a task that has ended for its replacement, so that a waiting task does not take a database's GPU in a
 * restart or a restore. They are kept until the scheduler has tried the replacement, and while its volume is held. Pure.
 */
public final class KeptDevices {
    private KeptDevices() {}

    /** By service, the reservations that are kept on the node. */
    public static Map<String, List<GenericResource>> on(ClusterState state, String nodeId) {
        var kept = new HashMap<String, List<GenericResource>>();
        for (var task : state.tasksByNode(nodeId).values()) {
            if (TaskStates.ended(task) && hasDevices(task) && comesBack(state, task)) {
                kept.computeIfAbsent(task.getServiceId(), _ -> new ArrayList<>())
                        .addAll(
                                state
                                        .revision(task)
                                        .getTask()
                                        .getResources()
                                        .getReservations()
                                        .getGenericList()
                                        .stream()
                                        .filter(DeviceNames::isDevice)
                                        .toList());
            }
        }
        return kept;
    }

    /** Whether a task of the group replaces one that had devices. Such a group is placed before others. */
    public static boolean areWantedBack(TaskGroup group) {
        return group.reservesDevices() && group.tasks().stream().anyMatch(Task::getResumes);
    }

    private static boolean hasDevices(Task task) {
        return task.getAssignedResourcesList().stream().anyMatch(DeviceNames::isDevice);
    }

    private static boolean comesBack(ClusterState state, Task ended) {
        var created = Timestamps.instant(ended.getMeta().getCreatedAt());
        var later = state.tasksBySlot(Slot.filed(ended)).stream()
                .filter(task ->
                        Timestamps.instant(task.getMeta().getCreatedAt()).isAfter(created))
                .toList();
        return later.isEmpty()
                ? ended.getDesiredState() == TaskState.TASK_RUNNING
                : later.stream().noneMatch(KeptDevices::hasDevices)
                        && later.stream().anyMatch(KeptDevices::isAboutToBePlaced);
    }

    private static boolean isAboutToBePlaced(Task task) {
        var status = task.getStatus();
        return TaskStates.active(task)
                && !TaskStates.reached(task, TaskState.TASK_ASSIGNED)
                && (status.getErr().isEmpty() || status.getReason().getCode() == Code.VOLUME_HELD);
    }
}
