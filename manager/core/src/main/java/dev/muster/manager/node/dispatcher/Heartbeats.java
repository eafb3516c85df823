package dev.muster.manager.node.dispatcher;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Tracks until when each node counts as alive. Time in which this process stood still (frozen, swapped out, on a
 * suspended machine) does not count, because it could not receive heartbeats. Any thread; one thread checks for silent
 * nodes, and sleeps between checks.
 */
final class Heartbeats {
    /** The longest planned sleep between two checks. A longer one means that the process stood still. */
    static final Duration MAX_SLEEP = Duration.ofSeconds(1);

    /** After this time, a node counts as silent even if the leader is busy. 4,500 nodes need about as long to return. */
    private static final Duration MAX_POSTPONEMENT = Duration.ofMinutes(10);

    private final Map<String, Deadline> deadlines = new HashMap<>();
    private final LongSupplier nanoTime;
    private long sleepingSinceNanos;
    private long postponedUntilNanos;

    /**
     * The heartbeat state of a node.
     *
     * @param nanosToLive the time that the node originally had until its deadline
     * @param registered false while the node has not registered under this leadership
     */
    private record Deadline(long deadlineNanos, long nanosToLive, boolean registered) {
        /**
         * Extends the deadline, but never beyond the original time to live: the node may have sent a heartbeat since
         * this process resumed, or it may be dead.
         */
        Deadline later(long nanos, long now) {
            long left = Math.min(deadlineNanos + nanos - now, nanosToLive);
            return new Deadline(now + left, nanosToLive, registered);
        }
    }

    /** A node that was silent for too long. */
    record Silent(String nodeId, boolean registered) {}

    Heartbeats(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.sleepingSinceNanos = nanoTime.getAsLong();
        this.postponedUntilNanos = sleepingSinceNanos;
    }

    /** A node that has to register within the time. */
    void expect(String nodeId, Duration within) {
        put(nodeId, within, false);
    }

    /** Gives a silent node more time, unless it has been heard meanwhile. */
    synchronized void expectIfSilent(String nodeId, Duration within) {
        if (!deadlines.containsKey(nodeId)) {
            expect(nodeId, within);
        }
    }

    /** The node has registered or sent a heartbeat. The next heartbeat is due within the given time. */
    void beat(String nodeId, Duration timeToLive) {
        put(nodeId, timeToLive, true);
    }

    /** No node counts as silent within this time. */
    synchronized void postpone(Duration time) {
        long now = nanoTime.getAsLong();
        postponedUntilNanos = now + Math.max(time.toNanos(), postponedUntilNanos - now);
    }

    synchronized void forget(String nodeId) {
        deadlines.remove(nodeId);
    }

    synchronized boolean alive(String nodeId) {
        return deadlines.containsKey(nodeId);
    }

    synchronized boolean registered(String nodeId) {
        var deadline = deadlines.get(nodeId);
        return deadline != null && deadline.registered();
    }

    /** Removes and returns the nodes whose deadline has passed. */
    List<Silent> takeSilent() {
        long now = nanoTime.getAsLong();
        var silent = new ArrayList<Silent>();
        synchronized (this) {
            long pausedNanos = now - sleepingSinceNanos - MAX_SLEEP.toNanos();
            if (pausedNanos > 0) {
                deadlines.replaceAll((_, deadline) -> deadline.later(pausedNanos, now));
            }
            deadlines.entrySet().removeIf(entry -> {
                long late = now - entry.getValue().deadlineNanos();
                boolean over = late >= (postponedUntilNanos - now > 0 ? MAX_POSTPONEMENT.toNanos() : 0);
                if (over) {
                    silent.add(new Silent(entry.getKey(), entry.getValue().registered()));
                }
                return over;
            });
        }
        silent.sort(Comparator.comparing(Silent::nodeId));
        return silent;
    }

    /** Notes that a check, and all work that followed from it, is finished. */
    synchronized void beginSleep() {
        sleepingSinceNanos = nanoTime.getAsLong();
    }

    /** The time until the earliest deadline. */
    Optional<Duration> untilNextDeadline() {
        long now = nanoTime.getAsLong();
        synchronized (this) {
            long earliest = Math.max(0, postponedUntilNanos - now);
            return deadlines.values().stream()
                    .map(deadline -> Duration.ofNanos(Math.max(earliest, deadline.deadlineNanos() - now)))
                    .min(Comparator.naturalOrder());
        }
    }

    private void put(String nodeId, Duration timeToLive, boolean registered) {
        long nanos = timeToLive.toNanos();
        synchronized (this) {
            deadlines.put(nodeId, new Deadline(nanoTime.getAsLong() + nanos, nanos, registered));
        }
    }
}
