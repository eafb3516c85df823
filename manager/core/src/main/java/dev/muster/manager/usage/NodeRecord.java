package dev.muster.manager.usage;

import dev.muster.api.NodeUsage;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryResponse.Point;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The usage that one node has reported: its complete latest report, and the node's own numbers at regular steps. A ring
 * of numbers, not of messages, because there are thousands of these records. Thread-safe.
 */
final class NodeRecord {
    static final int STEP_SECONDS = 10;
    static final int STEPS = 15 * 60 / STEP_SECONDS;

    /**
     * The most tasks that a node can report: more than any host runs, so that a broken agent cannot fill the leader's
     * memory.
     */
    private static final int MAX_TASKS = 10_000;

    private static final int KIB_PER_MIB = 1024;

    private final int[] steps = new int[STEPS];
    private final int[] cpuPercent = new int[STEPS];
    private final int[] memoryMib = new int[STEPS];
    private final int[] diskMib = new int[STEPS];
    private final Map<Long, TaskRecord> tasks = new HashMap<>();
    private int taskStep = -1;
    private NodeUsage latest = NodeUsage.getDefaultInstance();
    private int reportedSecond;
    private int freshUntil;

    NodeRecord() {
        Arrays.fill(steps, -1);
    }

    /**
     *
     * @param second the time on a monotonic clock that starts at 0
     * @param freshUntil the time at which the node has missed so many heartbeats that its usage is out of date
     * @param change the differences, or the whole report
     */
    synchronized void report(int second, int freshUntil, NodeUsage change, boolean whole) {
        this.reportedSecond = second;
        this.freshUntil = freshUntil;
        if (whole) {
            latest = isValid(change) ? change : NodeUsage.getDefaultInstance();
        } else if (!change.equals(NodeUsage.getDefaultInstance()) && isValid(change)) {
            latest = with(latest, change);
        }
        if (latest.getMemoryKib() > 0) {
            int place = second / STEP_SECONDS % STEPS;
            steps[place] = second / STEP_SECONDS;
            cpuPercent[place] = latest.getCpuPercent();
            memoryMib[place] = (int) (latest.getMemoryKib() / KIB_PER_MIB);
            diskMib[place] = (int) latest.getDiskMib();
            noteTasks(second / TaskRecord.STEP_SECONDS);
        }
    }

    /** Called with the first heartbeat of each step. */
    private void noteTasks(int step) {
        if (step == taskStep) {
            return;
        }
        taskStep = step;
        tasks.values().removeIf(task -> task.isOver(step));
        for (int i = 0; i < latest.getTasksCount(); i++) {
            if (tasks.size() < MAX_TASKS || tasks.containsKey(latest.getTasks(i))) {
                tasks.computeIfAbsent(latest.getTasks(i), _ -> new TaskRecord())
                        .note(step, latest.getTaskCpuPercent(i), latest.getTaskMemoryKib(i));
            }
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
        var next = change.toBuilder().clearTasks().clearTaskCpuPercent().clearTaskMemoryKib();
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
        var points = new ArrayList<Point>();
        int last = second / STEP_SECONDS;
        for (int step = Math.max(0, last - STEPS + 1); step <= last; step++) {
            int place = step % STEPS;
            if (steps[place] == step) {
                points.add(Point.newBuilder()
                        .setSecondsAgo(second - step * STEP_SECONDS)
                        .setCpuPercent(cpuPercent[place])
                        .setMemoryMib(memoryMib[place])
                        .setDiskMib(diskMib[place])
                        .build());
            }
        }
        return points;
    }
}
