package dev.muster.manager.orchestrator.enforcer;

import dev.muster.api.ChangeSet;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.orchestrator.slot.Replacements;
import dev.muster.manager.orchestrator.slot.RestartRule;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.orchestrator.slot.StopFirst;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.volume.SingleWriters;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Moves tasks in the update order of their service. With stop-first, the old task stays until its replacement is
 * prepared, or turns out to have no node; the replacement starts when the old task has stopped.
 * With start-first, the old task names the new one as its successor and stays until the successor runs;
 * a service moves no more tasks at a time than its update parallelism allows. A successor that does not start is waited
 * for only for a limited time, since the node has to become empty. A move does not count as a restart. One thread, one
 * pass.
 */
final class MovePass {
    /** Keeps one pass, and what it proposes in one step, small; the accepted changes trigger the next pass. */
    private static final int MAX = 1000;

    /** The wait for a successor that has no node: whatever could make room for it has usually happened by then. */
    private static final Duration TIMEOUT_FOR_SCHEDULER = Duration.ofMinutes(1);

    /** With stop-first, the wait for a successor to be prepared. */
    private static final Duration TIMEOUT_FOR_PREPARATION = Duration.ofMinutes(1);

    /** The wait for a successor that has a node: pulling an image and becoming healthy can take minutes. */
    private static final Duration TIMEOUT_FOR_NODE = Duration.ofMinutes(10);

    /** Failures in a row after which a successor is not waited for any more. */
    private static final long MAX_FAILURES = 3;

    /**
     * The minimum time that a task stays on a node where it does not fit. If loops judged a node differently, the task
     * would otherwise move without end.
     */
    private static final Duration MIN_STAY = Duration.ofSeconds(1);

    /** How soon to check again whether another task may move, because its node is not touched when its turn comes. */
    private static final Duration RECHECK = Duration.ofSeconds(2);

    private final ClusterState state;
    private final Instant now;
    private final Replacements replacements;
    private final String origin;
    private final MisplacedTasks misplaced;
    private final Map<String, Integer> underWay = new HashMap<>();
    private final Map<String, Boolean> findsNoNode = new HashMap<>();
    private final List<ChangeSet> changeSets = new ArrayList<>();
    private Optional<Instant> wakeup = Optional.empty();

    MovePass(ClusterState state, Instant now, RandomGenerator random, String origin) {
        this.state = state;
        this.now = now;
        this.replacements = new Replacements(state, random, now);
        this.origin = origin;
        this.misplaced = new MisplacedTasks(state);
    }

    Decision decision() {
        return new Decision(changeSets, wakeup);
    }

    /** Decides on the tasks of one node. Returns whether this pass has room for another node's tasks. */
    boolean decideOn(String nodeId) {
        if (NodeEligibility.unreachable(state.node(nodeId))) {
            return true;
        }
        var leaving = misplaced.on(nodeId);
        for (var task : state.tasksByNode(nodeId).values()) {
            var service =
                    state.service(task.getServiceId()).map(Canaries::stable).filter(found -> !found.getPendingDelete());
            if (service.isEmpty() || !isOurs(service.get(), task)) {
                continue;
            }
            if (changeSets.size() >= MAX) {
                wakeAt(now);
                return false;
            }
            if (leaving.containsKey(task.getId())) {
                move(service.get(), task, leaving.get(task.getId()));
            } else if (!task.getSuccessor().isEmpty() && !Dirtiness.dirty(state, service.get(), task)) {
                stay(service.get(), task);
            }
        }
        return true;
    }

    private static boolean isOurs(Service service, Task task) {
        return SlotTasks.alive(task)
                && !TaskStates.extra(task)
                && !TaskStates.ended(task)
                && task.getJobIteration() == service.getJobStatus().getIteration();
    }

    private void move(Service service, Task task, Explained reason) {
        var earliest = TaskTimes.created(task).plus(MIN_STAY);
        if (!reason.is(Code.NONE) && earliest.isAfter(now)) {
            wakeAt(earliest);
            return;
        }
        var others = others(service, task);
        // While a volume is held, a successor cannot be prepared.
        boolean mayWait = Mode.of(service) == Mode.REPLICATED
                && TaskStates.up(task)
                && isReplaced(service, task)
                && !VolumeRecords.held(state, state.revision(task), task.getSlot(), task.getNodeId());
        boolean startsFirst = SingleWriters.startsFirst(state, service);
        if (!mayWait) {
            stopFirst(service, task, others, reason);
        } else if (!startsFirst || task.hasStopsFirstSince()) {
            prepareFirst(service, task, others, reason);
        } else if (others.isEmpty() && task.getSuccessor().isEmpty() && !findsNoNode(service)) {
            startSuccessor(service, task);
        } else if (others.isEmpty()) {
            // A successor would find no node either, or one has failed for good: waiting for more would have no end.
            stopFirst(service, task, others, reason);
        } else if (others.stream().anyMatch(other -> takesOver(task, other))) {
            propose(change().update(stopped(task, reason)));
        } else {
            awaitSuccessor(service, task, others.getLast(), reason);
        }
    }

    private static boolean isReplaced(Service service, Task task) {
        return MisplacedTasks.isRequested(task)
                || RestartRule.policy(service).getCondition() != RestartPolicy.Condition.NONE;
    }

    /** The start loop stops the task when its successor is prepared. This method only ends a wait that is in vain. */
    private void prepareFirst(Service service, Task task, List<Task> others, Explained reason) {
        if (others.isEmpty() && task.getSuccessor().isEmpty()) {
            var successor = replacements.after(service, task, now).build();
            propose(change().create(successor)
                    .update(StopFirst.waitingFor(explained(task, reason), successor.getId(), now)));
            return;
        }
        // A rebalancing is in no hurry to empty the node.
        var until = Timestamps.instant(task.getStopsFirstSince())
                .plus(task.getMoveTo().isEmpty() ? TIMEOUT_FOR_PREPARATION : TIMEOUT_FOR_NODE);
        if (until.isAfter(now) && !others.isEmpty() && others.stream().noneMatch(SlotTasks::isPlaceless)) {
            wakeAt(until);
        } else {
            stopFirst(service, task, others, reason);
        }
    }

    private void stopFirst(Service service, Task task, List<Task> others, Explained reason) {
        var changes = change().update(stopped(task, reason));
        var stuck = replacements.stuckBeside(service, task);
        boolean covered = others.stream()
                .filter(other -> !stuck.contains(other))
                // A task that waits for this one still needs a successor.
                .filter(other -> !StopFirst.waits(other) && !misplaced.include(other))
                .anyMatch(other ->
                        other.getRevision() == service.getRevision() || other.getRevision() == task.getRevision());
        if (!covered && isReplaced(service, task)) {
            changes.create(replacements.after(service, task, now).build());
            replacements
                    .successors(service, task)
                    .forEach(other -> changes.update(NewTasks.desire(other, TaskState.TASK_SHUTDOWN)));
        }
        propose(changes);
    }

    private void startSuccessor(Service service, Task task) {
        int moving = underWay.computeIfAbsent(service.getId(), _ -> underWay(service));
        long parallelism = service.getSpec().getUpdate().getParallelism();
        if (parallelism != 0 && Long.compareUnsigned(moving, parallelism) >= 0) {
            wakeAt(now.plus(RECHECK));
            return;
        }
        var successor = replacements.of(service, task).setReplaces(task.getId());
        propose(change().create(successor.build())
                .update(task.toBuilder().setSuccessor(successor.getId()).build()));
        underWay.put(service.getId(), moving + 1);
    }

    /** Tasks of the service that are about to leave their node and have a successor already. */
    private int underWay(Service service) {
        return (int) state.taskQueries()
                .inSlots(service.getId())
                .filter(task -> !task.getSuccessor().isEmpty() && SlotTasks.alive(task) && misplaced.include(task))
                .count();
    }

    /**
     * Whether one of the service's tasks has waited for a node in vain. The next one would too, because it is the same.
     */
    private boolean findsNoNode(Service service) {
        return findsNoNode.computeIfAbsent(
                service.getId(),
                _ -> state.taskQueries()
                        .inSlots(service.getId())
                        .anyMatch(task -> SlotTasks.alive(task)
                                && task.getRevision() == service.getRevision()
                                && !TaskStates.reached(task, TaskState.TASK_ASSIGNED)
                                && !TaskTimes.created(task)
                                        .plus(TIMEOUT_FOR_SCHEDULER)
                                        .isAfter(now)));
    }

    private void awaitSuccessor(Service service, Task task, Task successor, Explained reason) {
        boolean placed = TaskStates.reached(successor, TaskState.TASK_ASSIGNED);
        var until = TaskTimes.created(successor).plus(placed ? TIMEOUT_FOR_NODE : TIMEOUT_FOR_SCHEDULER);
        long failures = successor.getRestarts().getTotal() - task.getRestarts().getTotal();
        if (!until.isAfter(now) || failures >= MAX_FAILURES) {
            stopFirst(service, task, List.of(successor), reason);
        } else {
            wakeAt(until);
        }
    }

    /** Cancels the move: the task's node may keep it after all, for example because it is active again. */
    private void stay(Service service, Task task) {
        var others = others(service, task);
        if (others.stream().anyMatch(other -> takesOver(task, other))) {
            propose(change().update(NewTasks.desire(task, TaskState.TASK_SHUTDOWN)));
            return;
        }
        var staying = task.toBuilder().clearSuccessor().clearStopsFirstSince();
        if (Explained.of(task).is(Code.CONSTRAINTS_NO_LONGER_MET, Code.RESOURCES_NO_LONGER_FREE)) {
            Explained.NONE.into(staying.getStatusBuilder());
        }
        var changes = change().update(staying.build());
        others.forEach(other -> changes.update(NewTasks.desire(other, TaskState.TASK_SHUTDOWN)));
        propose(changes);
    }

    /** The other tasks that are to run, or to be restarted, in the task's slot, oldest first. */
    private List<Task> others(Service service, Task task) {
        return SlotTasks.around(state, service, task).living().stream()
                .filter(other -> !other.getId().equals(task.getId()) && SlotTasks.isExpected(service, other))
                .toList();
    }

    /**
     * Whether the other task runs and may stay; of two that both have to go, the one with the lower id stays longer.
     */
    private boolean takesOver(Task task, Task other) {
        return TaskStates.up(other)
                && (!misplaced.include(other) || other.getId().compareTo(task.getId()) < 0);
    }

    private static Task stopped(Task task, Explained reason) {
        return explained(NewTasks.desire(task, TaskState.TASK_SHUTDOWN), reason);
    }

    private static Task explained(Task task, Explained reason) {
        return reason.is(Code.NONE)
                ? task
                : task.toBuilder()
                        .setStatus(reason.into(task.getStatus().toBuilder()))
                        .build();
    }

    private ChangeSetBuilder change() {
        return new ChangeSetBuilder(now, origin);
    }

    private void propose(ChangeSetBuilder changes) {
        changeSets.add(changes.build());
    }

    private void wakeAt(Instant at) {
        wakeup = wakeup.filter(at::isAfter).or(() -> Optional.of(at));
    }
}
