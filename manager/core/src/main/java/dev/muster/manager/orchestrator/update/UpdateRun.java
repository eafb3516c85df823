package dev.muster.manager.orchestrator.update;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskUpdate;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateProgress;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.orchestrator.slot.RollbackObstacle;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.orchestrator.slot.StopFirst;
import dev.muster.manager.orchestrator.update.SlotProgress.Stage;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.disruption.Disruptions;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.volume.SingleWriters;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One step of one service's update, from one look at the state. An update takes outdated slots one after the other, as
 * many at a time as its parallelism; a slot is done when its new task runs or has ended, and its place is free again
 * after the delay. A task that fails before it runs, or soon after, counts as a failure; too many failures pause the
 * update or roll it back. A task that cannot be placed is waited for without limit: the update is complete only
 * when each slot has a running task of the new version, or a failure that the settings allow. They never allow that
 * all tasks fail before they run. Running tasks stay as long as the service waits for another service, which the status
 * names. The service itself is written when the update begins and when it ends, so that users can change it in between.
 * Used once, one thread.
 */
final class UpdateRun {
    static final String ORIGIN = "update";

    private static final int MAX_SLOTS_PER_PASS = 200;

    /** How soon to look again while another loop has tasks to create: their nodes may go instead. */
    private static final Duration REVIEW = Duration.ofSeconds(5);

    private final ClusterState state;
    private final Service service;
    private final Instant now;
    private final boolean rollback;
    private final UpdateSettings settings;
    private final SlotChanges changes;
    private final Disruptions disruptions;
    private Decision decision = Decision.NOTHING;

    UpdateRun(ClusterState state, Service service, Instant now, RandomGenerator random) {
        this.state = state;
        this.service = service;
        this.now = now;
        this.rollback = service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED;
        this.settings = UpdateSettings.of(service, rollback);
        this.changes = new SlotChanges(
                state,
                service,
                SingleWriters.startsFirst(
                        state,
                        service,
                        rollback
                                ? service.getSpec().getRollback()
                                : service.getSpec().getUpdate()),
                now,
                random);
        this.disruptions = new Disruptions(state, now);
    }

    Decision advance() {
        var found = UpdatableSlots.of(state, service);
        if (found.isEmpty()) {
            return Decision.NOTHING;
        }
        var slots = found.get();
        var dirty = UpdatableSlots.dirty(state, service, slots);
        var started = StartedSlots.read(state, service, slots, settings, now);
        return switch (service.getUpdateStatus().getState()) {
            case PAUSED, ROLLBACK_PAUSED -> {
                // Slots that were already started are still finished.
                settle(started, slots, true);
                yield decided();
            }
            case UPDATING, ROLLBACK_STARTED ->
                StartedSlots.isAbout(service)
                        ? proceed(started, slots, dirty)
                        : write(service.getUpdateStatus(), StartedSlots.begin(state, service, dirty.size()));
            case UNKNOWN, COMPLETED, ROLLBACK_COMPLETED, UNRECOGNIZED -> {
                int open = open(started, dirty).size();
                if (open > 0) {
                    yield write(inProgress(), StartedSlots.begin(state, service, open));
                }
                // For slots where a new task failed, and its replacement runs after all.
                dirty.forEach(changes::retireOld);
                yield decided();
            }
        };
    }

    private UpdateStatus inProgress() {
        return UpdateStatus.newBuilder()
                .setState(UpdateStatus.State.UPDATING)
                .setStartedAt(Timestamps.of(now))
                .setMessage("update in progress")
                .build();
    }

    private Decision proceed(StartedSlots started, Map<Slot, SlotTasks> slots, List<SlotTasks> dirty) {
        settle(started, slots, false);
        if (started.failedTooOften()) {
            return giveUp(started);
        }
        var again = failedAgain(started, slots);
        if (again.isPresent()) {
            return pause(
                    List.of(again.get()),
                    (rollback ? "rollback" : "update") + " paused due to failure or early termination of task "
                            + again.get());
        }
        var obstacle = dirty.isEmpty() ? Optional.<Explained>empty() : Dependencies.obstacle(state, service);
        boolean more = beginSlots(started, dirty, obstacle.isPresent());
        var awaited = more ? obstacle : Optional.<Explained>empty();
        if (!more && isDone(started, slots)) {
            if (!hasOnlyFailed(started, slots)) {
                return complete(started);
            }
            awaited = Optional.of(UpdateMessages.NONE_HAS_RUN);
        }
        started.nextRetry(now).ifPresent(retry -> decision = decision.orWakeAt(retry));
        var status = UpdateMessages.withObstacle(service.getUpdateStatus().getMessage(), awaited)
                .into(service.getUpdateStatus().toBuilder())
                .build();
        return status.equals(service.getUpdateStatus()) ? decided() : write(status, service.getUpdateProgress());
    }

    /** A member that keeps failing in the new version, as after a resume. No further one can be stopped, and so none can fail. */
    private Optional<String> failedAgain(StartedSlots started, Map<Slot, SlotTasks> slots) {
        if (!Members.areIn(service) || !settings.watchesFailures() || !isHeldBack(slots.values())) {
            return Optional.empty();
        }
        return slots.values().stream()
                .filter(this::isDown)
                .flatMap(slot -> slot.tasks().stream())
                .filter(task -> TaskStates.failed(task) && task.getRevision() == service.getRevision())
                .filter(task -> task.getRestarts().getInARow() > 0
                        && RestartRule.ended(task).isAfter(started.startedAt()))
                .map(Task::getId)
                .findFirst();
    }

    private boolean isHeldBack(Collection<SlotTasks> slots) {
        return slots.stream()
                .flatMap(slot -> slot.living().stream())
                .anyMatch(task ->
                        StopFirst.waits(task) && disruptions.holding(task).isPresent());
    }

    /** Whether no task of the update has run, and the service goes on with old tasks or with further attempts. */
    private boolean hasOnlyFailed(StartedSlots started, Map<Slot, SlotTasks> slots) {
        return started.failedSlots() > 0
                && started.bySlot().values().stream()
                        .noneMatch(progress -> progress.mark().hasRanAt())
                && slots.values().stream().anyMatch(SlotTasks::isAlive)
                && slots.values().stream()
                        .noneMatch(slot -> slot.upToDate(state, service)
                                .filter(TaskStates::up)
                                .isPresent());
    }

    /** Whether no slot has to be waited for any more. Begins to watch the slots that are not known to work. */
    private boolean isDone(StartedSlots started, Map<Slot, SlotTasks> slots) {
        boolean done = true;
        int watched = 0;
        for (var slot : slots.values()) {
            var progress = started.bySlot().get(slot.slot());
            if (progress != null) {
                done &= isDone(slot, progress);
            } else if (slot.isAlive() && slot.living().stream().noneMatch(UpdateRun::hasRun)) {
                done = false;
                if (watched++ < MAX_SLOTS_PER_PASS) {
                    watch(slot);
                }
            }
        }
        if (done && UpdatableSlots.lacksReplicas(state, service, slots)) {
            decision = decision.orWakeAt(now.plus(REVIEW));
            return false;
        }
        return done;
    }

    /** A task that the update has not touched, and that has turned unhealthy, is no failure of the update. */
    private static boolean hasRun(Task task) {
        return TaskStates.up(task) || (TaskStates.runs(task) && TaskStates.unhealthy(task));
    }

    private boolean isDone(SlotTasks slot, SlotProgress progress) {
        return switch (progress.stage()) {
            case WAITING -> false;
            case FAILED -> true;
            case RAN, LEFT ->
                !slot.isDirty(state, service)
                        && slot.living().stream().noneMatch(task -> !TaskStates.reached(task, TaskState.TASK_ASSIGNED));
        };
    }

    /** Counts a task that another loop has created as a task of this update, so that its failure counts too. */
    private void watch(SlotTasks slot) {
        var task = slot.living().getLast();
        var startedAt = Timestamps.instant(service.getUpdateStatus().getStartedAt());
        if (!TaskStates.ended(task) || !RestartRule.ended(task).isBefore(startedAt)) {
            var mark = TaskUpdate.newBuilder()
                    .setRun(service.getUpdateProgress().getRun())
                    .setAdded(true);
            changes.note(slot.slot(), task, mark.build());
        }
    }

    /** Notes what became of the slots that were begun, and ends the old tasks of those where the new one runs. */
    private void settle(StartedSlots started, Map<Slot, SlotTasks> slots, boolean paused) {
        boolean proven = started.bySlot().values().stream().anyMatch(progress -> progress.stage() == Stage.RAN);
        started.bySlot().forEach((slot, progress) -> {
            var tasks = Objects.requireNonNull(slots.get(slot));
            var task = state.task(progress.taskId());
            task.ifPresent(noted -> changes.note(slot, noted, progress.mark()));
            if (proven && progress.placeless() && progress.alone()) {
                // An old task that waits for a node as well is needed only until the new version runs somewhere.
                task.ifPresent(waiting -> changes.stopOthers(tasks, waiting));
            }
            if (progress.placeless() && !paused) {
                task.ifPresent(waiting -> changes.makeRoom(tasks, waiting, progress.mark()));
            } else if (!paused || progress.stage() != Stage.FAILED) {
                changes.retireOld(tasks);
            }
        });
    }

    /** Outdated slots that are still to be begun, first those in which nothing runs: nobody misses their tasks. */
    private List<SlotTasks> open(StartedSlots started, List<SlotTasks> dirty) {
        return dirty.stream()
                .filter(slot -> !started.has(slot, now))
                .sorted(Comparator.comparing((SlotTasks slot) -> slot.furthest().isPresent())
                        .thenComparing(slot -> !isDown(slot)))
                .toList();
    }

    private boolean isDown(SlotTasks slot) {
        return !disruptions.isServed(slot.tasks());
    }

    /**
     * Whether the slots that are down are begun beyond the parallelism, because the update may be their repair. Members may
     * become healthy only together, but one that fails later keeps the version that is known to work.
     */
    private boolean repairs(StartedSlots started, List<SlotTasks> dirty) {
        return (started.bySlot().isEmpty() && Members.areIn(service)) || isHeldBack(dirty);
    }

    /** Whether nothing runs in the slot, and nothing is about to run again. */
    private static boolean isIdle(SlotTasks slot) {
        return slot.furthest().isEmpty() && slot.living().stream().noneMatch(SlotTasks::hasStarted);
    }

    /**
     * Begins outdated slots while there is room. Returns whether some are left.
     *
     * @param waits whether new tasks would have to wait for another service: only slots in which nothing runs are begun
     *     then
     */
    private boolean beginSlots(StartedSlots started, List<SlotTasks> dirty, boolean waits) {
        var left = open(started, dirty);
        var open = waits ? left.stream().filter(UpdateRun::isIdle).toList() : left;
        long busy = started.busy(now);
        int count = 0;
        boolean repairs = !open.isEmpty() && isDown(open.getFirst()) && repairs(started, dirty);
        while (count < open.size()
                && count < MAX_SLOTS_PER_PASS
                && (settings.hasRoom(busy) || (repairs && isDown(open.get(count))))) {
            changes.begin(open.get(count), service.getUpdateProgress().getRun());
            count++;
            busy++;
        }
        if (count < open.size()) {
            if (settings.parallelism() != 0) {
                open.stream()
                        .skip(count)
                        .limit(
                                Long.compareUnsigned(settings.parallelism(), MAX_SLOTS_PER_PASS) < 0
                                        ? settings.parallelism()
                                        : MAX_SLOTS_PER_PASS)
                        .forEach(changes::pullAhead);
            }
            started.nextFree(now).ifPresent(free -> decision = decision.orWakeAt(free));
        }
        return !left.isEmpty();
    }

    private Decision giveUp(StartedSlots started) {
        var failures = started.failures();
        var cause = " due to failure or early termination of task " + failures.getLast();
        if (settings.action() == UpdateConfig.FailureAction.ROLLBACK && rollback) {
            return pause(failures, "rollback paused" + cause);
        }
        if (settings.action() != UpdateConfig.FailureAction.ROLLBACK) {
            return pause(failures, "update paused" + cause);
        }
        var obstacle = RollbackObstacle.of(state, service);
        if (obstacle.isPresent()) {
            return pause(failures, "update paused" + cause + ": cannot roll back service because " + obstacle.get());
        }
        var message = "update rolled back" + cause;
        var back = SpecChange.abandoned(
                        service,
                        Explained.of(Code.TASK_FAILED, failures.getLast(), message),
                        Rejections.ofTask(state, failures.getLast()),
                        now)
                .orElseThrow();
        return act("RollbackService", back.service(), message);
    }

    private Decision pause(List<String> failures, String message) {
        var paused = service.toBuilder();
        Explained.of(Code.TASK_FAILED, failures.getLast(), message)
                .into(paused.getUpdateStatusBuilder())
                .setState(rollback ? UpdateStatus.State.ROLLBACK_PAUSED : UpdateStatus.State.PAUSED);
        paused.getUpdateProgressBuilder().clearFailedTasks().addAllFailedTasks(failures);
        return act("PauseUpdate", paused.build(), message);
    }

    /** Like {@link #write}, with an audit entry. */
    private Decision act(String action, Service changed, String reason) {
        var change = UnseenLosses.withRollback(state, new ChangeSetBuilder(now, ORIGIN).update(changed));
        change.automatic(action, service, reason);
        return decided().and(Decision.propose(change));
    }

    /** Ends the update once nothing of it needs to be watched any more. */
    private Decision complete(StartedSlots started) {
        var until = started.watchedUntil();
        if (until.isPresent() && now.isBefore(until.get())) {
            return decided().orWakeAt(until.get());
        }
        return write(
                UpdateMessages.withFailures(rollback ? "rollback completed" : "update completed", started.failedSlots())
                        .into(service.getUpdateStatus().toBuilder())
                        .setState(rollback ? UpdateStatus.State.ROLLBACK_COMPLETED : UpdateStatus.State.COMPLETED)
                        .setCompletedAt(Timestamps.of(now))
                        .build(),
                service.getUpdateProgress());
    }

    /**
     * The changes to the slots, followed by the change to the service. It comes last because the others rely on the
     * service being unchanged.
     */
    private Decision write(UpdateStatus status, UpdateProgress progress) {
        var written = (status.getState() == UpdateStatus.State.COMPLETED ? Rejections.closed(service) : service)
                .toBuilder().setUpdateStatus(status).setUpdateProgress(progress).build();
        return decided().and(Decision.propose(new ChangeSetBuilder(now, ORIGIN).update(written)));
    }

    private Decision decided() {
        var all = decision;
        for (var changeSet : changes.changeSets()) {
            all = all.with(changeSet);
        }
        return all;
    }
}
