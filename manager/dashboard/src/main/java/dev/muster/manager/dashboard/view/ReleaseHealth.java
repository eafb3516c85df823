package dev.muster.manager.dashboard.view;

import dev.muster.api.Canaries;
import dev.muster.api.Hooks;
import dev.muster.api.ReleaseText;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.manager.placement.RebalanceRule;
import dev.muster.manager.state.ClusterState;
import dev.muster.stack.label.FollowSpec;
import java.time.Instant;
import java.util.Optional;

/** What hooks, canaries and a followed tag mean for the health of their service. Pure. */
final class ReleaseHealth {
    private ReleaseHealth() {}

    /** Why new tasks do not start. It explains more than the replicas that wait for it. */
    static Optional<ServiceHealth.Trouble> obstacle(ClusterState state, Service service) {
        if (Hooks.hasFailed(service)) {
            return Optional.of(new ServiceHealth.Trouble(
                    changed(service), "its " + service.getPreStart().getErr()));
        }
        return state.taskQueries().extraTasks(service.getId()).stream()
                .filter(task ->
                        TaskStates.active(task) && !task.getStatus().getErr().isEmpty())
                .filter(task -> Hooks.isPreStart(task) || !Hooks.isUnfinished(service))
                .findFirst()
                .map(task -> ServiceHealth.Trouble.of(
                        Timestamps.instant(task.getStatus().getTimestamp()),
                        "a " + ReleaseText.purpose(task) + " task" + (TaskStates.up(task) ? "" : " waits"),
                        ErrorTexts.of(task.getStatus().getErr())));
    }

    /** Such a task is on its way, and not in trouble. */
    static boolean waitsForHook(Service service, Task task) {
        return Hooks.isUnfinished(service)
                && task.getRevision() == service.getRevision()
                && task.getStatus().getState() == TaskState.TASK_PENDING;
    }

    static Optional<ServiceHealth.Trouble> following(Service service) {
        return Optional.of(service.getFollow().getError())
                .filter(error -> !error.isEmpty() && FollowSpec.LABEL.isIn(service.getSpec()))
                .map(error -> new ServiceHealth.Trouble(changed(service), "it cannot follow its tag: " + error));
    }

    /** What is under way, to follow "is"; empty if nothing is. */
    static Optional<String> activity(Service service) {
        if (Hooks.isUnfinished(service)) {
            return Optional.of("waiting for pre_start");
        }
        if (Canaries.isOpen(service)) {
            return Optional.of(
                    service.getCanary().getWaitsForPerson() ? "waiting for promotion" : "trying a new version");
        }
        return RebalanceRule.isOpen(service) ? Optional.of("rebalancing") : Optional.empty();
    }

    private static Instant changed(Service service) {
        return Timestamps.instant(service.getMeta().getUpdatedAt());
    }
}
