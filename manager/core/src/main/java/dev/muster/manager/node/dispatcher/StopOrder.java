package dev.muster.manager.node.dispatcher;

import dev.muster.api.Kind;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Delays the stop of a running task until no node sends clients to it any more. When a task is told to stop, every node
 * in its networks is first told that the endpoint does not serve. The task's own node is told of the stop when all of
 * them have confirmed, or after a timeout: a node that hangs must not block stops. Tasks wait in parallel, and nothing
 * else waits for them. A confirmation costs the same however many nodes and tasks there are. Any thread; takes no other
 * lock while it holds its own.
 */
final class StopOrder {
    /** Longer than a loaded node takes for a table of thousands, shorter than anyone minds waiting for a stop. */
    static final Duration BOUND = Duration.ofMillis(500);

    /** A node that listens to changes. It reports to this class when it has confirmed one. */
    interface Listener {
        /** Whether the node needs nothing more for this version of the state. */
        boolean confirmed(long version);
    }

    private final Map<String, Stop> stops = new ConcurrentHashMap<>();

    /**
     * The lock guards the following fields. This one has the same stops ordered by deadline; some are already released.
     */
    private final Deque<Stop> byDeadline = new ArrayDeque<>();

    /** Stops that are ready to be released. */
    private final Deque<Stop> free = new ArrayDeque<>();

    /** The barriers that each node has yet to confirm, oldest first. */
    private final Map<Listener, Deque<Barrier>> unconfirmed = new HashMap<>();

    /** A task whose node has not been told of the stop yet. */
    private static final class Stop {
        private final String taskId;
        private final String nodeId;
        private final long deadlineNanos;
        private int barriers;

        private Stop(Task task, long deadlineNanos) {
            this.taskId = task.getId();
            this.nodeId = task.getNodeId();
            this.deadlineNanos = deadlineNanos;
        }
    }

    /**
     * Waits for one network's nodes to confirm a version. Shared by all tasks of the network that stop in that version.
     */
    private static final class Barrier {
        private final long version;
        private final long deadlineNanos;
        private final List<Stop> stops = new ArrayList<>();
        private int missing;

        private Barrier(long version, long deadlineNanos) {
            this.version = version;
            this.deadlineNanos = deadlineNanos;
        }
    }

    /** Whether the task's node must not be told of the stop yet. */
    boolean holds(String taskId) {
        return stops.containsKey(taskId);
    }

    /**
     * Notes the tasks that this update tells to stop, and those that have stopped by themselves. Call before the
     * listeners hear of the update, one update after the other.
     *
     * @param update a {@linkplain ClusterStates.Update#listed listed} one
     * @param listeners gives a node's listener, if it has one
     * @return the nodes that have to confirm the update before some task is told: they have to hear of it in any case
     */
    Set<String> begin(
            ClusterStates.Update update, Function<String, Optional<? extends Listener>> listeners, long nowNanos) {
        var stopping = stopping(update);
        if (stopping.isEmpty() && stops.isEmpty()) {
            return Set.of();
        }
        var asked = new TreeSet<String>();
        long deadline = nowNanos + BOUND.toNanos();
        synchronized (this) {
            freeStopped(update);
            var barriers = new HashMap<String, Barrier>();
            Function<String, Barrier> barrier =
                    network -> barrier(network, update.after(), listeners, asked, nowNanos, deadline);
            for (var task : stopping) {
                var stop = new Stop(task, deadline);
                // Before the listeners are asked what they have confirmed, so that every later confirmation finds the
                // waiting stop.
                stops.put(stop.taskId, stop);
                for (var network : NetworkItems.networks(task.getNetworksList())) {
                    var open = barriers.computeIfAbsent(network, barrier);
                    if (open.missing > 0) {
                        open.stops.add(stop);
                        stop.barriers++;
                    }
                }
                if (stop.barriers == 0) {
                    stops.remove(stop.taskId);
                } else {
                    byDeadline.add(stop);
                }
            }
        }
        return asked;
    }

    /** The listener's node needs nothing more up to this version. Call after {@link Listener#confirmed} says so. */
    void confirmed(Listener listener, long version) {
        if (stops.isEmpty()) {
            return;
        }
        synchronized (this) {
            var open = unconfirmed.get(listener);
            if (open == null) {
                return;
            }
            while (!open.isEmpty() && open.getFirst().version <= version) {
                var barrier = open.removeFirst();
                if (--barrier.missing == 0) {
                    barrier.stops.stream().filter(stop -> --stop.barriers == 0).forEach(free::add);
                }
            }
            if (open.isEmpty()) {
                unconfirmed.remove(listener);
            }
        }
    }

    /**
     * Releases the stops that no longer have to wait.
     *
     * @return the nodes that must be told
     */
    Set<String> release(long nowNanos) {
        if (stops.isEmpty()) {
            return Set.of();
        }
        var nodes = new TreeSet<String>();
        synchronized (this) {
            while (!byDeadline.isEmpty() && byDeadline.getFirst().deadlineNanos - nowNanos <= 0) {
                free.add(byDeadline.removeFirst());
            }
            for (var stop : free) {
                if (stops.remove(stop.taskId, stop)) {
                    nodes.add(stop.nodeId);
                }
            }
            free.clear();
            if (stops.isEmpty()) {
                byDeadline.clear();
                unconfirmed.clear();
            }
        }
        return nodes;
    }

    /** The time until the next stop is released by its timeout; empty if none is held. */
    synchronized Optional<Duration> untilNextDeadline(long nowNanos) {
        while (!byDeadline.isEmpty() && stops.get(byDeadline.getFirst().taskId) != byDeadline.getFirst()) {
            byDeadline.removeFirst();
        }
        return Optional.ofNullable(byDeadline.peekFirst())
                .map(stop -> Duration.ofNanos(Math.max(0, stop.deadlineNanos - nowNanos)));
    }

    /** Under the lock. */
    private Barrier barrier(
            String network,
            ClusterState state,
            Function<String, Optional<? extends Listener>> listeners,
            Set<String> asked,
            long nowNanos,
            long deadlineNanos) {
        var barrier = new Barrier(state.version(), deadlineNanos);
        for (var nodeId : TableId.whole(network).readers(state)) {
            var listener = listeners.apply(nodeId).orElse(null);
            if (listener != null && !listener.confirmed(state.version())) {
                asked.add(nodeId);
                var open = unconfirmed.computeIfAbsent(listener, _ -> new ArrayDeque<>());
                // Drop expired barriers, so that they do not pile up for a node that hangs.
                while (!open.isEmpty() && open.getFirst().deadlineNanos - nowNanos <= 0) {
                    open.removeFirst();
                }
                open.addLast(barrier);
                barrier.missing++;
            }
        }
        return barrier;
    }

    /** A task that does not serve any more need not wait. Under the lock. */
    private void freeStopped(ClusterStates.Update update) {
        for (var id : update.touched().ids(Kind.KIND_TASK)) {
            var stop = stops.get(id);
            if (stop != null && !serves(update.after(), stop.taskId)) {
                free.add(stop);
            }
        }
    }

    private static List<Task> stopping(ClusterStates.Update update) {
        return update.touched().ids(Kind.KIND_TASK).stream()
                .flatMap(id -> update.after().task(id).stream())
                .filter(TaskStates::stopRequested)
                .filter(StopOrder::serves)
                .filter(task -> update.before()
                        .task(task.getId())
                        .filter(before -> !TaskStates.stopRequested(before))
                        .isPresent())
                .toList();
    }

    private static boolean serves(ClusterState state, String taskId) {
        return state.task(taskId).filter(StopOrder::serves).isPresent();
    }

    private static boolean serves(Task task) {
        return task.getStatus().getState() == TaskState.TASK_RUNNING;
    }
}
