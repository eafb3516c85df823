package dev.muster.worker.task;

import dev.muster.api.ContainerStatus;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.worker.runtime.ContainerExit;
import java.time.Instant;
import java.util.Optional;

/** Builds the statuses of tasks that advance, fail and end, with swarm's wording. Pure. */
final class TaskEnding {
    /** The code that Docker reports for a container stopped as unhealthy, regardless of its actual exit code. */
    private static final int UNHEALTHY_CODE = 137;

    private TaskEnding() {}

    static TaskStatus advanced(TaskStatus before, TaskState state, String message, Instant now) {
        return before.toBuilder()
                .setState(state)
                .setMessage(message)
                .clearErr()
                .setTimestamp(Timestamps.of(now))
                .build();
    }

    /** The same state, with the error that blocks progress. */
    static TaskStatus withError(TaskStatus before, String error, Instant now) {
        return before.toBuilder().setErr(error).setTimestamp(Timestamps.of(now)).build();
    }

    /** Rejected if nothing was started, otherwise failed. The message still shows how far the task got. */
    static TaskStatus failed(TaskStatus before, String error, Instant now) {
        return withError(before, error, now).toBuilder()
                .setState(TaskPlan.failed(before.getState()))
                .build();
    }

    /**
     * The status after the container has ended.
     *
     * @param unhealthy the reason, if the container was stopped as unhealthy
     */
    static TaskStatus ended(TaskStatus before, ContainerExit exit, Optional<String> unhealthy, Instant now) {
        int code = unhealthy.isPresent() && exit.exitCode() == 0 ? UNHEALTHY_CODE : exit.exitCode();
        boolean lost = exit.equals(ContainerExit.lost());
        var container = container(before, exit).setExitCode(code).build();
        if (code == 0) {
            return advanced(before, TaskState.TASK_COMPLETE, "finished", now).toBuilder()
                    .setContainer(container)
                    .build();
        }
        var cause = unhealthy.isPresent()
                ? ": dockerexec: unhealthy container" + (unhealthy.get().isEmpty() ? "" : ": " + unhealthy.get())
                : lost
                        ? ": nobody saw the container end, its host or container runtime was restarted"
                        : exit.oomKilled() ? ": out of memory" : "";
        return before.toBuilder()
                .setState(TaskState.TASK_FAILED)
                .setErr("task: non-zero exit (" + code + ")" + cause)
                .setTimestamp(Timestamps.of(now))
                .setContainer(container)
                .build();
    }

    static ContainerStatus.Builder container(TaskStatus before, ContainerExit exit) {
        return before.getContainer().toBuilder()
                .setPid(0)
                .setExitCode(exit.exitCode())
                .setOomKilled(exit.oomKilled());
    }
}
