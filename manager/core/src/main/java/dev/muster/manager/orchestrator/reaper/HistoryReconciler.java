package dev.muster.manager.orchestrator.reaper;

import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.fit.ReservedPlaces;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.TouchedPart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Keeps each slot's history short: tasks that ended, and those that will never run, are deleted oldest first until the
 * slot has no more tasks than the limit, including the live one. Tasks that other loops still read stay: the last task
 * of a slot without a live task (it says that the slot is spent), the tasks that an update is watching or may have to
 * bring back, the one whose place is kept for its slot,
 * and those that a job has brought to completion. The earlier runs of a job have a limit of their own.
 */
public final class HistoryReconciler implements ControlLoop {
    /** Swarm's history limit, used if the cluster sets none. */
    private static final long DEFAULT_LIMIT = 5;

    /** The most attempts of one slot that are kept for display, however many its restart policy allows. */
    private static final long MAX_TRIES = 100;

    /**
     * The same limit for all slots of a service together: managers hold them in memory, and a large service may fail as
     * a whole.
     */
    private static final long MAX_TRIES_OF_SERVICE = 10_000;

    /** Deletions in one change set, and change sets in one pass. */
    private static final int CHUNK = 500;

    @Override
    public String name() {
        return "history";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        long clusterLimit = state.cluster()
                .map(Cluster::getSpec)
                .filter(spec -> spec.hasTaskHistoryLimit())
                .map(spec -> spec.getTaskHistoryLimit())
                .orElse(DEFAULT_LIMIT);
        if (clusterLimit < 0) {
            return Decision.NOTHING;
        }
        var changeSets = new ArrayList<ChangeSet>();
        var changes = new ChangeSetBuilder(now, name());
        // The cluster's spec holds the limit for all services.
        var concerned = touched.touches(TouchedPart.CLUSTER_SPEC) ? Touched.EVERYTHING : touched;
        for (var service : services(state, concerned)) {
            if (!mayHaveSurplus(state, service, clusterLimit)) {
                continue;
            }
            var slots = SlotTasks.all(state, service);
            long limit = limit(service, slots.size(), clusterLimit);
            for (var slot : slots) {
                var own = slot.tasks().stream()
                        .filter(task -> !JobRuns.isEarlier(service, task))
                        .toList();
                surplus(state, service, new SlotTasks(slot.slot(), own), limit).forEach(changes::delete);
                if (changes.size() >= CHUNK) {
                    changeSets.add(changes.build());
                    changes = new ChangeSetBuilder(now, name());
                }
            }
        }
        changeSets.add(changes.build());
        return Decision.propose(changeSets);
    }

    /** Reads only the sizes of the slots. The index files the tasks of a job's first slot apart, by their nodes. */
    private static boolean mayHaveSurplus(ClusterState state, Service service, long clusterLimit) {
        var slots = state.slots(service.getId());
        long limit = limit(service, slots.size(), clusterLimit);
        return Mode.of(service) == Mode.REPLICATED_JOB
                || slots.values().stream().anyMatch(tasks -> tasks.size() > limit);
    }

    private static List<Service> services(ClusterState state, Touched touched) {
        return Arrays.stream(Mode.values())
                .flatMap(mode -> Mode.touched(state, touched, mode).stream())
                .toList();
    }

    private static long limit(Service service, int slots, long clusterLimit) {
        long attempts = service.getSpec().getTask().getRestart().getMaxAttempts();
        if (attempts <= 0) {
            return clusterLimit;
        }
        // A task that may be tried several times keeps all its attempts for display.
        long maximum = Math.min(MAX_TRIES, MAX_TRIES_OF_SERVICE / Math.max(slots, 1));
        return Math.min(attempts, Math.max(maximum, clusterLimit - 1)) + 1;
    }

    /**
     * Whether an update still reads the slot's progress from this task: the update is running, or has left an old task
     * in the slot.
     */
    private static boolean isWatched(Service service, SlotTasks slot, Task task) {
        boolean open = UpdateMessages.isOpen(service.getUpdateStatus())
                || slot.living().stream().anyMatch(living -> living.getRevision() != service.getRevision());
        return open
                && task.hasUpdate()
                && task.getUpdate().getRun() == service.getUpdateProgress().getRun();
    }

    private static List<Task> surplus(ClusterState state, Service service, SlotTasks slot, long limit) {
        if (slot.tasks().size() <= limit) {
            return List.of();
        }
        var needed = slot.isAlive() ? slot.lostPredecessor() : slot.newest();
        var deletable = slot.tasks().stream()
                .filter(task -> isOver(task) && !needed.equals(Optional.of(task)) && !isWatched(service, slot, task))
                .filter(task -> !ReservedPlaces.dependOn(state, task))
                .toList();
        return deletable.subList(
                0, (int) Math.min(deletable.size(), slot.tasks().size() - limit));
    }

    private static boolean isOver(Task task) {
        boolean wanted = TaskStates.order(task.getDesiredState()) <= TaskStates.order(TaskState.TASK_COMPLETE);
        return !wanted && (TaskStates.ended(task) || !TaskStates.reached(task, TaskState.TASK_ASSIGNED));
    }
}
