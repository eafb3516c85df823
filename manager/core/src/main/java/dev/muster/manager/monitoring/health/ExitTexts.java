package dev.muster.manager.monitoring.health;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.Hooks;
import dev.muster.host.SizeText;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.state.ClusterState;

/** How tasks end, in words. Pure. */
public final class ExitTexts {
    private ExitTexts() {}

    /** {@code exit code 1}, {@code its health check fails: connection refused}. */
    public static String how(ClusterState state, Task task) {
        return cause(state, task).text();
    }

    /** The same in a few words, for lists: {@code health check failed}. */
    public static String brief(ClusterState state, Task task) {
        return cause(state, task).brief();
    }

    public static Cause cause(ClusterState state, Task task) {
        var status = task.getStatus();
        if (status.getContainer().getOomKilled()) {
            long limit =
                    state.revision(task).getTask().getResources().getLimits().getMemoryBytes();
            return new Cause(
                    Explained.of(limit > 0 ? Code.OUT_OF_MEMORY : Code.RESOURCES, status.getErr()),
                    limit > 0
                            ? "it was killed at its memory limit of " + SizeText.of(limit)
                            : "it was killed because its node ran out of memory",
                    "out of memory");
        }
        return switch (status.getState()) {
            case TASK_COMPLETE -> plain(Code.EXITED, "exited without an error");
            case TASK_SHUTDOWN -> plain(Code.ON_REQUEST, "stopped");
            case TASK_ORPHANED -> plain(Code.NODE_DOWN, "lost with its node");
            default -> status.getErr().isEmpty() ? plain(Code.OTHER, "no reason given") : Cause.of(task);
        };
    }

    private static Cause plain(Code code, String text) {
        return new Cause(Explained.of(code, ""), text, text);
    }

    /** What follows "failed" or "failed twice": {@code " with exit code 3"}, {@code ": image refused"}. */
    public static String afterFailed(ClusterState state, Task task) {
        var cause = cause(state, task);
        boolean hasExitCode = cause.is(Code.EXITED) && task.getStatus().getState() != TaskState.TASK_COMPLETE;
        return (hasExitCode ? " with " : ": ") + cause.brief();
    }

    /** Whether the task ended in a way that needs attention. Exit code 0 does, if the task was meant to run for ever. */
    public static boolean isFailure(ClusterState state, Task task) {
        return switch (task.getStatus().getState()) {
            case TASK_FAILED, TASK_REJECTED -> true;
            case TASK_COMPLETE ->
                !Hooks.isPreStart(task)
                        && task.getDesiredState() != TaskState.TASK_REMOVE
                        && state.service(task.getServiceId())
                                .filter(service -> !Mode.of(service).job()
                                        && RestartRule.policy(service).getCondition() == RestartPolicy.Condition.ANY)
                                .isPresent();
            default -> false;
        };
    }
}
