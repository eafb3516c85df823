package dev.muster.manager.service.volume;

import dev.muster.api.ReportedVolume;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import java.util.Comparator;
import java.util.Optional;

/**
 * A program may write only when it stops, so its successor may have been placed on another node while the volume was still
 * empty. That one must not start. Pure.
 */
public final class LateWrites {
    private LateWrites() {}

    /** Whether the slot's last task has left files on another node, which are about to get their record. */
    public static boolean awaitsRecord(ClusterState state, Task task) {
        var owned = SlotVolumes.owned(state, task);
        if (owned.isEmpty()) {
            return false;
        }
        var last = state.tasksBySlot(Slot.filed(task)).stream()
                .filter(other -> other.getDesiredState() != TaskState.TASK_READY
                        && !other.getNodeId().isEmpty())
                .max(Comparator.comparing(TaskTimes::created))
                .filter(other -> SlotVolumes.hasStarted(other) && other.getDesiredState() != TaskState.TASK_REMOVE)
                .orElse(task);
        var nodeId = last.getNodeId();
        var owner = SlotVolumes.owner(state, task);
        return !nodeId.equals(task.getNodeId())
                && state.node(nodeId).isPresent()
                && owned.stream().allMatch(name -> owner.record(state, name).isEmpty())
                && SlotVolumes.owned(state, last).stream()
                        .filter(name -> owned.contains(name) && !state.volumes().containsKey(name))
                        .filter(name -> VolumeRecords.on(state, name, nodeId).isEmpty())
                        .anyMatch(name ->
                                state.volumeIndex().reported(name, nodeId).getContent()
                                        == ReportedVolume.Content.FILLED);
    }

    /** Whether the records put all data of the slot on other nodes than the task's. */
    public static boolean isElsewhere(ClusterState state, Task task) {
        var owned = SlotVolumes.owned(state, task);
        var nodeId = task.getNodeId();
        if (owned.isEmpty() || task.getSlot() == 0 || nodeId.isEmpty() || VolumeReports.isAwaited(state, nodeId)) {
            return false;
        }
        var owner = SlotVolumes.owner(state, task);
        var spec = state.service(task.getServiceId()).orElseThrow().getSpec();
        var exclusive = HomeVolumes.exclusive(spec, state.revision(task), task.getSlot());
        boolean recorded = false;
        for (var name : owned) {
            var volume = owner.record(state, name);
            boolean here = volume.isPresent()
                    ? volume.get().getHome().equals(nodeId)
                            || CopyList.otherNodeWithData(state, volume.get()).equals(Optional.of(nodeId))
                    : exclusive.contains(name)
                            && (state.nodesWithVolume(name).contains(nodeId)
                                    || VolumeRecords.on(state, name, nodeId).isPresent());
            if (here) {
                return false;
            }
            recorded |= volume.isPresent();
        }
        return recorded;
    }
}
