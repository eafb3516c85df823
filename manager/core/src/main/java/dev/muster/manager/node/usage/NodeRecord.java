package dev.muster.manager.node.usage;

import static java.util.Objects.requireNonNull;

import dev.muster.api.NodeUsage;
import dev.muster.api.RouteTraffic;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryResponse.Point;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The usage of one node: its complete latest report, its history and that of its tasks. Thread-safe. */
final class NodeRecord {
    /**
     * The most tasks that a node can report: more than any host runs, so that a broken agent cannot fill the leader's
     * memory.
     */
    private static final int MAX_TASKS = 10_000;

    /** The history of ended tasks is kept for this many, or for as many as run. The oldest go first. */
    static final int MIN_ENDED_TASKS = 100;

    /** A copy is out of date when two rounds of copying have failed. */
    private static final int COPY_SECONDS = 3 * UsageCopier.PERIOD_SECONDS;

    private final NodeHistory history = new NodeHistory();
    private final Map<Long, TaskRecord> tasks = new HashMap<>();
    private final RequestRates requests = new RequestRates();
    private int taskStep = -1;
    private NodeUsage latest = NodeUsage.getDefaultInstance();
    private NodeUsage copied = NodeUsage.getDefaultInstance();
    private int reportedSecond;
    private int freshUntil = -1;
    private boolean filled;

    /**
     * @param second the time on a monotonic clock that starts at 0
     * @param freshUntil the time at which the node has missed so many heartbeats that its usage is out of date
     * @param change the differences, or the whole report
     */
    synchronized void report(int second, int freshUntil, NodeUsage change, boolean whole) {
        this.freshUntil = freshUntil;
        copied = NodeUsage.getDefaultInstance();
        if (whole) {
            latest = isValid(change) ? change : NodeUsage.getDefaultInstance();
        } else if (!change.equals(NodeUsage.getDefaultInstance()) && isValid(change)) {
            latest = with(latest, change);
        }
        note(second, latest);
    }

    /** Call it before {@link #report} for the same heartbeat. */
    synchronized void reportRequests(int second, long nanos, Duration period, List<RouteTraffic> reports) {
        requests.report(nanos, period, second <= freshUntil, reports);
    }

    synchronized void addRequestRates(int second, Map<Long, Double> sums) {
        if (second <= freshUntil) {
            requests.addTo(sums);
        }
    }

    /** Takes the leader's report. It is not the latest report, which is one that this manager has heard itself. */
    synchronized void copy(int second, NodeUsage usage) {
        copied = isValid(usage) ? usage : NodeUsage.getDefaultInstance();
        note(second, usage);
    }

    synchronized Optional<NodeUsage> copied(int second) {
        return second - reportedSecond <= COPY_SECONDS ? Optional.of(copied) : Optional.empty();
    }

    private void note(int second, NodeUsage usage) {
        reportedSecond = second;
        if (usage.getMemoryKib() > 0 && isValid(usage)) {
            history.note(second, usage);
            noteTasks(second / TaskRecord.STEP_SECONDS, usage);
        }
    }

    synchronized void fill(int second, List<Point> points) {
        history.fill(second, points);
        filled = true;
    }

    synchronized boolean isFilled() {
        return filled;
    }

    /** Frees the memory of tasks whose history has run out, which matters if the node is silent. */
    synchronized void forgetOldTasks(int second) {
        tasks.values().removeIf(task -> task.isOver(second / TaskRecord.STEP_SECONDS));
    }

    /** Takes the first report of each step. */
    private void noteTasks(int step, NodeUsage usage) {
        if (step == taskStep) {
            return;
        }
        taskStep = step;
        for (int i = 0; i < usage.getTasksCount(); i++) {
            tasks.computeIfAbsent(usage.getTasks(i), _ -> new TaskRecord())
                    .note(step, usage.getTaskCpuPercent(i), usage.getTaskMemoryKib(i));
        }
        tasks.values().removeIf(task -> task.isOver(step));
        int surplus = tasks.size() - usage.getTasksCount() - Math.max(MIN_ENDED_TASKS, usage.getTasksCount());
        if (surplus > 0) {
            tasks.keySet().stream()
                    .sorted(Comparator.comparingInt(
                            task -> requireNonNull(tasks.get(task)).lastStep()))
                    .limit(surplus)
                    .toList()
                    .forEach(tasks::remove);
        }
    }

    /** Adds what is known of some of its tasks. */
    synchronized void history(int second, List<Long> wanted, TaskUsageHistoryResponse.Builder to) {
        for (long task : wanted) {
            var record = tasks.get(task);
            if (record != null) {
                to.putTasks(task, record.points(second));
            }
        }
    }

    private static boolean isValid(NodeUsage usage) {
        return usage.getTasksCount() <= MAX_TASKS
                && usage.getTaskCpuPercentCount() == usage.getTasksCount()
                && usage.getTaskMemoryKibCount() == usage.getTasksCount();
    }

    private static NodeUsage with(NodeUsage before, NodeUsage change) {
        Map<Long, Integer> changed = new HashMap<>();
        for (int i = 0; i < change.getTasksCount(); i++) {
            changed.put(change.getTasks(i), i);
        }
        var next = withoutTasks(change);
        for (int i = 0; i < before.getTasksCount(); i++) {
            if (!changed.containsKey(before.getTasks(i))) {
                add(next, before, i);
            }
        }
        for (int i : changed.values()) {
            if (change.getTaskMemoryKib(i) > 0 && next.getTasksCount() < MAX_TASKS) {
                add(next, change, i);
            }
        }
        return next.build();
    }

    static NodeUsage.Builder withoutTasks(NodeUsage usage) {
        return usage.toBuilder().clearTasks().clearTaskCpuPercent().clearTaskMemoryKib();
    }

    private static void add(NodeUsage.Builder to, NodeUsage from, int place) {
        to.addTasks(from.getTasks(place))
                .addTaskCpuPercent(from.getTaskCpuPercent(place))
                .addTaskMemoryKib(from.getTaskMemoryKib(place));
    }

    /** Empty if the node is silent, or reports nothing. */
    synchronized Optional<NodeUsage> latest(int second) {
        return Optional.of(latest).filter(usage -> second <= freshUntil && usage.getMemoryKib() > 0);
    }

    synchronized boolean reportedSince(int second) {
        return reportedSecond >= second;
    }

    /** Oldest first, without steps in which nothing was heard. */
    synchronized List<Point> history(int second) {
        return history.points(second);
    }
}
