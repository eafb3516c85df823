package dev.muster.manager.orchestrator.restart;

import dev.muster.api.ChangeSet;
import dev.muster.api.Durations;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.LateWrites;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.RivalWriters;
import dev.muster.manager.service.volume.SingleWriters;
import dev.muster.manager.service.volume.VolumeHolder;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts tasks that wait with the desired state READY. A task starts once its delay is over and the task that it
 * replaces has stopped. If that task waits for its successor, it is told to stop here, when the successor is prepared.
 * Unless the service uses start-first, all other tasks that are leaving the slot must have
 * stopped too; there may be several after a series of updates and lost nodes. A task counts as stopped if no report of
 * it can be expected any more. It is waited for during its grace period and a margin, and without a limit
 * if it is a {@link VolumeHolder}. {@link RivalWriters} hold a task back too. A task that is on the wrong node because of {@link LateWrites} is replaced. Looks at waiting tasks only,
 * whatever was touched.
 */
public final class StartReconciler implements ControlLoop {
    /**
     * The time that a stop may take beyond the grace period, for a busy host to tear down and report. It is limited
     * because a task that does not stop must not keep its slot down for ever. With the default grace period the total
     * is swarm's limit of one minute.
     */
    private static final Duration STOP_MARGIN = Duration.ofSeconds(50);

    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(10);

    /** Tasks started in one pass; the rest follow in the next pass. */
    private static final int MAX_STARTS = 4000;

    @Override
    public String name() {
        return "start";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        @Nullable Instant wakeup = null;
        for (var task : state.taskQueries().tasksDesired(TaskState.TASK_READY)) {
            if (changeSets.size() == MAX_STARTS) {
                break;
            }
            var service = state.service(task.getServiceId()).map(Canaries::stable);
            if (TaskStates.ended(task)
                    || TaskStates.extra(task)
                    || service.isEmpty()
                    || service.get().getPendingDelete()
                    || JobRuns.isIdle(service.get())
                    || isOfEarlierIteration(service.get(), task)) {
                continue;
            }
            var slot = SlotTasks.around(state, service.get(), task);
            if (Mode.of(service.get()).job() && isDone(slot, task)) {
                changeSets.add(new ChangeSetBuilder(now, name())
                        .update(NewTasks.desire(task, TaskState.TASK_REMOVE))
                        .build());
                continue;
            }
            var rival = RivalWriters.against(state, service.get(), task);
            var noted = noting(task, rival.orElse(Explained.NONE));
            if (!noted.equals(task)) {
                changeSets.add(new ChangeSetBuilder(now, name()).update(noted).build());
            }
            if (rival.isPresent() || !noted.equals(task)) {
                continue;
            }
            var old = slot.waitingBeside(task);
            if (old.isPresent() && !mayTakeOver(state, service.get(), task, old.get())) {
                continue;
            }
            var due = old.isPresent() ? Timestamps.instant(task.getStartNotBefore()) : due(state, service.get(), task);
            if (due.isAfter(now)) {
                wakeup = wakeup == null || due.isBefore(wakeup) ? due : wakeup;
                continue;
            }
            if (old.isPresent()) {
                changeSets.add(takeOver(state, service.get(), task, old.get(), now));
                continue;
            }
            var waiting = state.task(task.getReplaces()).flatMap(replaced -> inheritingWait(state, task, replaced));
            if (waiting.isPresent()) {
                changeSets.add(
                        new ChangeSetBuilder(now, name()).update(waiting.get()).build());
                continue;
            }
            start(state, service.get(), task)
                    .ifPresent(next -> changeSets.add(
                            new ChangeSetBuilder(now, name()).update(next).build()));
        }
        return new Decision(changeSets, Optional.ofNullable(wakeup));
    }

    /** The task that is due, told to run or to leave its node. Empty while it waits for its data. */
    private static Optional<Task> start(ClusterState state, Service service, Task task) {
        if (LateWrites.isElsewhere(state, task)) {
            return task.getReplaceRequested() ? Optional.empty() : Optional.of(Fences.leaving(task));
        }
        if (LateWrites.awaitsRecord(state, task)
                || VolumeHolder.against(state, task, task.getNodeId()).isPresent()
                || Leases.blocker(state, task).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                NewTasks.desire(task, Mode.of(service).job() ? TaskState.TASK_COMPLETE : TaskState.TASK_RUNNING));
    }

    /** A node says nothing more of a prepared task, so its status is free for the reason why it waits. */
    private static Task noting(Task task, Explained reason) {
        var known = Explained.of(task);
        boolean isFree = known.is(Code.NONE, Code.SECOND_WRITER, Code.VOLUME_HELD);
        return task.getStatus().getState() == TaskState.TASK_READY && isFree && !known.equals(reason)
                ? task.toBuilder()
                        .setStatus(reason.into(task.getStatus().toBuilder()))
                        .build()
                : task;
    }

    private ChangeSet takeOver(ClusterState state, Service service, Task task, Task old, Instant now) {
        var changes = new ChangeSetBuilder(now, name()).require(service);
        inheritingWait(state, task, old).ifPresentOrElse(changes::update, () -> changes.require(task));
        return changes.update(NewTasks.desire(old, TaskState.TASK_SHUTDOWN)).build();
    }

    /**
     * The task, changed to wait for the stopping task on its node that the old one was waiting for, if there is one.
     * All three may have been placed into the same resources, which the old task's end does not free.
     */
    private static Optional<Task> inheritingWait(ClusterState state, Task task, Task old) {
        boolean mayRun = old.getDesiredState() != TaskState.TASK_READY && !TaskStates.ended(old);
        if (mayRun || !old.hasStopsFirstSince() || !old.hasStartNotBefore()) {
            return Optional.empty();
        }
        return state.task(old.getReplaces())
                .filter(first -> TaskStates.holds(first) && !TaskStates.active(first))
                .filter(first -> first.getNodeId().equals(task.getNodeId()))
                .map(first -> task.toBuilder().setReplaces(first.getId()).build());
    }

    /** Whether the task is prepared, and is not left over from an update that another one has replaced. */
    private static boolean mayTakeOver(ClusterState state, Service service, Task task, Task old) {
        return task.getStatus().getState() == TaskState.TASK_READY
                && !NodeEligibility.evicts(state.node(task.getNodeId()))
                && (task.getRevision() == old.getRevision() || !Dirtiness.dirty(state, service, task));
    }

    /**
     * Whether the task belongs to an earlier iteration of its job. It is then to be removed, and must not run alongside
     * the new tasks.
     */
    private static boolean isOfEarlierIteration(Service service, Task task) {
        return Mode.of(service).job()
                && task.getJobIteration() != service.getJobStatus().getIteration();
    }

    /** Whether another task of the job's slot and iteration has completed, so that this task is not needed. */
    private static boolean isDone(SlotTasks slot, Task task) {
        return slot.tasks().stream()
                .anyMatch(other -> other.getJobIteration() == task.getJobIteration()
                        && other.getStatus().getState() == TaskState.TASK_COMPLETE);
    }

    /** The latest time at which the task starts, given the current state. */
    private static Instant due(ClusterState state, Service service, Task task) {
        var delayed = Timestamps.instant(task.getStartNotBefore());
        if (task.getReplaces().isEmpty()) {
            return delayed;
        }
        var created = Timestamps.instant(task.getMeta().getCreatedAt());
        return Stream.concat(state.task(task.getReplaces()).stream(), leaving(state, service, task))
                .filter(other -> !hasStopped(state, other))
                .map(other -> stopRequestedAt(other, created)
                        .plus(grace(state, other))
                        .plus(STOP_MARGIN))
                .reduce(delayed, StartReconciler::later);
    }

    /** A task that waited for its successor was told to stop long after the successor's creation, by its last change. */
    private static Instant stopRequestedAt(Task task, Instant successorCreated) {
        return task.hasStopsFirstSince()
                ? later(successorCreated, Timestamps.instant(task.getMeta().getUpdatedAt()))
                : successorCreated;
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** The tasks that are leaving this task's slot; none unless the service uses stop-first. */
    private static Stream<Task> leaving(ClusterState state, Service service, Task task) {
        return !SingleWriters.startsFirst(state, service)
                ? state.tasksBySlot(Mode.of(service).slot(task)).stream().filter(other -> !SlotTasks.alive(other))
                : Stream.empty();
    }

    private static Duration grace(ClusterState state, Task task) {
        var container = state.revision(task).getTask().getContainer();
        return Durations.duration(container.hasStopGracePeriod(), container.getStopGracePeriod(), DEFAULT_GRACE);
    }

    private static boolean hasStopped(ClusterState state, Task replaced) {
        return TaskStates.ended(replaced)
                || !TaskStates.reached(replaced, TaskState.TASK_ASSIGNED)
                || Fences.isAbandoned(state, replaced);
    }
}
