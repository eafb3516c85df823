package dev.muster.manager.loop;

import dev.muster.api.Durations;
import java.time.Duration;

/** Growing pauses after consecutive failures. Immutable. */
record Backoff(int failures) {
    static final Backoff NONE = new Backoff(0);

    /** Short, because most failures come from a leadership or an object that has just changed. */
    private static final Duration FIRST = Duration.ofMillis(50);

    /** Long enough to cost nothing, short enough for an operator who has just repaired the cause. */
    private static final Duration MAX_DURATION = Duration.ofSeconds(10);

    private static final int DOUBLINGS = 8;

    Backoff after() {
        return new Backoff(failures + 1);
    }

    /** The pause before the next try. */
    Duration pause() {
        if (failures == 0) {
            return Duration.ZERO;
        }
        var pause = FIRST.multipliedBy(1L << Math.min(failures - 1, DOUBLINGS));
        return Durations.min(pause, MAX_DURATION);
    }
}
