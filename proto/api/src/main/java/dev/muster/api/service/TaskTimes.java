package dev.muster.api.service;

import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * When a task entered its states. The times are part of its status, so they cost no further write. Each takes four
 * bytes: the low 32 bits of the hundredths of a second since 1970. These repeat after 497 days, and the task's creation
 * tells which period is meant. Pure.
 */
public final class TaskTimes {
    /** The states whose times are kept, in their order. The creation and the end have timestamps of their own. */
    public static final List<TaskState> STATES = List.of(
            TaskState.TASK_ASSIGNED,
            TaskState.TASK_PREPARING,
            TaskState.TASK_READY,
            TaskState.TASK_STARTING,
            TaskState.TASK_RUNNING);

    private static final int MILLIS_PER_TICK = 10;

    /** How far a node's clock may be behind the leader's. */
    private static final Duration MAX_SKEW = Duration.ofDays(1);

    private TaskTimes() {}

    /** When the managers created the task. */
    public static Instant created(Task task) {
        return Timestamps.instant(task.getMeta().getCreatedAt());
    }

    /** The status with the time of its own state, unless it has that already. */
    public static TaskStatus stamped(TaskStatus status) {
        if (!status.hasTimestamp() || ticks(status, status.getState()) != 0) {
            return status;
        }
        int ticks = (int) (Timestamps.instant(status.getTimestamp()).toEpochMilli() / MILLIS_PER_TICK);
        return set(status.toBuilder(), status.getState(), ticks).build();
    }

    /**
     * A node's report with all times that are known. While the state stays the same, so do the times:
     * they alone are no reason to write.
     */
    public static TaskStatus merged(TaskStatus known, TaskStatus report) {
        boolean same = known.getState() == report.getState();
        var earlier = same ? known : stamped(known);
        var merged = stamped(report).toBuilder();
        for (var state : STATES) {
            if (same || ticks(earlier, state) != 0) {
                set(merged, state, ticks(earlier, state));
            }
        }
        return merged.build();
    }

    /** Empty if the task has not entered the state, or the time is not known. */
    public static Optional<Instant> entered(Task task, TaskState state) {
        var status = task.getStatus();
        int ticks = ticks(status, state);
        if (ticks == 0) {
            return status.getState() == state
                    ? Optional.of(Timestamps.instant(status.getTimestamp()))
                    : Optional.empty();
        }
        long earliest = created(task).minus(MAX_SKEW).toEpochMilli() / MILLIS_PER_TICK;
        return Optional.of(
                Instant.ofEpochMilli((earliest + Integer.toUnsignedLong(ticks - (int) earliest)) * MILLIS_PER_TICK));
    }

    private static int ticks(TaskStatus status, TaskState state) {
        return switch (state) {
            case TASK_ASSIGNED -> status.getAssignedAt();
            case TASK_PREPARING -> status.getPreparingAt();
            case TASK_READY -> status.getReadyAt();
            case TASK_STARTING -> status.getStartingAt();
            case TASK_RUNNING -> status.getRunningAt();
            default -> 0;
        };
    }

    private static TaskStatus.Builder set(TaskStatus.Builder status, TaskState state, int ticks) {
        return switch (state) {
            case TASK_ASSIGNED -> status.setAssignedAt(ticks);
            case TASK_PREPARING -> status.setPreparingAt(ticks);
            case TASK_READY -> status.setReadyAt(ticks);
            case TASK_STARTING -> status.setStartingAt(ticks);
            case TASK_RUNNING -> status.setRunningAt(ticks);
            default -> status;
        };
    }
}
