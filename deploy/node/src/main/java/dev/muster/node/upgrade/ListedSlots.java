package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Service;
import dev.muster.api.SlotUpdate;
import dev.muster.api.Task;
import dev.muster.api.TaskUpdate;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The first development build listed the slots that an update had started in the service. This marks their tasks
 * instead, so that an update that is under way keeps its delays and its failures.
 */
final class ListedSlots implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_3_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return state.services().values().stream()
                .filter(service -> service.getUpdateProgress().getSlotsCount() > 0)
                .map(service -> convert(state, service, now));
    }

    private static ChangeSet convert(ClusterState state, Service service, Instant now) {
        var changes = new ChangeSetBuilder(now, "upgrade");
        var progress = service.getUpdateProgress();
        if (progress.getRevision() == service.getRevision()) {
            for (var slot : progress.getSlotsList()) {
                task(state, service, slot)
                        .filter(task -> !task.hasUpdate() || task.getUpdate().getRun() != progress.getRun())
                        .ifPresent(task -> changes.update(task.toBuilder()
                                .setUpdate(mark(slot, progress.getRun()))
                                .build()));
            }
        }
        return changes.update(service.toBuilder()
                        .setUpdateProgress(progress.toBuilder().clearSlots())
                        .build())
                .build();
    }

    /** If the listed task was deleted, the one that has taken its place. */
    private static Optional<Task> task(ClusterState state, Service service, SlotUpdate slot) {
        return state.task(slot.getTaskId())
                .or(() -> state.tasksBySlot(new Slot(service.getId(), slot.getSlot(), slot.getNodeId())).stream()
                        .filter(task -> task.getRevision() == service.getRevision())
                        .max(Comparator.comparing(TaskTimes::created)));
    }

    private static TaskUpdate mark(SlotUpdate slot, long run) {
        var mark = TaskUpdate.newBuilder().setRun(run);
        if (slot.getFailed()) {
            // With this, the slot counts as failed whatever the task's state is.
            mark.setUnhealthyAt(slot.getFinishedAt());
        } else if (slot.hasRunningSince()) {
            mark.setRanAt(slot.getRunningSince());
        }
        return mark.build();
    }
}
