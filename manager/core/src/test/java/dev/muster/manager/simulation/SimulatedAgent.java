package dev.muster.manager.simulation;

import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The agent of one node in every simulation. It keeps a journal of its tasks, takes them through their states as {@link
 * Behaviours} says, and starts and ends their containers. How it reaches the managers, and how time passes, is up to its
 * {@link Surroundings}. Not thread-safe.
 */
public final class SimulatedAgent {
    private final String nodeId;
    private final Behaviours behaviours;
    private final Containers containers;
    private final Surroundings surroundings;
    private final Map<String, SimulatedTask> tasks = new TreeMap<>();

    /** The steps that are under way, in this life of the agent. */
    private final Set<Underway> underway = new HashSet<>();

    /** A task takes one step at a time, but a stop does not wait for the end of what its container does. */
    private record Underway(String taskId, boolean stop) {}

    /** The agent's clock, and its connection to the managers. */
    public interface Surroundings {
        Instant now();

        /** Runs the action when the step is over. */
        void after(SimulatedTask.Step step, Runnable action);

        /** Runs the action when it is worth trying a refused start again. */
        default void retry(Runnable action) {}

        /** The task has a status that the managers may not know. */
        void report(SimulatedTask task);

        /** Nothing more is to be reported of the task. */
        default void forget(String taskId) {}
    }

    public SimulatedAgent(String nodeId, Behaviours behaviours, Containers containers, Surroundings surroundings) {
        this.nodeId = nodeId;
        this.behaviours = behaviours;
        this.containers = containers;
        this.surroundings = surroundings;
    }

    public Behaviours behaviours() {
        return behaviours;
    }

    /** The tasks that have not ended, as they were last assigned. */
    public List<Task> open() {
        return tasks.values().stream()
                .filter(task -> !task.ended())
                .map(SimulatedTask::task)
                .toList();
    }

    public boolean hasContainer(String taskId) {
        return containers.runs(taskId);
    }

    /** The host has lost its power, and all containers with it. The journal stays. */
    public void powerOff() {
        containers.endAllOn(nodeId);
    }

    /** The agent has started again. A task whose container has gone meanwhile has failed. */
    public void resume() {
        underway.clear();
        for (var task : List.copyOf(tasks.values())) {
            boolean began = !TaskStates.before(task.state(), TaskState.TASK_STARTING);
            if (began && !task.ended() && !hasContainer(task.id())) {
                reach(task, TaskState.TASK_FAILED);
            }
            carryOn(task);
        }
    }

    /** Brings the tasks in line with all that are assigned. */
    public void take(List<SimulatedTask> assigned) {
        tasks.values().forEach(SimulatedTask::unassign);
        assigned.forEach(task -> tasks.merge(task.id(), task, SimulatedTask::assign));
        List.copyOf(tasks.values()).forEach(this::carryOn);
    }

    /** Takes a task that is new or has changed, and leaves the others as they are. */
    public void take(SimulatedTask assigned) {
        carryOn(tasks.merge(assigned.id(), assigned, SimulatedTask::assign));
    }

    /** Replaces the journal: these are its open tasks with their statuses, and all others have ended. Their steps begin anew. */
    void adopt(List<SimulatedTask> open) {
        open.forEach(task -> tasks.remove(task.id()));
        tasks.keySet().forEach(containers::end);
        tasks.clear();
        underway.clear();
        take(open);
    }

    /** The last report to the managers may be out of date. */
    public void sayAgain() {
        for (var task : tasks.values()) {
            if (task.wanted() && TaskStates.before(task.task().getStatus().getState(), task.state())) {
                surroundings.report(task);
            }
        }
    }

    private void carryOn(SimulatedTask task) {
        if (task.ended()) {
            if (!task.wanted()) {
                tasks.remove(task.id());
                surroundings.forget(task.id());
            }
            return;
        }
        var key = new Underway(task.id(), task.stopping());
        if (!underway.contains(key)) {
            behaviours.next(task).ifPresent(step -> {
                underway.add(key);
                surroundings.after(step, () -> finish(task, key, step.state()));
            });
        }
    }

    private void finish(SimulatedTask task, Underway key, TaskState state) {
        Runnable next = () -> {
            underway.remove(key);
            carryOn(task);
        };
        if (state == TaskState.TASK_STARTING && !behaviours.mayStart(task.task())) {
            surroundings.retry(next);
            return;
        }
        boolean overtaken = task.stopping() && !key.stop() && !TaskStates.terminal(state);
        if (!task.ended() && TaskStates.mayObserve(task.state(), state) && !overtaken) {
            reach(task, state);
        }
        next.run();
    }

    private void reach(SimulatedTask task, TaskState state) {
        if (state == TaskState.TASK_STARTING) {
            containers.start(nodeId, task.task());
        } else if (TaskStates.terminal(state)) {
            containers.end(task.id());
        }
        task.reach(state, surroundings.now(), behaviours.use(task));
        if (task.wanted()) {
            surroundings.report(task);
        }
    }
}
