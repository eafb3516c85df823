package dev.muster.manager.dashboard.view.task;

import dev.muster.api.Task;
import dev.muster.manager.monitoring.health.Mark;

/** The state of a task, as a mark and a word. */
public record TaskMark(Mark mark, String word) {
    public static TaskMark of(Task task) {
        return switch (task.getStatus().getState()) {
            case TASK_RUNNING ->
                task.getAwaitsNode() ? new TaskMark(Mark.WARN, "unknown") : new TaskMark(Mark.OK, "running");
            case TASK_NEW, TASK_PENDING -> new TaskMark(Mark.WARN, "waiting");
            case TASK_FAILED, TASK_REJECTED, TASK_ORPHANED -> new TaskMark(Mark.BAD, "failed");
            case TASK_COMPLETE, TASK_SHUTDOWN -> new TaskMark(Mark.OFF, "ended");
            default -> new TaskMark(Mark.RUN, "starting");
        };
    }
}
