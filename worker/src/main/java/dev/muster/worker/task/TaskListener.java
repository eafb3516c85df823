package dev.muster.worker.task;

import dev.muster.api.TaskStatus;

/** A listener for changes of tasks. Called by the tasks' own threads, in order per task; must return quickly. */
public interface TaskListener {

    /** The task's status has changed. */
    void reported(AssignedTask task, TaskStatus status);

    /** The task's container is being stopped. */
    void stopping(String taskId);

    /** The task's container has left its networks. */
    void detached(AssignedTask task);

    /** Nothing is left of the task. */
    void erased(String taskId);
}
