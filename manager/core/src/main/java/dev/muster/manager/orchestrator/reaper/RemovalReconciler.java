package dev.muster.manager.orchestrator.reaper;

import dev.muster.api.ChangeSet;
import dev.muster.api.Network;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.PassLimit;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.AttachedContainers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Completes removals, in this order: a service that is being removed has all its tasks stopped; a task that is to be
 * removed is deleted once it has stopped or never had a node; then the service with its revisions; then a network that
 * nothing uses any more. Revisions are deleted when nothing refers to them and there are newer ones
 * ({@link RevisionRetention}).
 */
public final class RemovalReconciler implements ControlLoop {
    /** Changes in one change set. */
    private static final int CHUNK = 500;

    @Override
    public String name() {
        return "removal";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        var limit = new PassLimit(state, now);
        deleteTasks(state, now, changeSets);
        for (var service : touched(state, touched)) {
            if (service.getPendingDelete()) {
                remove(state, service, limit, now, changeSets);
            } else {
                deleteRevisions(state, service, now, changeSets);
            }
        }
        for (var network : state.selections().leavingNetworks().values()) {
            if (network.getPendingDelete() && isUnused(state, network)) {
                changeSets.add(new ChangeSetBuilder(now, name()).delete(network).build());
            } else if (network.getRetired() && !network.getPendingDelete() && isGivenUp(state, network)) {
                changeSets.add(new ChangeSetBuilder(now, name())
                        .update(network.toBuilder().setPendingDelete(true).build())
                        .build());
            }
        }
        return limit.decided(Decision.propose(changeSets));
    }

    private static Collection<Service> touched(ClusterState state, Touched touched) {
        if (touched.everything() || RevisionRetention.surplusAnywhere(state)) {
            return state.services().values();
        }
        return touched.services().stream()
                .map(state::service)
                .flatMap(Optional::stream)
                .toList();
    }

    private void deleteTasks(ClusterState state, Instant now, List<ChangeSet> changeSets) {
        var changes = new ChangeSetBuilder(now, name());
        for (var task : state.taskQueries().tasksDesired(TaskState.TASK_REMOVE)) {
            if (isStopped(state, task)) {
                changes.delete(task);
            }
            if (changes.size() == CHUNK) {
                changeSets.add(changes.build());
                changes = new ChangeSetBuilder(now, name());
            }
        }
        changeSets.add(changes.build());
    }

    private static boolean isStopped(ClusterState state, Task task) {
        return TaskStates.ended(task)
                || !TaskStates.reached(task, TaskState.TASK_ASSIGNED)
                || state.node(task.getNodeId()).isEmpty();
    }

    private void remove(ClusterState state, Service service, PassLimit limit, Instant now, List<ChangeSet> changeSets) {
        var tasks = state.tasksByService(service.getId());
        var changes = new ChangeSetBuilder(now, name());
        if (tasks.isEmpty()) {
            changes.delete(service);
            state.revisions(service.getId()).values().forEach(changes::delete);
            changeSets.add(changes.build());
            return;
        }
        var staying = tasks.stream()
                .filter(task -> task.getDesiredState() != TaskState.TASK_REMOVE)
                .toList();
        for (var task : staying.subList(0, limit.changes(staying.size()))) {
            changes.update(NewTasks.desire(task, TaskState.TASK_REMOVE));
            if (changes.size() == CHUNK) {
                changeSets.add(changes.build());
                changes = new ChangeSetBuilder(now, name());
            }
        }
        changeSets.add(changes.build());
    }

    private void deleteRevisions(ClusterState state, Service service, Instant now, List<ChangeSet> changeSets) {
        for (var revision : RevisionRetention.surplus(state, service)) {
            // A separate change set, so that a task created from this revision at the same time blocks only this
            // deletion.
            changeSets.add(new ChangeSetBuilder(now, name()).delete(revision).build());
        }
    }

    /** Whether no service uses the network, has tasks in it, or is in an update that may go back to it. */
    private static boolean isGivenUp(ClusterState state, Network network) {
        var key = ObjectKey.network(network.getId());
        return state.servicesUsing(key).values().stream().allMatch(Service::getPendingDelete)
                && state.tasksByNetwork(network.getId()).values().stream()
                        .allMatch(task ->
                                state.service(task.getServiceId()).orElseThrow().getPendingDelete())
                && state.revisionsUsing(key).values().stream()
                        .noneMatch(revision -> state.service(revision.getServiceId())
                                .filter(service -> mayGoBackTo(service, revision))
                                .isPresent());
    }

    private static boolean mayGoBackTo(Service service, ServiceRevision revision) {
        return !service.getPendingDelete()
                && service.getPreviousRevision() == revision.getRevision()
                && switch (service.getUpdateStatus().getState()) {
                    case UPDATING, PAUSED -> true;
                    case UNKNOWN, COMPLETED, ROLLBACK_STARTED, ROLLBACK_PAUSED, ROLLBACK_COMPLETED, UNRECOGNIZED ->
                        false;
                };
    }

    private static boolean isUnused(ClusterState state, Network network) {
        return state.servicesUsing(ObjectKey.network(network.getId())).isEmpty()
                && state.tasksByNetwork(network.getId()).isEmpty()
                && AttachedContainers.anyIn(state, network.getId()).isEmpty();
    }
}
