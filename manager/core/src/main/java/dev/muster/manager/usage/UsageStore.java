package dev.muster.manager.usage;

import dev.muster.api.HeartbeatRequest;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** The usage that nodes have reported to this manager in the last 15 minutes, while it leads. Thread-safe. */
public final class UsageStore {
    private static final int MISSED_HEARTBEATS = 3;
    private static final int CLEARING_SECONDS = 60;
    private static final int KEPT_SECONDS = NodeRecord.STEPS * NodeRecord.STEP_SECONDS;

    private final Map<String, NodeRecord> nodes = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;
    private final long beginNanos;
    private final AtomicInteger cleared = new AtomicInteger();

    public UsageStore(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.beginNanos = nanoTime.getAsLong();
    }

    /**
     * A node has sent a heartbeat that counts.
     *
     * @param period the time until its next heartbeat
     */
    public void report(String nodeId, HeartbeatRequest heartbeat, Duration period) {
        int now = second();
        int last = cleared.get();
        if (now - last >= CLEARING_SECONDS && cleared.compareAndSet(last, now)) {
            nodes.values().removeIf(node -> !node.reportedSince(now - KEPT_SECONDS));
        }
        int freshUntil = now + 1 + (int) period.multipliedBy(MISSED_HEARTBEATS).toSeconds();
        nodes.computeIfAbsent(nodeId, _ -> new NodeRecord())
                .report(now, freshUntil, heartbeat.getUsage(), heartbeat.getWholeUsage());
    }

    /** The latest usage of every node that is reporting. */
    LatestUsageResponse latest() {
        int now = second();
        var latest = LatestUsageResponse.newBuilder();
        nodes.forEach((id, node) -> node.latest(now).ifPresent(usage -> latest.putNodes(id, usage)));
        return latest.build();
    }

    UsageHistoryResponse history(String nodeId) {
        var node = nodes.get(nodeId);
        return node == null
                ? UsageHistoryResponse.getDefaultInstance()
                : UsageHistoryResponse.newBuilder()
                        .addAllPoints(node.history(second()))
                        .build();
    }

    TaskUsageHistoryResponse history(TaskUsageHistoryRequest request) {
        int now = second();
        var history = TaskUsageHistoryResponse.newBuilder();
        for (var asked : request.getNodesList()) {
            var node = nodes.get(asked.getNodeId());
            if (node != null) {
                node.history(now, asked.getTasksList(), history);
            }
        }
        return history.build();
    }

    /** The number of nodes in the store. */
    int size() {
        return nodes.size();
    }

    private int second() {
        return (int) Duration.ofNanos(nanoTime.getAsLong() - beginNanos).toSeconds();
    }
}
