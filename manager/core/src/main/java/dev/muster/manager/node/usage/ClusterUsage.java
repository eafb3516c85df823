package dev.muster.manager.node.usage;

import dev.muster.api.Ids;
import dev.muster.api.LatestUsageRequest;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.NodeUsage;
import dev.muster.api.ServiceUsageRequest;
import dev.muster.api.ServiceUsageResponse;
import dev.muster.api.Task;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryRequest.OnNode;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.TaskUsageHistoryResponse.Points;
import dev.muster.api.UsageHistoryResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The resource usage of the cluster's nodes and tasks, on any manager. However many callers there are, the leader is
 * asked at most once in two seconds. Any thread; blocks for a moment.
 */
public final class ClusterUsage {
    private static final Duration KEPT = Duration.ofSeconds(2);

    private static final LatestUsageRequest LATEST = LatestUsageRequest.newBuilder()
            .setMaxTasks(UsageCopier.TASKS_PER_CALL)
            .setAllNodes(true)
            .build();

    /** Nodes whose history is kept for a reader that asks again. */
    private static final int HISTORIES = 64;

    /**
     * A node's resource usage at one point in time.
     *
     * @param cpuPercent CPU usage, in percent of one processor
     */
    public record Point(Instant at, int cpuPercent, long memoryBytes, long diskBytes) {}

    /**
     * A task's resource usage at one point in time.
     *
     * @param cpuPercent CPU usage, in percent of one processor
     */
    public record TaskPoint(Instant at, int cpuPercent, long memoryBytes) {}

    private record Cached<T>(T value, long nanos) {}

    private static final long BYTES_PER_KIB = 1024;
    private static final long BYTES_PER_MIB = 1024 * 1024;

    private final UsageStore own;
    private final LeaderUsage leader;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private Cached<UsageView> latest;
    private final Map<String, Cached<List<Point>>> histories = new LinkedHashMap<>();
    private final Map<TaskUsageHistoryRequest, Cached<TaskUsageHistoryResponse>> taskHistories = new LinkedHashMap<>();

    private final Map<List<String>, Cached<ServiceUsageResponse>> serviceHistories = new LinkedHashMap<>();

    public ClusterUsage(UsageStore own, LeaderUsage leader, InstantSource clock, LongSupplier nanoTime) {
        this.own = own;
        this.leader = leader;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.latest = new Cached<>(UsageView.NOTHING, nanoTime.getAsLong() - KEPT.toNanos());
    }

    /** The latest usage of all nodes. */
    public synchronized UsageView latest() {
        if (old(latest)) {
            var view = leader.latest(LATEST).map(this::completed).orElseGet(() -> UsageView.of(own.latest()));
            latest = new Cached<>(view, nanoTime.getAsLong());
        }
        return latest.value();
    }

    /** Takes the tasks that the leader has left out from this manager's copy, which is some seconds older. */
    private UsageView completed(LatestUsageResponse response) {
        String lastWhole = response.getLastWholeNodeId();
        Map<String, NodeUsage> tasks = new HashMap<>(response.getNodesMap());
        if (!lastWhole.isEmpty()) {
            tasks.replaceAll(
                    (id, usage) -> id.compareTo(lastWhole) > 0 ? own.copied(id).orElse(usage) : usage);
        }
        return new UsageView(response.getNodesMap(), tasks, response.getTrafficMap());
    }

    /** The last 24 hours of a node in steps of five minutes, oldest first; without the time in which it was silent. */
    public synchronized List<Point> history(String nodeId) {
        return cached(
                histories,
                nodeId,
                () -> points(leader.history(nodeId).orElseGet(() -> own.history(nodeId)), clock.instant()));
    }

    /**
     * The last 15 minutes of tasks in steps of half a minute, oldest first, by task id; including tasks that have ended
     * lately. Tasks of which nothing is known are left out.
     */
    public synchronized Map<String, List<TaskPoint>> history(Collection<Task> tasks) {
        var byNode = new TreeMap<String, OnNode.Builder>();
        for (Task task : tasks) {
            byNode.computeIfAbsent(task.getNodeId(), id -> OnNode.newBuilder().setNodeId(id))
                    .addTasks(Ids.number(task.getId()));
        }
        var request = TaskUsageHistoryRequest.newBuilder();
        byNode.values().forEach(request::addNodes);
        var built = request.build();
        var response = cached(taskHistories, built, () -> leader.history(built).orElseGet(() -> own.history(built)));
        var now = clock.instant();
        var histories = new HashMap<String, List<TaskPoint>>();
        for (Task task : tasks) {
            var points = response.getTasksMap().get(Ids.number(task.getId()));
            if (points != null) {
                histories.put(task.getId(), points(points, now));
            }
        }
        return histories;
    }

    /** The last 24 hours of some services, or of {@link ServiceUsage#ALL_ROUTES}. Each id has an entry. */
    public synchronized Map<String, ServiceUsage> services(List<String> ids) {
        if (ids.isEmpty()) {
            return Map.of();
        }
        var request = ServiceUsageRequest.newBuilder().addAllServiceIds(ids).build();
        var response = cached(
                serviceHistories,
                ids,
                () -> leader.history(request).orElseGet(() -> own.services().read(request)));
        var usages = new HashMap<String, ServiceUsage>();
        for (String id : ids) {
            usages.put(
                    id,
                    new ServiceUsage(
                            response.getServicesOrDefault(id, ServiceUsage.NONE.steps()),
                            response.getFull() && !response.containsServices(id)));
        }
        return usages;
    }

    private <K, V> V cached(Map<K, Cached<V>> cache, K key, Supplier<V> load) {
        cache.values().removeIf(this::old);
        var kept = cache.get(key);
        if (kept == null) {
            kept = new Cached<>(load.get(), nanoTime.getAsLong());
            if (cache.size() < HISTORIES) {
                cache.put(key, kept);
            }
        }
        return kept.value();
    }

    private static List<TaskPoint> points(Points response, Instant now) {
        return IntStream.range(0, response.getSecondsAgoCount())
                .mapToObj(i -> new TaskPoint(
                        now.minusSeconds(response.getSecondsAgo(i)),
                        response.getCpuPercent(i),
                        response.getMemoryKib(i) * BYTES_PER_KIB))
                .toList();
    }

    private boolean old(Cached<?> kept) {
        return nanoTime.getAsLong() - kept.nanos() >= KEPT.toNanos();
    }

    private static List<Point> points(UsageHistoryResponse response, Instant now) {
        return response.getPointsList().stream()
                .map(point -> new Point(
                        now.minusSeconds(point.getSecondsAgo()),
                        point.getCpuPercent(),
                        point.getMemoryMib() * BYTES_PER_MIB,
                        point.getDiskMib() * BYTES_PER_MIB))
                .toList();
    }
}
