package dev.muster.manager.control.container;

import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.rpc.RpcCode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the task of the container that a user names. Accepts a task's or container's id or id prefix, {@code web.2},
 * {@code agent.HOST} for a service with one task per node, a container's full name, or a service, which stands for its
 * first running task. Pure.
 */
final class ExecTargets {
    /** If one task in a slot is replacing another, prefers the one that is serving. */
    static final Comparator<Task> BEST = Comparator.comparing(
                    (Task task) -> task.getStatus().getState() != TaskState.TASK_RUNNING)
            .thenComparing(task -> task.getDesiredState() != TaskState.TASK_RUNNING)
            .thenComparing(TaskStates::extra)
            .thenComparingLong(Task::getSlot)
            .thenComparing(Task::getId);

    private ExecTargets() {}

    /** @throws ControlFailure if there is no such task, or it is not running */
    static Task find(ClusterState state, String reference) {
        var exact = state.task(reference);
        if (exact.isPresent()) {
            return running(exact.get());
        }
        var parts = reference.split("\\.", 3);
        if (parts.length == 3) {
            return running(Lookup.task(state, parts[2]));
        }
        if (parts.length == 2) {
            var service = Lookup.service(state, parts[0]);
            return best(state, service, reference, task -> isAt(state, task, parts[1]));
        }
        return named(state, reference)
                .map(service -> best(state, service, "service " + reference, _ -> true))
                .orElseGet(() -> running(byPrefix(state, reference)));
    }

    private static Optional<Service> named(ClusterState state, String reference) {
        return state.service(reference).or(() -> state.serviceNamed(reference)).filter(one -> !one.getPendingDelete());
    }

    private static Task byPrefix(ClusterState state, String reference) {
        try {
            return Lookup.task(state, reference);
        } catch (ControlFailure e) {
            if (e.code() != RpcCode.NOT_FOUND) {
                throw e;
            }
            var containers = reference.isEmpty()
                    ? List.<Task>of()
                    : ContainerTargets.withPrefix(state, reference).limit(2).toList();
            if (containers.size() == 1) {
                return containers.getFirst();
            }
            throw containers.isEmpty()
                    ? ControlFailure.notFound("task or service", reference)
                    : ControlFailure.invalid("Multiple IDs found with provided prefix: " + reference);
        }
    }

    static boolean isAt(ClusterState state, Task task, String place) {
        return task.getSlot() == 0
                ? task.getNodeId().equals(place)
                        || NodeName.of(state, task.getNodeId()).equalsIgnoreCase(place)
                : Long.toUnsignedString(task.getSlot()).equals(place);
    }

    private static Task best(ClusterState state, Service service, String what, Predicate<Task> which) {
        List<Task> tasks =
                state.tasksByService(service.getId()).stream().filter(which).toList();
        return tasks.stream()
                .filter(ExecTargets::hasContainer)
                .min(BEST)
                .orElseThrow(() -> ControlFailure.precondition(
                        tasks.isEmpty() ? what + " has no task" : what + " has no running task"));
    }

    private static Task running(Task task) {
        if (!hasContainer(task)) {
            throw ControlFailure.precondition("task " + task.getId() + " is not running: it is "
                    + TaskStates.display(task.getStatus().getState()));
        }
        return task;
    }

    /** Includes tasks that are not healthy yet, because the user may want to inspect exactly those. */
    private static boolean hasContainer(Task task) {
        var observed = task.getStatus().getState();
        return observed == TaskState.TASK_RUNNING || observed == TaskState.TASK_STARTING;
    }
}
