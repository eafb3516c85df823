package dev.muster.api.service;

import dev.muster.api.Listening;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.text.LetterCase;
import java.util.Set;

/**
 * The order of task states and which moves are legal. Observed states only grow and end in a terminal one; desired
 * states only grow. Pure.
 */
public final class TaskStates {
    /** How long to wait for a task's ports, unless the update monitor period of its service is longer. */
    public static final int LISTEN_WITHIN_SECONDS = 30;

    private static final Set<TaskState> DESIRED = Set.of(
            TaskState.TASK_READY,
            TaskState.TASK_RUNNING,
            TaskState.TASK_COMPLETE,
            TaskState.TASK_SHUTDOWN,
            TaskState.TASK_REMOVE);

    private TaskStates() {}

    /** Whether the task is outside the slots of its service: a hook, a canary or a standby task. */
    public static boolean extra(Task task) {
        return task.getPurpose() != Task.Purpose.REPLICA;
    }

    /** The rank of a state: a later state has a greater one. */
    public static int order(TaskState state) {
        return state.getNumber();
    }

    /** Whether {@code left} comes before {@code right}. */
    public static boolean before(TaskState left, TaskState right) {
        return order(left) < order(right);
    }

    /** Whether a task in this observed state has ended permanently. */
    public static boolean terminal(TaskState state) {
        return order(state) >= order(TaskState.TASK_COMPLETE);
    }

    /** Whether a task can be observed in this state. Only REMOVE, which is only ever desired, cannot. */
    public static boolean observable(TaskState state) {
        return state != TaskState.TASK_REMOVE && state != TaskState.UNRECOGNIZED;
    }

    /** Whether managers may desire this state. */
    public static boolean desirable(TaskState state) {
        return DESIRED.contains(state);
    }

    /**
     * Whether the observed state may change in this way: it never goes back, and leaves a terminal state only for
     * ORPHANED.
     */
    public static boolean mayObserve(TaskState from, TaskState to) {
        if (!observable(to)) {
            return false;
        }
        if (from == to) {
            return true;
        }
        if (terminal(from)) {
            return to == TaskState.TASK_ORPHANED;
        }
        return before(from, to);
    }

    /** Whether the desired state may change in this way: it never goes back. */
    public static boolean mayDesire(TaskState from, TaskState to) {
        return desirable(to) && order(from) <= order(to);
    }

    /**
     * Whether the task runs or is meant to run: it has not ended and was not told to stop. For resources, see
     * {@link #holds}.
     */
    public static boolean active(Task task) {
        return order(task.getDesiredState()) <= order(TaskState.TASK_COMPLETE)
                && order(task.getStatus().getState()) <= order(TaskState.TASK_RUNNING);
    }

    /**
     * Whether the task holds resources and ports of its node: it was admitted there and has not ended. A task that was
     * told to stop holds them until it has stopped.
     */
    public static boolean holds(Task task) {
        return !task.getNodeId().isEmpty()
                && !before(task.getStatus().getState(), TaskState.TASK_ASSIGNED)
                && !ended(task);
    }

    /** Whether the task is known to run, and was not told to stop. */
    public static boolean runs(Task task) {
        return task.getStatus().getState() == TaskState.TASK_RUNNING && active(task) && !task.getAwaitsNode();
    }

    /** Whether it counts as a running replica. A task whose health check fails or cannot run does not, though it keeps its place. */
    public static boolean healthy(Task task) {
        return runs(task) && !task.getStatus().getHealthUnknown() && !unhealthy(task);
    }

    /** Whether its health check fails, and it is kept all the same. It is still starting if no check has ever passed. */
    public static boolean unhealthy(Task task) {
        return task.getStatus().getUnhealthy() && !ended(task);
    }

    /** Whether the task runs, is not unhealthy, and the wait for its ports is over, so that it can replace another task. */
    public static boolean up(Task task) {
        return task.getStatus().getState() == TaskState.TASK_RUNNING
                && task.getStatus().getListening() != Listening.LISTENING_AWAITED
                && !unhealthy(task)
                && !task.getAwaitsNode();
    }

    /** Whether managers want the task to stop or to be removed. */
    public static boolean stopRequested(Task task) {
        return !before(task.getDesiredState(), TaskState.TASK_SHUTDOWN);
    }

    /** Whether the task's observed state is terminal. */
    public static boolean ended(Task task) {
        return terminal(task.getStatus().getState());
    }

    /** Whether the task's observed state is this one or a later one. */
    public static boolean reached(Task task, TaskState state) {
        return !before(task.getStatus().getState(), state);
    }

    /** Whether a node was given the task. An orphaned task's logs are lost with its node. */
    public static boolean mayHaveLogs(Task task) {
        return !task.getNodeId().isEmpty()
                && reached(task, TaskState.TASK_ASSIGNED)
                && task.getStatus().getState() != TaskState.TASK_ORPHANED;
    }

    /** Whether the task has failed, or was rejected by its node. */
    public static boolean failed(Task task) {
        var observed = task.getStatus().getState();
        return observed == TaskState.TASK_FAILED || observed == TaskState.TASK_REJECTED;
    }

    /** The state as users read it: {@code running}. */
    public static String display(TaskState state) {
        return LetterCase.word(state, "TASK_");
    }
}
