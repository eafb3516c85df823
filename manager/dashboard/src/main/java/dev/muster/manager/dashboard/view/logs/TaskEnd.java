package dev.muster.manager.dashboard.view.logs;

import dev.muster.api.LogPlace;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;

/**
 * The marker for a task's end among the log lines. Pure.
 *
 * @param place after all lines that the task wrote until then
 */
public record TaskEnd(LogPlace place, String text, Mark mark) {

    /** Empty if it has not ended. */
    public static Optional<TaskEnd> of(ClusterState cluster, Task task) {
        TaskState state = task.getStatus().getState();
        if (!TaskStates.terminal(state)) {
            return Optional.empty();
        }
        var cause = ExitTexts.cause(cluster, task);
        boolean hasExitCode = cause.is(Code.EXITED) && state != TaskState.TASK_COMPLETE;
        return Optional.of(new TaskEnd(
                LogPlace.newBuilder()
                        .setTime(task.getStatus().getTimestamp())
                        .setTaskId(task.getId())
                        .setPosition(Long.MAX_VALUE)
                        .build(),
                (hasExitCode ? "ended with " : "") + cause.brief(),
                state == TaskState.TASK_COMPLETE || state == TaskState.TASK_SHUTDOWN ? Mark.OFF : Mark.BAD));
    }
}
