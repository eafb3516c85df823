package dev.muster.manager.orchestrator.hook;

import dev.muster.api.Explained;
import dev.muster.api.PreStartStatus;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.host.DurationText;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.RollbackObstacle;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.revision.PreStarts;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * One pass over one service's pre_start. A step's task is created in the change set that names it in the service, so no
 * leader repeats it. A step that has started may finish even if the spec changes, and the next one waits for it:
 * a migration is neither cut off nor overtaken. Used once, one thread.
 */
final class PreStartRun {
    static final String ORIGIN = "pre-start";
    private static final String ACTION = "PreStart";
    private static final Set<Code> WAITS_FOR_DATA = Set.of(Code.WRONG_DATA, Code.VOLUME_ELSEWHERE, Code.VOLUME_HELD);

    /** How many failed steps keep their logs, whatever has run or was rolled back since. */
    private static final int MAX_FAILED = 5;

    private final ClusterState state;
    private final Service service;
    private final PreStartStatus status;
    private final Instant now;
    private final RandomGenerator random;
    private final ChangeSetBuilder changes;
    private Decision wakeups = Decision.NOTHING;

    PreStartRun(ClusterState state, Service service, Instant now, RandomGenerator random) {
        this.state = state;
        this.service = service;
        this.status = service.getPreStart();
        this.now = now;
        this.random = random;
        this.changes = new ChangeSetBuilder(now, ORIGIN).require(service);
    }

    Decision advance() {
        var tasks = state.taskQueries().extraTasks(service.getId()).stream()
                .filter(Hooks::isPreStart)
                .toList();
        tasks.stream().filter(TaskStates::active).forEach(this::watch);
        if (status.getState() == PreStartStatus.State.DUE) {
            if (!status.getTaskId().isEmpty()) {
                state.task(status.getTaskId()).ifPresentOrElse(this::conclude, () -> fail("its task is gone"));
            } else if (mayBegin(tasks)) {
                begin();
            }
        }
        if (Hooks.hasFailed(service)) {
            endUpdate();
        }
        removeOld(tasks);
        return wakeups.and(Decision.propose(changes));
    }

    private boolean mayBegin(List<Task> tasks) {
        return !service.hasStopped()
                && service.getUpdateStatus().getState() != UpdateStatus.State.PAUSED
                && tasks.stream().noneMatch(task -> TaskStates.holds(task) && !isLost(task))
                && Dependencies.otherServices(state, service).isEmpty();
    }

    private void begin() {
        var task = NewTasks.of(service, random, now)
                .setRevision(service.getRevision())
                .setPurpose(Task.Purpose.PRE_START)
                .setHookStep(status.getStep())
                .setDesiredState(TaskState.TASK_COMPLETE)
                // The first slot, whose volumes it gets.
                .setSlot(Mode.of(service) == Mode.REPLICATED ? 1 : 0)
                .build();
        changes.create(task).automatic(ACTION, service, step() + " begins for revision " + service.getRevision());
        write(status.toBuilder().setTaskId(task.getId()));
    }

    private void watch(Task task) {
        boolean started = TaskStates.reached(task, TaskState.TASK_STARTING);
        if (!started && !isCurrent(task)) {
            changes.update(NewTasks.desire(task, TaskState.TASK_REMOVE));
        } else if (!started && isReplaceable(task)) {
            changes.update(NewTasks.desire(task, TaskState.TASK_REMOVE));
            write(status.toBuilder().clearTaskId());
        } else if (isLost(task)) {
            stop(task, Explained.of(Code.NODE_DOWN, task.getNodeId(), "its node was lost, so its result is unknown"));
        } else if (service.hasStopped()) {
            stop(task, Explained.of(Code.ON_REQUEST, "the service was stopped"));
        } else if (started && !task.hasHookStartedAt()) {
            changes.update(task.toBuilder().setHookStartedAt(Timestamps.of(now)).build());
        } else if (!WAITS_FOR_DATA.contains(task.getStatus().getReason().getCode())) {
            limit(task, started);
        }
    }

    /** Its volume is getting other data; or no node knows it, so a task with the current constraints and credentials can take its place. */
    private boolean isReplaceable(Task task) {
        return task.getReplaceRequested()
                || (!TaskStates.holds(task) && (service.hasStopped() || task.getRevision() != service.getRevision()));
    }

    /** Finding a node and pulling the image have a limit of their own, so that a short timeout means the command. */
    private void limit(Task task, boolean started) {
        var timeout = Hooks.timeout(
                state.revision(task).getTask().getContainer().getHooks().getPreStart(task.getHookStep()));
        var limit = started || timeout.compareTo(Hooks.DEFAULT_TIMEOUT) > 0 ? timeout : Hooks.DEFAULT_TIMEOUT;
        var deadline = (started ? Timestamps.instant(task.getHookStartedAt()) : waitsSince(task)).plus(limit);
        if (now.isBefore(deadline)) {
            wakeups = wakeups.orWakeAt(deadline);
            return;
        }
        var error = task.getStatus().getErr();
        stop(
                task,
                Explained.of(
                        Code.PRE_START_FAILED,
                        "it did not " + (started ? "finish" : "start") + " within " + DurationText.compact(limit)
                                + (error.isEmpty() ? "" : ": " + error)));
    }

    /** The wait for its data does not count, which ends when it gets a node or is ready there. */
    private static Instant waitsSince(Task task) {
        return TaskStates.reached(task, TaskState.TASK_READY)
                ? Timestamps.instant(task.getStatus().getAppliedAt())
                : TaskTimes.entered(task, TaskState.TASK_ASSIGNED).orElse(TaskTimes.created(task));
    }

    private void stop(Task task, Explained reason) {
        var stopped = task.toBuilder().setDesiredState(TaskState.TASK_SHUTDOWN);
        reason.into(stopped.getStatusBuilder());
        changes.update(stopped.build());
        if (isCurrent(task)) {
            fail(reason.text());
        }
    }

    private void conclude(Task task) {
        if (TaskStates.active(task)) {
            return;
        }
        var end = task.getStatus();
        if (end.getState() != TaskState.TASK_COMPLETE) {
            fail(end.getErr().isEmpty() ? "its task ended as " + TaskStates.display(end.getState()) : end.getErr());
            return;
        }
        changes.automatic(ACTION, service, step() + " has succeeded");
        Hooks.nextOnce(Hooks.of(service.getSpec()), status.getStep() + 1)
                .ifPresentOrElse(
                        next -> write(status.toBuilder().setStep(next).clearTaskId()),
                        () -> changes.update(PreStarts.succeeded(state, service)));
    }

    private void fail(String reason) {
        var error = step() + " has failed: " + reason;
        changes.automatic(ACTION, service, error);
        write(status.toBuilder().setState(PreStartStatus.State.FAILED).setErr(error));
    }

    /** The failure action continue pauses too: no task of the revision may start. */
    private void endUpdate() {
        var update = service.getUpdateStatus().getState();
        if (update == UpdateStatus.State.ROLLBACK_STARTED) {
            pause(UpdateStatus.State.ROLLBACK_PAUSED, "rollback paused: " + status.getErr());
        } else if (update == UpdateStatus.State.UPDATING) {
            var paused = "update paused: " + status.getErr();
            if (service.getSpec().getUpdate().getFailureAction() != UpdateConfig.FailureAction.ROLLBACK) {
                pause(UpdateStatus.State.PAUSED, paused);
                return;
            }
            RollbackObstacle.of(state, service)
                    .ifPresentOrElse(
                            obstacle -> pause(
                                    UpdateStatus.State.PAUSED,
                                    paused + ": cannot roll back service because " + obstacle),
                            this::rollBack);
        }
    }

    private void pause(UpdateStatus.State paused, String message) {
        var next = service.toBuilder();
        Explained.of(Code.PRE_START_FAILED, message)
                .into(next.getUpdateStatusBuilder())
                .setState(paused);
        changes.update(next.build());
    }

    private void rollBack() {
        long replicas = Replicas.of(service.getPreviousSpec());
        boolean scales = replicas != Replicas.of(service.getSpec()) && !AutoscaleSpec.LABEL.isIn(service.getSpec());
        var message = "update rolled back: " + status.getErr()
                + (scales ? "; the number of replicas is " + replicas + " again" : "");
        changes.update(SpecChange.abandoned(service, Explained.of(Code.PRE_START_FAILED, message), status.getErr(), now)
                        .orElseThrow()
                        .service())
                .automatic(ACTION, service, message);
        UnseenLosses.withRollback(state, changes);
    }

    /** Keeps as many ended tasks as there are steps, and the last failed ones, for their logs. */
    private void removeOld(List<Task> tasks) {
        var ended = tasks.stream()
                .filter(task -> !TaskStates.active(task) && task.getDesiredState() != TaskState.TASK_REMOVE)
                .sorted(Comparator.comparing(TaskTimes::created).reversed())
                .toList();
        var failed = ended.stream()
                .filter(task -> TaskStates.mayHaveLogs(task) && task.getStatus().getState() != TaskState.TASK_COMPLETE)
                .limit(MAX_FAILED)
                .toList();
        ended.stream()
                .skip(Hooks.of(service.getSpec()).getPreStartCount())
                .filter(task -> !isCurrent(task) && !failed.contains(task))
                .forEach(task -> changes.update(NewTasks.desire(task, TaskState.TASK_REMOVE)));
    }

    private boolean isCurrent(Task task) {
        return task.getId().equals(status.getTaskId());
    }

    private boolean isLost(Task task) {
        return TaskStates.holds(task) && Fences.isAbandoned(state, task);
    }

    private String step() {
        return Hooks.describe(Hooks.of(service.getSpec()), Hooks.PRE_START, status.getStep());
    }

    private void write(PreStartStatus.Builder next) {
        changes.update(service.toBuilder().setPreStart(next).build());
    }
}
