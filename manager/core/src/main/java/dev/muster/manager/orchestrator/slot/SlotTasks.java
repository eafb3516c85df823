package dev.muster.manager.orchestrator.slot;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A slot with its tasks, oldest first: live ones, stopping ones and ended ones. A slot is alive while managers want one
 * of its tasks to run; it is spent if its last task ended and must not be started again, which keeps every loop from
 * filling it. Pure.
 */
public record SlotTasks(Slot slot, List<Task> tasks) {
    private static final Comparator<Task> BY_AGE =
            Comparator.<Task, Instant>comparing(TaskTimes::created).thenComparing(Task::getId);

    public SlotTasks {
        tasks = List.copyOf(tasks);
    }

    public static SlotTasks of(Slot slot, Collection<Task> tasks) {
        return new SlotTasks(slot, tasks.stream().sorted(BY_AGE).toList());
    }

    /** All slots of the service that have a task, in order. */
    public static List<SlotTasks> all(ClusterState state, Service service) {
        var mode = Mode.of(service);
        var slots = new TreeMap<Slot, List<Task>>();
        state.slots(service.getId())
                .values()
                .forEach(filed -> filed.values()
                        .forEach(task -> slots.computeIfAbsent(mode.slot(task), _ -> new ArrayList<>())
                                .add(task)));
        return slots.entrySet().stream()
                .map(slot -> of(slot.getKey(), slot.getValue()))
                .toList();
    }

    /** The slot that the task is in. */
    public static SlotTasks around(ClusterState state, Service service, Task task) {
        var slot = Mode.of(service).slot(task);
        return of(slot, state.tasksBySlot(slot));
    }

    /** Whether managers want the task to run, now or soon, or to run to completion. */
    public static boolean alive(Task task) {
        return !TaskStates.stopRequested(task);
    }

    /**
     * Whether managers want the task to run, and it does or will, or another one is about to be started in its place.
     */
    public static boolean isExpected(Service service, Task task) {
        return alive(task)
                && (!TaskStates.ended(task) || RestartRule.again(RestartRule.policy(service), Mode.of(service), task));
    }

    /** The tasks that are to run, oldest first. */
    public List<Task> living() {
        return tasks.stream().filter(SlotTasks::alive).toList();
    }

    public boolean isAlive() {
        return tasks.stream().anyMatch(SlotTasks::alive);
    }

    public Optional<Task> newest() {
        return tasks.isEmpty() ? Optional.empty() : Optional.of(tasks.getLast());
    }

    /** Whether the slot has no live task, and its last task must not be restarted. */
    public boolean isSpent(Service service) {
        var newest = newest();
        if (newest.isEmpty() || isAlive() || newest.get().getDesiredState() == TaskState.TASK_REMOVE) {
            return false;
        }
        var mode = Mode.of(service);
        if (mode.perNode() && !endedByItself(newest.get())) {
            return false;
        }
        return !RestartRule.again(RestartRule.policy(service), mode, newest.get());
    }

    /**
     * Whether the slot counts as one of the service's replicas. A rollback should bring all replicas back, so slots
     * that the abandoned version has spent do not count while it runs. Slots that fail in the restored version too do
     * count.
     */
    public boolean isHeld(Service service) {
        return isAlive() || (isSpent(service) && !(rollingBack(service) && isAbandoned(service)));
    }

    private boolean isAbandoned(Service service) {
        return newest().filter(task -> task.getRevision() != service.getRevision())
                .isPresent();
    }

    /**
     * Whether an update has work here: a live task (or else the newest task) is outdated, or several tasks are live
     * although none is moving.
     */
    public boolean isDirty(ClusterState state, Service service) {
        var living = living();
        var relevant = living.isEmpty() ? newest().stream().toList() : living;
        return (living.size() > 1 && !isMoving())
                || relevant.stream().anyMatch(task -> Dirtiness.dirty(state, service, task));
    }

    /** Whether a task stays until another one of the slot runs. */
    public boolean isMoving() {
        return living().stream().anyMatch(task -> !task.getSuccessor().isEmpty());
    }

    /** The other task of the slot that stays until its successor is prepared, if there is one. */
    public Optional<Task> waitingBeside(Task successor) {
        return tasks.stream()
                .filter(task -> StopFirst.waits(task) && !task.getId().equals(successor.getId()))
                .findFirst();
    }

    /** Whether the task was started, or replaces one that was: users count on it. */
    public static boolean hasStarted(Task task) {
        var observed = task.getStatus().getState();
        return task.getResumes()
                || (!TaskStates.before(observed, TaskState.TASK_STARTING) && observed != TaskState.TASK_REJECTED);
    }

    /** The newest task that {@linkplain #hasStarted has started}. */
    public Optional<Task> lastStarted() {
        return tasks.reversed().stream().filter(SlotTasks::hasStarted).findFirst();
    }

    /**
     * The old task that has gone before its successor, or a task in place of that, has started. It comes back if they
     * cannot run.
     */
    public Optional<Task> lostPredecessor() {
        return tasks.reversed().stream()
                .filter(task -> hasStarted(task) && !isWithdrawn(task))
                .findFirst()
                .filter(old -> isAlive() && !alive(old) && !old.getSuccessor().isEmpty());
    }

    /** Whether the task was stopped, and nothing shows that it has ever run. */
    private static boolean isWithdrawn(Task task) {
        return TaskStates.ended(task)
                && !endedByItself(task)
                && !task.getResumes()
                && !task.getUpdate().hasRanAt()
                && task.getSuccessor().isEmpty();
    }

    /** Whether the task was considered, and got no node or no address. */
    public static boolean isPlaceless(Task task) {
        return !TaskStates.reached(task, TaskState.TASK_ASSIGNED)
                && !task.getStatus().getErr().isEmpty();
    }

    /** The living task that is not outdated; of several, the one in the most advanced state, then the newest. */
    public Optional<Task> upToDate(ClusterState state, Service service) {
        return living().stream()
                .filter(task -> !TaskStates.ended(task) && !Dirtiness.dirty(state, service, task))
                .max(Comparator.comparingInt((Task task) -> TaskStates.order(task.getDesiredState()))
                        .thenComparingInt(
                                task -> TaskStates.order(task.getStatus().getState()))
                        .thenComparing(BY_AGE));
    }

    /**
     * The task in the most advanced state, whether it is wanted or stopping, among those that have reached a node and
     * not ended.
     */
    public Optional<Task> furthest() {
        return tasks.stream()
                .filter(task -> !TaskStates.ended(task))
                .filter(task -> TaskStates.reached(task, TaskState.TASK_ASSIGNED))
                .max(Comparator.comparingInt(
                        task -> TaskStates.order(task.getStatus().getState())));
    }

    private static boolean rollingBack(Service service) {
        return service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED;
    }

    /** Whether the task completed, failed or was rejected, rather than being stopped or lost with its node. */
    public static boolean endedByItself(Task task) {
        return task.getStatus().getState() == TaskState.TASK_COMPLETE || TaskStates.failed(task);
    }

    /** Whether the task was admitted to a node, and is meant to stay there. */
    public static boolean isPlaced(Task task) {
        return alive(task) && !TaskStates.ended(task) && TaskStates.reached(task, TaskState.TASK_ASSIGNED);
    }
}
