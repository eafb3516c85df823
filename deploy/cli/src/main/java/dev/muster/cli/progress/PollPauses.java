package dev.muster.cli.progress;

import dev.muster.api.Durations;
import java.time.Duration;

/** The pauses of a waiting command. They grow while answers are slow, to leave a busy manager time for the work itself. One thread. */
final class PollPauses {
    private static final Duration MIN = Duration.ofMillis(200);
    private static final Duration MAX = Duration.ofSeconds(3);
    private static final int FACTOR = 4;

    private Duration last = Duration.ZERO;

    /** One slow poll proves nothing: the first loads classes. */
    Duration after(Duration poll) {
        var pause = Durations.min(last, poll).multipliedBy(FACTOR);
        last = poll;
        return pause.compareTo(MIN) < 0 ? MIN : Durations.min(pause, MAX);
    }
}
