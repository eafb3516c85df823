package dev.muster.manager.orchestrator.update;

import dev.muster.api.Task;
import dev.muster.api.TaskUpdate;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import java.time.Instant;

/**
 * The progress of a slot that an update has started.
 *
 * @param taskId the task that was put into the slot, or found in it
 * @param mark the update status to record on that task
 * @param since when the slot left the previous stage
 * @param placeless whether no node was found for the task
 * @param alone whether no other task can run in the slot meanwhile
 */
record SlotProgress(String taskId, TaskUpdate mark, Stage stage, Instant since, boolean placeless, boolean alone) {
    enum Stage {
        /** Its task is to run and does not yet. */
        WAITING,
        /** Its task has reached the running state; it may still be monitored. */
        RAN,
        /** Its task failed or became unhealthy, before it ran or while it was watched. */
        FAILED,
        /** The slot needs no more work: something other than the update stopped its task, or it was to complete and has. */
        LEFT
    }

    /** A task that is not waited for any more. */
    static SlotProgress over(Task task, TaskUpdate mark, Stage stage, Instant since) {
        return new SlotProgress(task.getId(), mark, stage, since, false, true);
    }

    static SlotProgress waiting(Task task, TaskUpdate mark, Instant now, boolean alone) {
        return new SlotProgress(task.getId(), mark, Stage.WAITING, now, SlotTasks.isPlaceless(task), alone);
    }

    /** Whether waiting costs the service nothing: no task ran in the slot, and there is no node for the new one. */
    boolean costsNothing() {
        return placeless && alone && mark.getAdded();
    }

    /** The service has lost a task, and there is no node for the one that takes its place. */
    boolean isLoss() {
        return placeless && alone && !mark.getAdded();
    }
}
