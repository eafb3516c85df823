package dev.muster.worker.storage;

import dev.muster.api.TaskState;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.service.TaskStates;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.runtime.ContainerSummary;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds the containers that have volumes mounted. Those of ended tasks do not count. Thread-safe. */
record VolumeUsers(Containers containers) {
    /** On a busy host, containerd may not know the state of a container that has just ended, and then it counts as running. */
    private static final int END_CHECKS = 60;

    private static final Duration END_PAUSE = Duration.ofMillis(500);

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
    void requireNone(Collection<String> names, boolean onlyStandalone) throws InterruptedException {
        for (var name : names) {
            var user = first(name, onlyStandalone);
            for (int left = END_CHECKS;
                    left > 0 && user.filter(this::isOfEndedTask).isPresent();
                    left--) {
                var _ = new CountDownLatch(1).await(END_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
                user = first(name, onlyStandalone);
            }
            if (user.isPresent()) {
                var id = user.get().id();
                throw new WorkFailure("container "
                        + containers.exact(id).map(TaskContainer::name).orElse(id) + " on "
                        + containers.node().facts().hostname() + " uses volume " + name + ": stop it, and try again");
            }
        }
    }

    private Optional<ContainerSummary> first(String name, boolean onlyStandalone) {
        return of(List.of(name)).stream()
                .filter(user -> containers
                                .exact(user.id())
                                .flatMap(TaskContainer::standalone)
                                .isPresent()
                        // A task that has ended before its start keeps its container until the node has time to delete
                        // it.
                        || !(onlyStandalone || (user.phase() == ContainerSummary.Phase.CREATED && isOfEndedTask(user))))
                .findFirst();
    }

    private boolean isOfEndedTask(ContainerSummary container) {
        return containers
                .exact(container.id())
                .filter(one -> one.standalone().isEmpty()
                        && !TaskStates.before(one.status().getState(), TaskState.TASK_COMPLETE))
                .isPresent();
    }
}
