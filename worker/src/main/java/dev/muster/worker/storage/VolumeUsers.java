package dev.muster.worker.storage;

import dev.muster.api.ContainerIds;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.runtime.ContainerSummary;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the containers that have volumes mounted. Those of ended tasks do not count. Thread-safe. */
record VolumeUsers(Containers containers) {
    List<ContainerSummary> of(Collection<String> names) {
        var users = containers.volumeUsers();
        var ids = new HashSet<String>();
        for (var name : names) {
            for (var user : Stream.concat(
                            users.getOrDefault(name, Set.of()).stream(),
                            containers.node().volumes().users(name).stream())
                    .toList()) {
                // A user is a task or a container.
                ids.add(user);
                ids.add(ContainerIds.of(user));
            }
        }
        return ids.isEmpty()
                ? List.of()
                : containers.node().runtime().list().stream()
                        .filter(found -> ids.contains(found.id())
                                && found.phase() != ContainerSummary.Phase.ENDED
                                && found.phase() != ContainerSummary.Phase.EMPTY)
                        .toList();
    }

    /** @param onlyStandalone whether to ignore the containers of tasks, which the managers will stop */
    void requireNone(Collection<String> names, boolean onlyStandalone) {
        for (var name : names) {
            for (var user : of(List.of(name))) {
                var known = containers.exact(user.id());
                // A task that has ended before its start keeps its container until the node has time to delete it.
                boolean neverStarts = user.phase() == ContainerSummary.Phase.CREATED
                        && known.filter(one -> !TaskStates.before(one.status().getState(), TaskState.TASK_COMPLETE))
                                .isPresent();
                if (known.flatMap(TaskContainer::standalone).isPresent() || !(onlyStandalone || neverStarts)) {
                    throw new WorkFailure(
                            "container " + known.map(TaskContainer::name).orElse(user.id()) + " on "
                                    + containers.node().facts().hostname() + " uses volume " + name
                                    + ": stop it, and try again");
                }
            }
        }
    }
}
