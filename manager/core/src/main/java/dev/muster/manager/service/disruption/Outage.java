package dev.muster.manager.service.disruption;

import dev.muster.api.Durations;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Reachability;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.query.SlotNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A slot on which the service cannot count. Pure.
 *
 * @param task the task that is to serve there, or else the newest one
 * @param until when it stops counting, unless something happens before
 */
record Outage(Task task, Kind kind, Instant until) {
    /** The wait for a task that has no node: whatever could make room for it has usually happened by then. */
    private static final Duration TIMEOUT_FOR_SCHEDULER = Duration.ofMinutes(1);

    /** The wait for a task that has a node: pulling an image and becoming healthy can take minutes. */
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Failures in a row after which a slot is not expected to come back. */
    private static final long MAX_FAILURES = 3;

    /** A task that keeps crashing also runs for a moment each time. */
    private static final Duration STABLE_AFTER = Duration.ofSeconds(5);

    /** A node is ready as soon as it has connected, and reports its tasks afterwards. */
    private static final Duration REPORTED_WITHIN = Duration.ofSeconds(15);

    enum Kind {
        /** The managers have stopped its task, or have decided to. */
        PLANNED,
        /** Its task has failed, is unhealthy, or has never run. */
        UNPLANNED,
        /** Its member has served, but its node may have lost it. */
        UNHEARD,
        /** Its new task is healthy, but not yet for the delay. */
        SETTLING,
        /** Its member still serves, but has the first turn to stop. */
        NEXT
    }

    /**
     * How long the outages of one service count.
     *
     * @param members whether a slot counts for as long as it is down
     * @param silent the addresses of the hosts that most hosts of the other members do not reach. They notice that long
     *     before a node is down
     * @param placedBy when the wait for nodes ends. It is the same for all slots, since one task fits where another does
     */
    record Patience(boolean members, Duration delay, Set<String> silent, Instant placedBy) {
        static Patience of(ClusterState state, Service service, Duration delay) {
            var placedBy = state.taskQueries()
                    .inSlots(service.getId())
                    .filter(task -> TaskStates.active(task) && isPlaceless(task))
                    .map(task -> TaskTimes.created(task).plus(TIMEOUT_FOR_SCHEDULER))
                    .min(Comparator.naturalOrder());
            boolean members = Members.areIn(service);
            return new Patience(
                    members, delay, members ? silent(state, service) : Set.of(), placedBy.orElse(Instant.MIN));
        }

        private static Set<String> silent(ClusterState state, Service service) {
            var hosts = Members.byNode(state, service).keySet().stream()
                    .flatMap(id -> state.node(id).stream())
                    .filter(node -> node.getStatus().getState() == NodeState.NODE_READY)
                    .toList();
            var reports = new HashMap<String, Integer>();
            hosts.forEach(node -> node.getDescription()
                    .getNetwork()
                    .getSilentHostsList()
                    .forEach(address -> reports.merge(address, 1, Integer::sum)));
            reports.values().removeIf(count -> count <= (hosts.size() - 1) / 2);
            return reports.keySet();
        }
    }

    /** Whether users count on the task, so that stopping it would take something away. */
    static boolean serves(ClusterState state, Task task) {
        return TaskStates.healthy(task)
                && TaskStates.up(task)
                && !TaskStates.extra(task)
                && !NodeEligibility.unreachable(state.node(task.getNodeId()))
                && !isTaken(state, task);
    }

    /** Whether its stop has been decided elsewhere. */
    private static boolean isTaken(ClusterState state, Task task) {
        return task.getReplaceRequested()
                || VolumeRecords.held(state, state.revision(task), task.getSlot(), task.getNodeId());
    }

    /** Empty if the slot is available, or is being removed. */
    static Optional<Outage> of(ClusterState state, Collection<Task> slot, Patience patience, Instant now) {
        var task = slot.stream()
                .filter(one -> one.getDesiredState() != TaskState.TASK_REMOVE)
                .max(Comparator.comparing((Task one) -> serves(state, one))
                        .thenComparing(one -> !TaskStates.stopRequested(one))
                        .thenComparing(TaskTimes::created))
                .orElse(null);
        if (task == null) {
            return Optional.empty();
        }
        var earlier = state.task(task.getReplaces());
        boolean crashed = hasCrashed(task) || earlier.filter(Outage::hasCrashed).isPresent();
        Outage outage;
        if (!serves(state, task)) {
            boolean planned = !crashed && (isTaken(state, task) || (earlier.isPresent() && !TaskStates.up(task)));
            var until = patience.members ? Instant.MAX : deadline(task, earlier, planned, patience);
            outage = new Outage(task, planned ? Kind.PLANNED : Kind.UNPLANNED, until);
        } else if (patience.members && doubtedUntil(state, task, patience).isAfter(now)) {
            outage = new Outage(task, Kind.UNHEARD, doubtedUntil(state, task, patience));
        } else {
            outage = new Outage(task, Kind.SETTLING, settledAt(task, crashed, patience));
        }
        return Optional.of(outage).filter(one -> one.until.isAfter(now));
    }

    private static boolean hasCrashed(Task task) {
        return TaskStates.failed(task) || task.getStatus().getState() == TaskState.TASK_COMPLETE;
    }

    /** The last report of a task says nothing while its node may be lost, nor before a node that has returned has reported. */
    private static Instant doubtedUntil(ClusterState state, Task task, Patience patience) {
        var node = state.node(task.getNodeId()).orElseThrow();
        if (node.getStatus().getState() != NodeState.NODE_READY
                || node.getManagerStatus().getReachability() == Reachability.REACHABILITY_UNREACHABLE
                || patience.silent.contains(node.getStatus().getAddress())) {
            return Instant.MAX;
        }
        return Timestamps.instant(node.getStatus().getSince()).plus(REPORTED_WITHIN);
    }

    private static Instant settledAt(Task task, boolean crashed, Patience patience) {
        if (!task.getResumes() && task.getReplaces().isEmpty()) {
            // The first task of its slot has nothing to catch up with.
            return Instant.MIN;
        }
        var wait = patience.members ? patience.delay : Durations.min(patience.delay, TIMEOUT);
        return Timestamps.instant(task.getStatus().getAppliedAt())
                .plus(crashed && wait.compareTo(STABLE_AFTER) < 0 ? STABLE_AFTER : wait);
    }

    /** Until when a slot that is down may be expected to come back. */
    private static Instant deadline(Task task, Optional<Task> earlier, boolean planned, Patience patience) {
        if (TaskStates.stopRequested(task) || (!planned && task.getRestarts().getInARow() >= MAX_FAILURES)) {
            return Instant.MIN;
        }
        if (isPlaceless(task)) {
            return task.getResumes() ? patience.placedBy : Instant.MIN;
        }
        return Collections.max(List.of(changedAt(task), changedAt(earlier.orElse(task))))
                .plus(TIMEOUT);
    }

    private static boolean isPlaceless(Task task) {
        return !TaskStates.reached(task, TaskState.TASK_ASSIGNED)
                && !task.getStatus().getErr().isEmpty();
    }

    private static Instant changedAt(Task task) {
        return Timestamps.instant(task.getMeta().getUpdatedAt());
    }

    /** Whether its task fails, rather than waits for a node or starts for the first time. */
    boolean isFailure(ClusterState state) {
        return TaskStates.unhealthy(task)
                || hasCrashed(task)
                || state.task(task.getReplaces()).filter(Outage::hasCrashed).isPresent();
    }

    /** Follows "waits for". */
    String text(ClusterState state) {
        var name = SlotNames.of(state, task);
        if (kind == Kind.SETTLING) {
            return name + " to stay healthy for the update delay";
        }
        if (kind == Kind.UNHEARD) {
            return name + " to be confirmed as healthy (" + NodeName.of(state, task.getNodeId())
                    + (until.equals(Instant.MAX) ? " does not respond)" : " has just connected)");
        }
        if (TaskStates.ended(task) && TaskStates.stopRequested(task)) {
            return name + ", which has ended and is not restarted";
        }
        if (kind == Kind.NEXT) {
            return name + " to leave " + NodeName.of(state, task.getNodeId()) + ", which was drained first";
        }
        return name + " to be healthy"
                + Members.lastPlaced(SlotNames.tasksAround(state, task))
                        .flatMap(last -> state.node(last.getNodeId()))
                        .filter(node -> !NodeEligibility.takesTasks(node))
                        .map(node -> " (" + NodeName.of(state, node.getId()) + " is " + condition(node) + ")")
                        .orElse("");
    }

    private static String condition(Node node) {
        if (node.getStatus().getState() != NodeState.NODE_READY) {
            return node.getStatus().getState() == NodeState.NODE_DOWN ? "down" : "not connected";
        }
        return (NodeEligibility.isDrained(node) ? "drained" : "paused") + ": make it active again";
    }
}
