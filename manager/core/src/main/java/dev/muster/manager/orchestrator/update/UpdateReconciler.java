package dev.muster.manager.orchestrator.update;

import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Carries the updates of replicated and global services forward. Jobs are not updated: a changed job begins anew.
 */
public final class UpdateReconciler implements ControlLoop {
    @Override
    public String name() {
        return "update";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var outdated = outdated(state, touched);
        var decision = Decision.NOTHING;
        for (var service : candidates(state, touched, outdated)) {
            if (mayHaveWork(state, service, touched, outdated) && !CanarySwitch.holdsUpdate(state, service)) {
                decision = decision.and(new UpdateRun(state, service, now, random).advance());
            }
        }
        return decision;
    }

    private static Iterable<Service> candidates(ClusterState state, Touched touched, Set<String> outdated) {
        if (touched.everything()) {
            return state.services().values().stream()
                    .filter(UpdateReconciler::isUpdated)
                    .toList();
        }
        return Stream.of(touched.services(), outdated, Dependencies.dependents(state, touched))
                .flatMap(Set::stream)
                .distinct()
                .map(state::service)
                .flatMap(Optional::stream)
                .filter(UpdateReconciler::isUpdated)
                .toList();
    }

    private static boolean isUpdated(Service service) {
        return !service.getPendingDelete()
                && !service.hasStopped()
                && !Mode.of(service).job();
    }

    /** The services that may have something to update, judging by the touched tasks and the tasks on touched nodes. */
    private static Set<String> outdated(ClusterState state, Touched touched) {
        var services = new TreeSet<String>();
        Stream.concat(
                        touched.ids(Kind.KIND_TASK).stream().map(state::task).flatMap(Optional::stream),
                        // A node that takes part again may carry outdated tasks of any global service.
                        touched.ids(Kind.KIND_NODE).stream().flatMap(node -> state.tasksByNode(node).values().stream()))
                .filter(task -> needsPass(state, task))
                .forEach(task -> services.add(task.getServiceId()));
        return services;
    }

    /**
     * Whether the task may give an update work: it is live and not of the current revision, or runs alongside such a
     * task; or it is being removed, because updates wait for scaling down.
     */
    private static boolean needsPass(ClusterState state, Task task) {
        return task.getDesiredState() == TaskState.TASK_REMOVE
                || (SlotTasks.alive(task)
                        && state.service(task.getServiceId())
                                .filter(service -> service.getRevision() != task.getRevision()
                                        || runsBesideOlder(state, service, task))
                                .isPresent());
    }

    private static boolean runsBesideOlder(ClusterState state, Service service, Task task) {
        return task.getStatus().getState() == TaskState.TASK_RUNNING
                && state.tasksBySlot(Mode.of(service).slot(task)).stream()
                        .anyMatch(other -> SlotTasks.alive(other) && other.getRevision() != service.getRevision());
    }

    /** A cheap check that rules out most services, most of the time. */
    private static boolean mayHaveWork(ClusterState state, Service service, Touched touched, Set<String> outdated) {
        return UpdateMessages.isOpen(service.getUpdateStatus())
                || outdated.contains(service.getId())
                || ((touched.everything() || touched.ids(Kind.KIND_SERVICE).contains(service.getId()))
                        && !UpdatableSlots.allOfPresentRevision(state, service));
    }
}
