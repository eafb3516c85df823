package dev.muster.manager.control.container;

import dev.muster.api.Task;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.RpcCode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the task of the container that a user names, running or ended. Accepts the container's id, id prefix or name,
 * and everything that {@link ExecTargets} accepts. Pure.
 */
final class ContainerTargets {
    /** Prefers a task that is serving, then the latest task. */
    private static final Comparator<Task> BEST = ExecTargets.BEST.thenComparing(
            task -> task.getStatus().getTimestamp().getSeconds(), Comparator.reverseOrder());

    private ContainerTargets() {}

    /** @throws ControlFailure NOT_FOUND in Docker's words, which clients look for */
    static Task find(ClusterState state, String reference) {
        return state.task(reference)
                .filter(ContainerTargets::hasContainer)
                .or(() -> named(state, reference))
                .or(() -> byPrefix(state, reference))
                .orElseThrow(() -> new ControlFailure(RpcCode.NOT_FOUND, "No such container: " + reference));
    }

    private static boolean hasContainer(Task task) {
        return !task.getStatus().getContainer().getContainerId().isEmpty();
    }

    /** {@code SERVICE}, {@code SERVICE.SLOT} or {@code SERVICE.SLOT.TASK}. */
    private static Optional<Task> named(ClusterState state, String name) {
        var parts = name.split("\\.", 3);
        return state.service(parts[0])
                .or(() -> state.serviceNamed(parts[0]))
                .flatMap(service -> state.tasksByService(service.getId()).stream()
                        .filter(ContainerTargets::hasContainer)
                        .filter(task -> parts.length < 2 || ExecTargets.isAt(state, task, parts[1]))
                        .filter(task -> parts.length < 3 || task.getId().equals(parts[2]))
                        .min(BEST));
    }

    private static Optional<Task> byPrefix(ClusterState state, String prefix) {
        List<Task> found = prefix.isEmpty()
                ? List.of()
                : withPrefix(state, prefix)
                        .filter(ContainerTargets::hasContainer)
                        .limit(2)
                        .toList();
        if (found.size() > 1) {
            throw ControlFailure.invalid("Multiple IDs found with provided prefix: " + prefix);
        }
        return found.stream().findFirst();
    }

    /** Tasks whose id or container id has this prefix. */
    static Stream<Task> withPrefix(ClusterState state, String prefix) {
        return state.tasks().values().stream()
                .filter(task -> task.getId().startsWith(prefix)
                        || task.getStatus().getContainer().getContainerId().startsWith(prefix));
    }
}
