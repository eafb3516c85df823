package dev.muster.manager.orchestrator.job;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import java.util.Collection;
import java.util.List;

/** The progress of one slot in a job's current iteration. */
enum JobSlot {
    /** The slot has no task, or only stopped or lost ones, and needs a new one. */
    OPEN,
    /** A task is on its way, or about to be restarted. */
    ACTIVE,
    /** A task has completed. */
    COMPLETE,
    /** The last task failed and must not be tried again. */
    SPENT;

    /** The progress that the slot's tasks, all of one iteration, add up to. */
    static JobSlot of(Service service, SlotTasks slot) {
        if (slot.tasks().stream().anyMatch(task -> task.getStatus().getState() == TaskState.TASK_COMPLETE)) {
            return COMPLETE;
        }
        if (slot.tasks().stream().anyMatch(JobSlot::isActive)) {
            return ACTIVE;
        }
        var newest = slot.newest();
        if (newest.isEmpty() || !SlotTasks.endedByItself(newest.get())) {
            return OPEN;
        }
        return RestartRule.again(RestartRule.policy(service), Mode.of(service), newest.get()) ? OPEN : SPENT;
    }

    static boolean isActive(Task task) {
        return TaskStates.order(task.getDesiredState()) <= TaskStates.order(TaskState.TASK_COMPLETE)
                && task.getStatus().getState() != TaskState.TASK_COMPLETE;
    }

    static List<Task> ofIteration(Service service, Collection<Task> tasks) {
        return tasks.stream().filter(task -> !JobRuns.isEarlier(service, task)).toList();
    }
}
