package dev.muster.manager.dashboard.view;

import dev.muster.api.RestartPolicy;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.state.ClusterState;

/** How tasks end, in words. Pure. */
public final class ExitTexts {
    private ExitTexts() {}

    /** {@code exit code 1}, {@code killed: reached its limit of 512 MB}. */
    public static String how(ClusterState state, Task task) {
        var status = task.getStatus();
        if (status.getContainer().getOomKilled()) {
            long limit =
                    state.revision(task).getTask().getResources().getLimits().getMemoryBytes();
            return "killed: reached its limit of " + (limit > 0 ? Words.bytes(limit) : "memory");
        }
        return switch (status.getState()) {
            case TASK_COMPLETE -> "ended by itself, without an error";
            case TASK_SHUTDOWN -> "stopped";
            case TASK_ORPHANED -> "lost with its node";
            default -> status.getErr().isEmpty() ? "failed" : Words.failure(status.getErr());
        };
    }

    /** Whether the task ended in a way that needs attention. Exit code 0 does, if the task was meant to run for ever. */
    public static boolean isFailure(ClusterState state, Task task) {
        return switch (task.getStatus().getState()) {
            case TASK_FAILED, TASK_REJECTED -> true;
            case TASK_COMPLETE ->
                task.getDesiredState() != TaskState.TASK_REMOVE
                        && state.service(task.getServiceId())
                                .filter(service -> !Mode.of(service).job()
                                        && RestartRule.policy(service).getCondition() == RestartPolicy.Condition.ANY)
                                .isPresent();
            default -> false;
        };
    }
}
