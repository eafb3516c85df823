package dev.muster.manager.node.dispatcher;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Whether agents that have registered are still there: a connection lasts from a registration to the end of its
 * stream. Only a node's last connection counts, as the end of an earlier one may be noticed late. Any thread.
 */
final class AgentConnections {
    /**
     * Shorter absences are not recorded. An agent whose connection broke is back within a few hundred milliseconds, and
     * it does no harm if a node is given tasks for two seconds after its agent has gone.
     */
    static final Duration MIN_ABSENCE = Duration.ofSeconds(2);

    private final Map<String, Connection> last = new ConcurrentHashMap<>();
    private final AtomicLong count = new AtomicLong();
    private final LongSupplier nanoTime;

    /**
     * A node's last connection.
     *
     * @param endNanos when the connection ended, if it has
     */
    private record Connection(long number, boolean over, long endNanos) {}

    AgentConnections(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the number of the connection. */
    long begin(String nodeId) {
        long number = count.incrementAndGet();
        last.put(nodeId, new Connection(number, false, 0));
        return number;
    }

    void end(String nodeId, long number) {
        last.computeIfPresent(
                nodeId,
                (_, connection) -> connection.number() == number
                        ? new Connection(number, true, nanoTime.getAsLong())
                        : connection);
    }

    void forget(String nodeId) {
        last.remove(nodeId);
    }

    /** Whether the node's agent was here and has gone. */
    boolean over(String nodeId) {
        var connection = last.get(nodeId);
        return connection != null && connection.over();
    }

    /** Nodes whose agents have been away for longer than {@link #MIN_ABSENCE}, in order. */
    List<String> missed() {
        long now = nanoTime.getAsLong();
        return last.entrySet().stream()
                .filter(entry ->
                        entry.getValue().over() && now - entry.getValue().endNanos() >= MIN_ABSENCE.toNanos())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
