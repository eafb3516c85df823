package dev.muster.manager.node.usage;

import dev.muster.api.TaskUsageHistoryResponse.Points;

/**
 * The resource usage of one task, at regular steps over the last 15 minutes. The record stays that long after the task
 * has ended, because people look for a task's usage before it failed. A ring of numbers: there can be a million
 * of these. One thread at a time.
 */
final class TaskRecord {
    static final int STEP_SECONDS = 30;
    private static final int STEPS = 15 * 60 / STEP_SECONDS;

    /** 0: nothing was heard in that step. */
    private final int[] memoryKib = new int[STEPS];

    private final char[] cpuPercent = new char[STEPS];
    private int last = -1;

    /** @param step not before the last one */
    void note(int step, int cpu, long kib) {
        for (int silent = Math.max(last + 1, step - STEPS + 1); silent < step; silent++) {
            memoryKib[silent % STEPS] = 0;
        }
        last = step;
        memoryKib[step % STEPS] = Math.clamp(kib, 1, Integer.MAX_VALUE);
        cpuPercent[step % STEPS] = (char) Math.min(cpu, Character.MAX_VALUE);
    }

    int lastStep() {
        return last;
    }

    /** Whether all that it knows is older than 15 minutes. */
    boolean isOver(int step) {
        return last <= step - STEPS;
    }

    /** Oldest first, without the steps in which nothing was heard. */
    Points points(int second) {
        var points = Points.newBuilder();
        int now = second / STEP_SECONDS;
        for (int step = Math.max(0, now - STEPS + 1); step <= last; step++) {
            if (memoryKib[step % STEPS] > 0) {
                points.addSecondsAgo(second - step * STEP_SECONDS)
                        .addCpuPercent(cpuPercent[step % STEPS])
                        .addMemoryKib(memoryKib[step % STEPS]);
            }
        }
        return points.build();
    }
}
