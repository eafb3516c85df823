package dev.muster.worker.task;

import dev.muster.api.NodeProblem;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The tasks whose containers are paused. They count as running, but do no work. This is kept in memory because
 * heartbeats read it, and must not wait for the runtime. Thread-safe.
 */
final class PausedTasks {
    private final Set<String> ids = ConcurrentHashMap.newKeySet();

    void set(String taskId, boolean paused) {
        if (paused) {
            ids.add(taskId);
        } else {
            ids.remove(taskId);
        }
    }

    /** Empty for a task that has ended or has to stop: stopping a container resumes it. */
    Optional<NodeProblem> problem(TaskController controller) {
        var task = controller.assigned().task();
        if (!ids.contains(task.getId())
                || task.getDesiredState() != TaskState.TASK_RUNNING
                || TaskStates.terminal(controller.status().getState())) {
            return Optional.empty();
        }
        var name = TaskNames.containerName(task);
        return Optional.of(NodeProblem.newBuilder()
                .setTaskId(task.getId())
                .setMessage("container " + name + " is paused: run 'muster unpause " + name + "' on its node")
                .build());
    }
}
