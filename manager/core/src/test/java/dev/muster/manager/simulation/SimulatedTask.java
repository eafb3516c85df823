package dev.muster.manager.simulation;

import dev.muster.api.ImageUse;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** One task in the journal of a {@link SimulatedAgent}: what the managers want of it, and how far it has come. */
public final class SimulatedTask {
    private Task task;
    private ServiceRevision revision;
    private TaskStatus status;
    private boolean wanted = true;

    public SimulatedTask(Task task, ServiceRevision revision) {
        this.task = task;
        this.revision = revision;
        this.status = task.getStatus();
    }

    /** The way of a task to its next state, which begins at a time and takes a while. */
    public record Step(String taskId, TaskState state, Instant begin, Duration takes) {}

    /** As it was last assigned. */
    public Task task() {
        return task;
    }

    public TaskStatus status() {
        return status;
    }

    String id() {
        return task.getId();
    }

    TaskState state() {
        return status.getState();
    }

    String image() {
        return Hooks.runBy(task, revision).getTask().getContainer().getImage();
    }

    /** Takes the managers' wishes, and keeps its own status. */
    SimulatedTask assign(SimulatedTask assigned) {
        task = assigned.task;
        revision = assigned.revision;
        wanted = true;
        return this;
    }

    /** It is not among the node's tasks any more: it ends, and is forgotten then. */
    void unassign() {
        wanted = false;
    }

    boolean wanted() {
        return wanted;
    }

    boolean ended() {
        return TaskStates.terminal(state());
    }

    boolean stopping() {
        return !wanted || !TaskStates.before(task.getDesiredState(), TaskState.TASK_SHUTDOWN);
    }

    void reach(TaskState state, Instant now, Optional<ImageUse> use) {
        var next = TaskStatus.newBuilder().setState(state).setTimestamp(Timestamps.of(now));
        next.setStartingAt(
                state == TaskState.TASK_STARTING
                        ? TaskTimes.stamped(next.build()).getStartingAt()
                        : status.getStartingAt());
        use.ifPresent(one -> next.getContainerBuilder().setImageUse(one));
        status = next.build();
    }

    /** A step that begins when the present state was reached. */
    Step byItself(TaskState next, Duration takes) {
        return new Step(id(), next, Timestamps.instant(status.getTimestamp()), takes);
    }

    /** A step that does not begin before the managers say so. */
    Step onOrder(TaskState next, Duration takes) {
        var reached = Timestamps.instant(status.getTimestamp());
        var told = Timestamps.instant(task.getMeta().getUpdatedAt());
        return new Step(id(), next, told.isAfter(reached) ? told : reached, takes);
    }
}
