package dev.muster.manager.node.dispatcher;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * A rate limit, so that a node that registers or describes itself too often does not slow down the others. Any thread.
 */
final class RegistrationLimit {
    /** Swarm's limit. */
    static final int MAX = 3;

    static final Duration WINDOW = Duration.ofSeconds(8);

    private final Map<String, Deque<Long>> recent = new HashMap<>();
    private final LongSupplier nanoTime;
    private long sweptNanos;

    RegistrationLimit(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.sweptNanos = nanoTime.getAsLong();
    }

    /** Whether the node may register now; counts it if so. */
    boolean admit(String nodeId) {
        long now = nanoTime.getAsLong();
        synchronized (this) {
            // Not on every call: all nodes register at the same time after a change of leader.
            if (now - sweptNanos >= WINDOW.toNanos()) {
                recent.values().removeIf(times -> now - times.getLast() >= WINDOW.toNanos());
                sweptNanos = now;
            }
            var times = recent.computeIfAbsent(nodeId, _ -> new ArrayDeque<>());
            while (!times.isEmpty() && now - times.getFirst() >= WINDOW.toNanos()) {
                times.removeFirst();
            }
            if (times.size() >= MAX) {
                return false;
            }
            times.addLast(now);
            return true;
        }
    }
}
