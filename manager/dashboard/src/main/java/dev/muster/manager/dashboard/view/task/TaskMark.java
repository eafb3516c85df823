package dev.muster.manager.dashboard.view.task;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.Comparator;

/** The state of a task, as a mark and a word. */
public record TaskMark(Mark mark, String word) {
    public static TaskMark of(Task task) {
        if (TaskStates.unhealthy(task) && !task.getAwaitsNode()) {
            return new TaskMark(Mark.WARN, "unhealthy");
        }
        if (TaskStates.active(task) && Explained.of(task).is(Code.SECOND_WRITER, Code.WRONG_DATA)) {
            return new TaskMark(Mark.WARN, "waiting");
        }
        return switch (task.getStatus().getState()) {
            case TASK_RUNNING ->
                task.getAwaitsNode() || task.getStatus().getHealthUnknown()
                        ? new TaskMark(Mark.WARN, "unknown")
                        : new TaskMark(Mark.OK, "running");
            case TASK_NEW, TASK_PENDING -> new TaskMark(Mark.WARN, "waiting");
            case TASK_FAILED, TASK_REJECTED, TASK_ORPHANED -> new TaskMark(Mark.BAD, "failed");
            case TASK_COMPLETE, TASK_SHUTDOWN -> new TaskMark(Mark.OFF, "ended");
            default -> new TaskMark(Mark.RUN, "starting");
        };
    }

    /** The state of a task among those of its slot. A task that keeps restarting is shown as failed, not as starting. */
    public static TaskMark inSlot(ClusterState state, Task task, Collection<Task> slot) {
        TaskMark own = of(task);
        boolean waits = task.getStatus().getState() == TaskState.TASK_PENDING
                && !task.getStatus().getErr().isEmpty();
        if (own.mark() == Mark.OK || waits || TaskStates.unhealthy(task)) {
            return own;
        }
        return slot.stream()
                .filter(before -> !TaskStates.active(before) && before.getRevision() == task.getRevision())
                .max(Comparator.comparing(TaskTimes::created))
                .filter(before -> ExitTexts.isFailure(state, before))
                .map(_ -> new TaskMark(Mark.BAD, "failed"))
                .orElse(own);
    }
}
