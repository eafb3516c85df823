package dev.muster.host;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Pauses between attempts, which double from the first to the longest. */
public record Backoff(Duration first, Duration longest) {
    /** The pause after this many failures in a row; none after none. */
    public Duration after(long failures) {
        var pause = Duration.ZERO;
        for (long i = 0; i < Math.min(failures, Long.SIZE); i++) {
            pause = next(pause);
        }
        return pause;
    }

    /** The pause that follows this one. Zero is followed by the first. */
    public Duration next(Duration last) {
        return Collections.min(List.of(last.isZero() ? first : last.multipliedBy(2), longest));
    }
}
