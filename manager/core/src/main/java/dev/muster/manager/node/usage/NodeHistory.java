package dev.muster.manager.node.usage;

import dev.muster.api.NodeUsage;
import dev.muster.api.UsageHistoryResponse.Point;
import java.util.ArrayList;
import java.util.List;

/**
 * The resource usage of one node in the last 24 hours. Each step has the mean CPU usage, and the highest usage of memory
 * and disk. A ring of numbers, 3 KB in size, because there are thousands of these. One thread at a time.
 */
final class NodeHistory {
    static final int STEP_SECONDS = 5 * 60;
    static final int STEPS = 24 * 60 * 60 / STEP_SECONDS;
    private static final int KIB_PER_MIB = 1024;

    /** 0: nothing was heard in that step. */
    private final int[] memoryMib = new int[STEPS];

    private final int[] diskMib = new int[STEPS];
    private final char[] cpuPercent = new char[STEPS];
    private int last = -1;
    private long cpuSum;
    private int reports;

    /** @param second on a monotonic clock; not before that of the last report */
    void note(int second, NodeUsage usage) {
        int place = advance(second) % STEPS;
        cpuSum += usage.getCpuPercent();
        cpuPercent[place] = (char) Math.min(cpuSum / ++reports, Character.MAX_VALUE);
        memoryMib[place] = Math.max(memoryMib[place], Math.max(1, (int) (usage.getMemoryKib() / KIB_PER_MIB)));
        diskMib[place] = Math.max(diskMib[place], (int) usage.getDiskMib());
    }

    /** Takes another manager's points for the earlier steps in which nothing was heard here. */
    void fill(int second, List<Point> points) {
        int now = advance(second);
        for (Point point : points) {
            int step = Math.floorDiv(second - point.getSecondsAgo(), STEP_SECONDS);
            int place = Math.floorMod(step, STEPS);
            if (step > now - STEPS && step < now && memoryMib[place] == 0) {
                cpuPercent[place] = (char) point.getCpuPercent();
                memoryMib[place] = (int) point.getMemoryMib();
                diskMib[place] = (int) point.getDiskMib();
            }
        }
    }

    /** Clears the places of the steps that have begun since the last call, and returns the current step. */
    private int advance(int second) {
        int step = Math.max(last, second / STEP_SECONDS);
        for (int next = Math.max(last + 1, step - STEPS + 1); next <= step; next++) {
            memoryMib[next % STEPS] = 0;
            diskMib[next % STEPS] = 0;
            cpuSum = 0;
            reports = 0;
        }
        last = step;
        return step;
    }

    /** Oldest first, without the steps in which nothing was heard. A point has the time at which its step began. */
    List<Point> points(int second) {
        var points = new ArrayList<Point>();
        for (int step = Math.max(last, second / STEP_SECONDS) - STEPS + 1; step <= last; step++) {
            int place = Math.floorMod(step, STEPS);
            if (memoryMib[place] > 0) {
                points.add(Point.newBuilder()
                        .setSecondsAgo(Math.max(0, second - step * STEP_SECONDS))
                        .setCpuPercent(cpuPercent[place])
                        .setMemoryMib(memoryMib[place])
                        .setDiskMib(diskMib[place])
                        .build());
            }
        }
        return points;
    }
}
