package dev.muster.manager.orchestrator.restart;

import dev.muster.api.ChangeSet;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.GlobalNodes;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.Replacements;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.BoundTasks;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Retires each task that is wanted but has ended, or whose node is down or gone, and, where the policy allows, creates
 * its replacement in the same slot in the same change set. The replacement is desired READY, so that it prepares itself
 * during the delay; {@link StartReconciler} does the rest. A task that only lost its node is replaced immediately and
 * the move does not count as an attempt, unless it is one of the {@link BoundTasks}.
 * Tasks of global services stay with their node: if it is lost, the global
 * orchestrators stop them. An update's task that cannot be prepared or placed gives an empty slot back to the old
 * revision. Finds its work by index, so the cost of a pass is proportional to the work.
 */
public final class RestartReconciler implements ControlLoop {
    private static final Set<TaskState> WANTED =
            EnumSet.of(TaskState.TASK_READY, TaskState.TASK_RUNNING, TaskState.TASK_COMPLETE);
    private static final Set<TaskState> ENDED = EnumSet.of(
            TaskState.TASK_COMPLETE,
            TaskState.TASK_SHUTDOWN,
            TaskState.TASK_FAILED,
            TaskState.TASK_REJECTED,
            TaskState.TASK_ORPHANED);

    /** Keeps one pass, and what it proposes in one step, small. */
    private static final int MAX_RESTARTS = 1000;

    @Override
    public String name() {
        return "restart";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var changeSets = new ArrayList<ChangeSet>();
        var replacements = new Replacements(state, random, now);
        Optional<Instant> nextWakeup = Optional.empty();
        for (var task : candidates(state, touched, replacements)) {
            if (changeSets.size() == MAX_RESTARTS) {
                // A lost node none of whose tasks had its turn is not touched again.
                return new Decision(changeSets, Optional.of(now));
            }
            var service = state.service(task.getServiceId()).map(Canaries::stable);
            if (service.isEmpty() || service.get().getPendingDelete() || !isOurs(state, service.get(), task)) {
                continue;
            }
            var delayed = delayedUntil(task, now);
            if (delayed.isPresent()) {
                nextWakeup = nextWakeup.filter(delayed.get()::isAfter).or(() -> delayed);
            } else {
                changeSets.add(restart(state, service.get(), task, now, replacements));
            }
        }
        return new Decision(changeSets, nextWakeup);
    }

    /**
     * A replacement that could not even be prepared waits for its own delay before it is replaced in turn: an image
     * that does not exist would otherwise use up all attempts, or all of the cluster's time, immediately.
     */
    private static Optional<Instant> delayedUntil(Task task, Instant now) {
        return task.getDesiredState() == TaskState.TASK_READY && SlotTasks.endedByItself(task)
                ? Optional.of(Timestamps.instant(task.getStartNotBefore())).filter(now::isBefore)
                : Optional.empty();
    }

    private static Collection<Task> candidates(ClusterState state, Touched touched, Replacements replacements) {
        Map<String, Task> found = new TreeMap<>();
        for (var desired : WANTED) {
            for (var observed : ENDED) {
                // Skip job tasks that have completed: they are no candidates, and there may be many.
                if (desired != TaskState.TASK_COMPLETE || observed != TaskState.TASK_COMPLETE) {
                    found.putAll(state.taskQueries().tasksIn(desired, observed));
                }
            }
        }
        var nodes = touched.everything() ? state.nodes().keySet() : touched.nodes();
        var bound = new BoundTasks(state);
        for (var nodeId : nodes) {
            if (NodeEligibility.unreachable(state.node(nodeId))) {
                state.tasksByNode(nodeId).forEach((id, task) -> {
                    if (WANTED.contains(task.getDesiredState()) && !TaskStates.ended(task) && !bound.keeps(task)) {
                        found.put(id, task);
                    }
                });
            }
        }
        for (var task : state.taskQueries().placelessTasks()) {
            if (state.service(task.getServiceId())
                    .map(Canaries::stable)
                    .flatMap(service -> comingBack(service, task, replacements))
                    .isPresent()) {
                found.put(task.getId(), task);
            }
        }
        return found.values();
    }

    private static boolean isOurs(ClusterState state, Service service, Task task) {
        var mode = Mode.of(service);
        if (service.hasStopped()
                || JobRuns.isIdle(service)
                || TaskStates.extra(task)
                || (mode.job()
                        && task.getJobIteration() != service.getJobStatus().getIteration())) {
            return false;
        }
        if (!mode.perNode()) {
            return true;
        }
        var node = state.node(task.getNodeId());
        return !NodeEligibility.evicts(node) && GlobalNodes.of(state, service).contains(node.orElseThrow());
    }

    private static ChangeSet restart(
            ClusterState state, Service service, Task task, Instant now, Replacements replacements) {
        var policy = RestartRule.policy(service);
        var lost = comingBack(service, task, replacements);
        var earlier = lost.orElse(task);
        boolean displaced = !SlotTasks.endedByItself(earlier)
                && (lost.isPresent() || NodeEligibility.evicts(state.node(task.getNodeId())));
        var changes = new ChangeSetBuilder(now, "restart").update(NewTasks.desire(task, TaskState.TASK_SHUTDOWN));
        var stuck = replacements.stuckBeside(service, task);
        if (!isCoveredByAnother(state, service, task, stuck) && mayRestart(service, earlier, displaced)) {
            var delay = displaced ? Duration.ZERO : RestartRule.delay(policy);
            var replacement = replacements.after(service, earlier, now.plus(delay));
            if (!displaced && earlier.getRevision() == replacement.getRevision()) {
                replacement.setRestarts(RestartRule.next(policy, earlier, now));
            }
            changes.create(replacement.build());
            replacements
                    .successors(service, task)
                    .forEach(other -> changes.update(NewTasks.desire(other, TaskState.TASK_SHUTDOWN)));
        }
        return changes.build();
    }

    /** The old task that is restarted in place of this one. */
    private static Optional<Task> comingBack(Service service, Task task, Replacements replacements) {
        return replacements
                .lostBefore(service, task)
                .filter(old -> mayRestart(service, old, !SlotTasks.endedByItself(old)));
    }

    private static boolean mayRestart(Service service, Task task, boolean displaced) {
        var policy = RestartRule.policy(service);
        return displaced
                ? policy.getCondition() != RestartPolicy.Condition.NONE || task.getReplaceRequested()
                : RestartRule.again(policy, Mode.of(service), task);
    }

    /**
     * Whether another task is to run in the slot already: an update or a move put it there, or this task was to replace
     * it and is outdated itself.
     */
    private static boolean isCoveredByAnother(ClusterState state, Service service, Task task, List<Task> stuck) {
        boolean outdated = task.getRevision() != service.getRevision();
        boolean moving = !task.getSuccessor().isEmpty();
        if (!(outdated || moving) || Mode.of(service).job()) {
            return false;
        }
        return state.tasksBySlot(Mode.of(service).slot(task)).stream()
                .filter(other -> !other.getId().equals(task.getId()) && !stuck.contains(other))
                .filter(other -> SlotTasks.isExpected(service, other))
                .anyMatch(other -> other.getRevision() == service.getRevision()
                        || (moving
                                ? other.getRevision() == task.getRevision()
                                : !other.getSuccessor().isEmpty()));
    }
}
