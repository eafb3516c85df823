package dev.muster.manager.monitoring.health;

import dev.muster.api.Durations;
import dev.muster.api.Explained;
import dev.muster.api.Reason;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.host.DurationText;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The health of one slot. Pure.
 *
 * @param task the active task; if there is none, the last one
 * @param last the newest task that is not active
 */
public record SlotHealth(Kind kind, Task task, Optional<Task> last) {
    /** From this number of restarts in a row, a task that has just started is expected to end too. */
    private static final int LOOP = 3;

    /** How much longer than its predecessors such a task must run to count as healthy. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private static final Duration REPLACED_WITHIN = Duration.ofSeconds(25);

    /** A first start may have to pull a large image, and wait for other services. */
    private static final Duration STARTED_WITHIN = Duration.ofMinutes(10);

    private static final Comparator<Task> BY_AGE = Comparator.comparing(TaskTimes::created);

    public enum Kind {
        RUNNING,
        STARTING,
        /** Its task is kept although its health check fails. */
        UNHEALTHY,
        /** Its task has no node, for a known reason, or awaits its data or a node that is down. */
        WAITING,
        /** Its last task failed or ended although it should last, and no task runs. */
        FAILING,
        /** The same over and over, but a task runs at the moment. */
        RESTARTING,
        /** Its task has completed, and is not replaced. */
        ENDED
    }

    /** Empty if the slot has only history. */
    public static Optional<SlotHealth> of(ClusterState state, Service service, Collection<Task> tasks, Instant now) {
        Task current = null;
        Task last = null;
        for (Task task : tasks) {
            if (task.getDesiredState() == TaskState.TASK_REMOVE
                    || task.getJobIteration() != service.getJobStatus().getIteration()) {
                continue;
            }
            if (!TaskStates.active(task)) {
                last = last == null || BY_AGE.compare(task, last) > 0 ? task : last;
            } else if (current == null
                    || !TaskStates.reached(current, task.getStatus().getState())) {
                current = task;
            }
        }
        Optional<Task> before = Optional.ofNullable(last);
        return current == null
                ? before.flatMap(task -> vacant(state, service, task))
                : Optional.of(new SlotHealth(
                        waitsForHook(service, current) ? Kind.STARTING : kind(state, current, before, now),
                        current,
                        before));
    }

    public static List<SlotHealth> all(ClusterState state, Service service, Instant now) {
        return state.slots(service.getId()).values().stream()
                .flatMap(slot -> of(state, service, slot.values(), now).stream())
                .toList();
    }

    static Stream<SlotHealth> of(List<SlotHealth> slots, Kind kind) {
        return slots.stream().filter(slot -> slot.kind() == kind);
    }

    /** The slot that has been failing for the longest time. */
    public static Optional<SlotHealth> failing(List<SlotHealth> slots) {
        return Stream.concat(of(slots, Kind.FAILING), of(slots, Kind.RESTARTING))
                .min(Comparator.comparing(SlotHealth::since));
    }

    private static boolean waitsForHook(Service service, Task task) {
        return Hooks.isUnfinished(service)
                && task.getRevision() == service.getRevision()
                && task.getStatus().getState() == TaskState.TASK_PENDING;
    }

    private static Optional<SlotHealth> vacant(ClusterState state, Service service, Task last) {
        if (Mode.of(service).perNode()
                && state.node(last.getNodeId())
                        .filter(NodeEligibility::takesTasks)
                        .isEmpty()) {
            return Optional.empty();
        }
        if (last.getStatus().getState() == TaskState.TASK_COMPLETE) {
            return Optional.of(new SlotHealth(Kind.ENDED, last, Optional.of(last)));
        }
        return ExitTexts.isFailure(state, last)
                ? Optional.of(new SlotHealth(Kind.FAILING, last, Optional.of(last)))
                : Optional.empty();
    }

    private static Kind kind(ClusterState state, Task current, Optional<Task> last, Instant now) {
        var status = current.getStatus();
        // A task that only replaces one of a lost node inherits its count. That node may report the end much later.
        boolean failed = last.filter(
                        task -> task.getRevision() == current.getRevision() && ExitTexts.isFailure(state, task))
                .filter(task -> task.getNodeId().equals(current.getNodeId())
                        || !Timestamps.instant(task.getStatus().getAppliedAt()).isAfter(TaskTimes.created(current)))
                .isPresent();
        boolean loops = current.getRestarts().getInARow() >= LOOP && (failed || last.isEmpty());
        if (current.getAwaitsNode() || Explained.of(status).is(Reason.Code.WRONG_DATA, Reason.Code.SECOND_WRITER)) {
            return Kind.WAITING;
        }
        if (TaskStates.unhealthy(current)) {
            return Kind.UNHEALTHY;
        }
        if (status.getState() == TaskState.TASK_RUNNING) {
            return loops && now.isBefore(healthyAt(current)) ? Kind.RESTARTING : Kind.RUNNING;
        }
        if (TaskStates.before(status.getState(), TaskState.TASK_ASSIGNED)
                && !status.getErr().isEmpty()
                && (!Cause.of(current).isExpected()
                        || (failed && status.getReason().getCode() == Reason.Code.VOLUME_HELD))) {
            return Kind.WAITING;
        }
        return failed || loops ? Kind.FAILING : Kind.STARTING;
    }

    /** When a running task has outlasted those that ended before it. */
    public static Instant healthyAt(Task task) {
        var restarts = task.getRestarts();
        Duration usual = Duration.between(Timestamps.instant(restarts.getSince()), TaskTimes.created(task))
                .dividedBy(restarts.getInARow() - 1);
        Duration needed = Durations.min(usual, RestartRule.STABLE_AFTER);
        return RestartRule.ended(task).plus(needed).plus(MARGIN);
    }

    /** When the trouble of a waiting, failing or restarting slot began. */
    public Instant since() {
        if (kind == Kind.WAITING) {
            return task.getAwaitsNode() ? Timestamps.instant(task.getMeta().getUpdatedAt()) : TaskTimes.created(task);
        }
        return isInARow() ? Timestamps.instant(task.getRestarts().getSince()) : RestartRule.ended(last.orElse(task));
    }

    /** Since when a starting slot has had no running task. */
    Instant emptySince() {
        return Collections.max(
                List.of(TaskTimes.created(task), last.map(RestartRule::ended).orElse(Instant.MIN)));
    }

    /** When a starting slot takes too long. Users are waiting if it has served before. */
    Instant lateAt() {
        boolean served = task.getResumes()
                || last.filter(former -> former.getStatus().getRunningAt() != 0).isPresent();
        return emptySince().plus(served ? REPLACED_WITHIN : STARTED_WITHIN);
    }

    /** How many tasks have ended since then. */
    public long times() {
        return isInARow() ? task.getRestarts().getInARow() + (TaskStates.active(task) ? 0 : 1) : 1;
    }

    private boolean isInARow() {
        return task.getRestarts().hasSince()
                && (TaskStates.active(task) || RestartRule.lifetime(task).compareTo(RestartRule.STABLE_AFTER) < 0);
    }

    /** Whether the slot of a service that should last stays empty, because its restart policy allows no further task. */
    public boolean isGivenUp(ClusterState state, Service service) {
        return kind == Kind.FAILING
                && TaskStates.ended(task)
                && !Mode.of(service).job()
                && !Dependencies.isToComplete(state, service)
                && !RestartRule.again(RestartRule.policy(service), Mode.of(service), task);
    }

    /** Why a failing or restarting slot has no task that lasts. */
    public String failure(ClusterState state, Instant now) {
        String slot = task.getSlot() == 0 ? "A task" : "Slot " + task.getSlot();
        String often = times() > 1 ? ", " + Words.times(times()) + " since " + new Age(since(), now).plainMinute() : "";
        if (last.isEmpty()) {
            return slot + " ends" + often;
        }
        var status = last.get().getStatus();
        if (status.getState() == TaskState.TASK_COMPLETE) {
            long seconds =
                    Math.max(1, RestartRule.lifetime(last.get()).plusMillis(500).toSeconds());
            return slot + " exits without an error after " + DurationText.exact(Duration.ofSeconds(seconds)) + often;
        }
        Cause cause = ExitTexts.cause(state, last.get());
        return switch (cause.stored().code()) {
            case EXITED -> slot + " fails with " + cause.text() + often;
            case OTHER -> slot + " fails: " + cause.text();
            default -> cause.text();
        };
    }
}
