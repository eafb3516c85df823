package dev.muster.worker.task;

import dev.muster.api.ContainerStatus;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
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
        return Explained.NONE
                .into(before.toBuilder())
                .setState(state)
                .setMessage(message)
                .setTimestamp(Timestamps.of(now))
                .build();
    }

    /** The same state, with the error that blocks progress. */
    static TaskStatus withError(TaskStatus before, Explained error, Instant now) {
        return error.into(before.toBuilder()).setTimestamp(Timestamps.of(now)).build();
    }

    /** Rejected if nothing was started, otherwise failed. The message still shows how far the task got. */
    static TaskStatus failed(TaskStatus before, Explained error, Instant now) {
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

        var container = container(before, exit).setExitCode(code).build();
        if (code == 0) {
            return advanced(before, TaskState.TASK_COMPLETE, "finished", now).toBuilder()
                    .setContainer(container)
                    .build();
        }
        return error(code, exit, unhealthy)
                .into(before.toBuilder())
                .setState(TaskState.TASK_FAILED)
                .setTimestamp(Timestamps.of(now))
                .setContainer(container)
                .build();
    }

    private static Explained error(int code, ContainerExit exit, Optional<String> unhealthy) {
        var text = "task: non-zero exit (" + code + ")";
        if (unhealthy.isPresent()) {
            var output = unhealthy.get();
            return Explained.of(
                    Code.UNHEALTHY,
                    output,
                    text + ": dockerexec: unhealthy container" + (output.isEmpty() ? "" : ": " + output));
        }
        if (exit.equals(ContainerExit.lost())) {
            return Explained.of(
                    Code.HOST_RESTARTED,
                    text + ": nobody saw the container end, because its host or container runtime was restarted");
        }
        return exit.oomKilled()
                ? Explained.of(Code.OUT_OF_MEMORY, text + ": out of memory")
                : Explained.of(Code.EXITED, Integer.toString(code), text);
    }

    static ContainerStatus.Builder container(TaskStatus before, ContainerExit exit) {
        return before.getContainer().toBuilder()
                .setPid(0)
                .setExitCode(exit.exitCode())
                .setOomKilled(exit.oomKilled());
    }
}
