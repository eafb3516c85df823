package dev.muster.manager.dashboard;

import java.time.Instant;

/** Lets a limited number of lines pass per second, and counts the others. One thread. */
final class LineRateLimit {
    private final int maxPerSecond;
    private long second;
    private int passed;
    private long leftOut;

    LineRateLimit(int maxPerSecond) {
        this.maxPerSecond = maxPerSecond;
    }

    boolean allows(Instant now) {
        if (now.getEpochSecond() != second) {
            second = now.getEpochSecond();
            passed = 0;
        }
        if (passed < maxPerSecond) {
            passed++;
            return true;
        }
        leftOut++;
        return false;
    }

    /** The number of lines dropped in completed seconds since the last call. */
    long takeLeftOut(Instant now) {
        if (now.getEpochSecond() == second) {
            return 0;
        }
        long count = leftOut;
        leftOut = 0;
        return count;
    }
}
