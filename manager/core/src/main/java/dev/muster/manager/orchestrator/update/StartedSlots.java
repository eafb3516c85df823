package dev.muster.manager.orchestrator.update;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskUpdate;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateProgress;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.orchestrator.update.SlotProgress.Stage;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The slots that an update has started and their progress, read from the marks on their tasks ({@link TaskUpdate}), so
 * that the service itself changes only when an update begins and ends. Immutable.
 */
record StartedSlots(UpdateProgress stored, UpdateSettings settings, Instant startedAt, Map<Slot, SlotProgress> bySlot) {
    static boolean isAbout(Service service) {
        return service.hasUpdateProgress() && service.getUpdateProgress().getRevision() == service.getRevision();
    }

    /**
     * The progress record that a new update writes into its service. An update that continues to the same revision
     * keeps its run number.
     */
    static UpdateProgress begin(ClusterState state, Service service, int slots) {
        // The state's version never repeats, so no task has a mark with this number.
        long run = isAbout(service) ? service.getUpdateProgress().getRun() : state.version();
        return UpdateProgress.newBuilder()
                .setRevision(service.getRevision())
                .setSlotsTotal(slots)
                .setRun(run)
                .build();
    }

    static StartedSlots read(
            ClusterState state, Service service, Map<Slot, SlotTasks> slots, UpdateSettings settings, Instant now) {
        var stored = isAbout(service) ? service.getUpdateProgress() : UpdateProgress.getDefaultInstance();
        var reader =
                new Reader(state, service, settings, now, stored.getRun(), Dependencies.isToComplete(state, service));
        var bySlot = new TreeMap<Slot, SlotProgress>();
        if (isAbout(service)) {
            slots.forEach((slot, tasks) -> reader.read(tasks).ifPresent(progress -> bySlot.put(slot, progress)));
        }
        return new StartedSlots(
                stored, settings, Timestamps.instant(service.getUpdateStatus().getStartedAt()), bySlot);
    }

    /** Whether the slot is under way, was done a moment ago, or failed: it is not to be begun again. */
    boolean has(SlotTasks slot, Instant now) {
        var progress = bySlot.get(slot.slot());
        if (progress == null) {
            return false;
        }
        return switch (progress.stage()) {
            case WAITING -> true;
            case FAILED -> !isOldVersionBack(slot, progress.taskId());
            case RAN, LEFT -> now.isBefore(progress.since().plus(settings.longestWatch()));
        };
    }

    /** Whether the old task was restarted after this failure. That has ended the restarts of the new version. */
    private boolean isOldVersionBack(SlotTasks slot, String failedTaskId) {
        return slot.living().stream().noneMatch(task -> task.getRevision() == stored.getRevision())
                && slot.tasks().stream()
                        .dropWhile(task -> !task.getId().equals(failedTaskId))
                        .anyMatch(TaskStates::up);
    }

    /** Tasks that failed since the update began, the last one last. */
    List<String> failures() {
        return bySlot.values().stream()
                .filter(progress -> progress.stage() == Stage.FAILED && settings.watchesFailures())
                .filter(progress -> !progress.since().isBefore(startedAt))
                .sorted(Comparator.comparing(SlotProgress::since))
                .map(SlotProgress::taskId)
                .toList();
    }

    /** The number of slots whose tasks have failed, whatever the failure action. */
    long failedSlots() {
        return count(progress -> progress.stage() == Stage.FAILED);
    }

    boolean failedTooOften() {
        int failures = failures().size();
        return failures > 0 && (float) failures / Math.max(stored.getSlotsTotal(), 1) > settings.maxFailureRatio();
    }

    /**
     * The number of slots whose tasks are waited for. A slot whose task has no node does not count if nothing ran in it
     * before, or if a task in such a formerly empty slot now runs instead: the service is no worse off.
     */
    long open() {
        long waiting = count(progress -> progress.stage() == Stage.WAITING && !progress.costsNothing());
        long losses = count(progress -> progress.stage() == Stage.WAITING && progress.isLoss());
        long gains = count(
                progress -> progress.stage() == Stage.RAN && progress.mark().getAdded());
        return waiting - Math.min(losses, gains);
    }

    /**
     * How much of the parallelism is in use: slots that are waited for, and those that ended less than the delay ago.
     */
    long busy(Instant now) {
        return open()
                + count(progress -> progress.stage() != Stage.WAITING
                        && now.isBefore(progress.since().plus(settings.delay())));
    }

    /** When the next slot may start because a delay is over. */
    Optional<Instant> nextFree(Instant now) {
        return bySlot.values().stream()
                .filter(progress -> progress.stage() != Stage.WAITING)
                .map(progress -> progress.since().plus(settings.delay()))
                .filter(free -> free.isAfter(now))
                .min(Instant::compareTo);
    }

    /** When the next slot whose task has left may be begun again. */
    Optional<Instant> nextRetry(Instant now) {
        return bySlot.values().stream()
                .filter(progress -> progress.stage() == Stage.LEFT)
                .map(progress -> progress.since().plus(settings.longestWatch()))
                .filter(free -> free.isAfter(now))
                .min(Instant::compareTo);
    }

    /** Until when the most recently started task is monitored; empty if none has run. */
    Optional<Instant> watchedUntil() {
        return bySlot.values().stream()
                .filter(progress -> progress.stage() == Stage.RAN)
                .map(progress -> progress.since().plus(settings.monitor()))
                .max(Instant::compareTo);
    }

    private long count(Predicate<SlotProgress> which) {
        return bySlot.values().stream().filter(which).count();
    }

    /**
     * Reads one slot after the other.
     *
     * @param toComplete whether other services wait for the tasks to complete: they are then watched until they end
     */
    private record Reader(
            ClusterState state, Service service, UpdateSettings settings, Instant now, long run, boolean toComplete) {
        Optional<SlotProgress> read(SlotTasks slot) {
            return slot.tasks().stream()
                    .filter(task -> task.hasUpdate() && task.getUpdate().getRun() == run)
                    .reduce((_, last) -> last)
                    .map(task -> progress(slot, task, task.getUpdate()));
        }

        private SlotProgress progress(SlotTasks slot, Task task, TaskUpdate mark) {
            if (toComplete && task.getStatus().getState() == TaskState.TASK_COMPLETE) {
                return SlotProgress.over(task, mark, Stage.LEFT, RestartRule.ended(task));
            }
            if (mark.hasUnhealthyAt()) {
                return SlotProgress.over(task, mark, Stage.FAILED, Timestamps.instant(mark.getUnhealthyAt()));
            }
            if (TaskStates.unhealthy(task) && !TaskStates.stopRequested(task) && isMonitored(task, mark)) {
                return progress(
                        slot,
                        task,
                        mark.toBuilder().setUnhealthyAt(Timestamps.of(now)).build());
            }
            if (mark.hasRanAt()) {
                var ranAt = Timestamps.instant(mark.getRanAt());
                boolean failed = SlotTasks.endedByItself(task) && isMonitored(task, mark);
                return SlotProgress.over(task, mark, failed ? Stage.FAILED : Stage.RAN, ranAt);
            }
            if (TaskStates.up(task) && !toComplete) {
                var ran = mark.toBuilder().setRanAt(Timestamps.of(now)).build();
                return SlotProgress.over(task, ran, Stage.RAN, now);
            }
            if (SlotTasks.endedByItself(task)) {
                return SlotProgress.over(task, mark, Stage.FAILED, RestartRule.ended(task));
            }
            if (!TaskStates.ended(task) && SlotTasks.alive(task)) {
                boolean alone =
                        slot.living().stream().allMatch(other -> other.equals(task) || SlotTasks.isPlaceless(other));
                return SlotProgress.waiting(task, mark, now, alone);
            }
            // Stopped or moved by something else, which is no failure of the new version. Its replacement is waited for
            // instead.
            return slot.upToDate(state, service)
                    // It may have its own mark and yet seem older, if the clock has stood still or was set back.
                    .map(next -> progress(slot, next, next.getUpdate().getRun() == run ? next.getUpdate() : mark))
                    .orElseGet(() -> SlotProgress.over(task, mark, Stage.LEFT, RestartRule.ended(task)));
        }

        /** Whether the task's last report came before the end of its monitoring. */
        private boolean isMonitored(Task task, TaskUpdate mark) {
            return !mark.hasRanAt()
                    || !RestartRule.ended(task)
                            .isAfter(Timestamps.instant(mark.getRanAt()).plus(settings.monitor()));
        }
    }
}
