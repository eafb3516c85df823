package dev.muster.manager.simulation.faults;

import dev.muster.api.Assignment;
import dev.muster.api.Ids;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The tasks in a worker's journal, and the steps that its agent takes with their containers. */
final class WorkerTasks {
    private static final Duration RETRY = Duration.ofMillis(300);

    private final Host host;
    private final Containers containers;
    private final Consumer<SimulatedTask> report;
    private final Consumer<String> forget;
    private final Map<String, SimulatedTask> tasks = new TreeMap<>();
    /** Of one life of the agent. */
    private final Set<String> stepping = new HashSet<>();

    private Predicate<Task> mayStart = _ -> true;

    /** @param forget gets the id of a task of which nothing is to be reported any more */
    WorkerTasks(Host host, Containers containers, Consumer<SimulatedTask> report, Consumer<String> forget) {
        this.host = host;
        this.containers = containers;
        this.report = report;
        this.forget = forget;
    }

    /** Other starts wait. */
    void startOnlyIf(Predicate<Task> condition) {
        mayStart = condition;
    }

    /** Those that have not ended, as they were last assigned. */
    List<Task> open() {
        return tasks.values().stream()
                .filter(task -> !task.ended())
                .map(SimulatedTask::task)
                .toList();
    }

    /** The agent has started again. */
    void resume() {
        stepping.clear();
        for (var task : List.copyOf(tasks.values())) {
            boolean began = !TaskStates.before(task.state(), TaskState.TASK_STARTING);
            if (began && !task.ended() && !containers.runs(task.task().getId())) {
                reach(task, TaskState.TASK_FAILED);
            }
            carryOn(task);
        }
    }

    /** Brings the tasks in line with what is assigned. */
    void take(Collection<Assignment> assigned) {
        var named = new TreeMap<String, SimulatedTask>();
        for (var item : assigned) {
            if (item.hasTask()) {
                var task = item.getTask();
                var revision = revision(assigned, Ids.revision(task));
                var known = tasks.computeIfAbsent(task.getId(), _ -> new SimulatedTask(task, revision));
                known.assign(task, revision);
                named.put(task.getId(), known);
            }
        }
        for (var task : List.copyOf(tasks.values())) {
            if (!named.containsKey(task.task().getId())) {
                task.unassign();
            }
            carryOn(task);
        }
    }

    private ServiceRevision revision(Collection<Assignment> assigned, String id) {
        return assigned.stream()
                .filter(Assignment::hasRevision)
                .map(Assignment::getRevision)
                .filter(revision -> revision.getId().equals(id))
                .findFirst()
                .orElseThrow(() -> new Violation(
                        Rule.CONVERGENCE, host.name() + " is assigned a task without its revision " + id));
    }

    /** The last report to the managers may be out of date. */
    void sayAgain() {
        for (var task : tasks.values()) {
            if (task.wanted() && TaskStates.before(task.task().getStatus().getState(), task.state())) {
                report.accept(task);
            }
        }
    }

    /** One step of a task at a time; a stop does not wait for the end of what a container does. */
    private void carryOn(SimulatedTask task) {
        var id = task.task().getId();
        if (task.ended()) {
            if (!task.wanted()) {
                tasks.remove(id);
                forget.accept(id);
            }
            return;
        }
        var key = task.stopping() ? id + " stop" : id;
        if (stepping.contains(key)) {
            return;
        }
        task.next(host.random()).ifPresent(step -> {
            stepping.add(key);
            host.after(step.after(), () -> {
                if (step.state() == TaskState.TASK_STARTING && !mayStart.test(task.task())) {
                    host.after(RETRY, () -> {
                        stepping.remove(key);
                        carryOn(task);
                    });
                    return;
                }
                stepping.remove(key);
                if (!task.ended() && TaskStates.mayObserve(task.state(), step.state())) {
                    boolean overtaken = task.stopping() && !key.endsWith(" stop") && !TaskStates.terminal(step.state());
                    if (!overtaken) {
                        reach(task, step.state());
                    }
                }
                carryOn(task);
            });
        });
    }

    private void reach(SimulatedTask task, TaskState state) {
        var id = task.task().getId();
        if (state == TaskState.TASK_STARTING) {
            containers.start(host.name(), task.task());
        } else if (TaskStates.terminal(state)) {
            containers.end(id);
        }
        task.reach(state, host);
        if (task.wanted()) {
            report.accept(task);
        }
    }
}
