package dev.muster.worker.agent;

import dev.muster.api.Durations;
import dev.muster.host.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Pauses between attempts to reach a manager: 100 ms, doubling to 8 s or to what the managers say, each shortened at random. Not thread-safe. */
final class ReconnectPauses {
    static final Duration FIRST = Duration.ofMillis(100);
    static final Duration MAX_DURATION = Duration.ofSeconds(8);

    /**
     * The pause after an established session is lost. Its manager has stopped or no longer leads, and an election takes
     * time. An earlier attempt would only add load to the managers while they are busiest.
     */
    static final Duration AFTER_LOSS = Duration.ofMillis(400);

    /** While managers answer, but none of them leads: an election is over soon. */
    static final Duration ELECTION = Duration.ofSeconds(1);

    /**
     * All nodes learn of a new leader at the same time. When attempts are spread over this time, hundreds of nodes do not
     * queue up and a few nodes hardly wait.
     */
    static final Duration MAX_BEFORE_FOLLOWING = Duration.ofMillis(200);

    /** Connections to the other managers are not urgent. Their handshakes come after a node's start, and spread out. */
    static final Duration STANDBY = Duration.ofSeconds(5);

    /** A relayed session lasts at least this long, so that an unsteady link costs few registrations. */
    static final Duration DIRECT_RETRY = Duration.ofSeconds(30);

    private final RandomGenerator random;
    private Duration next = FIRST;
    private Duration max = MAX_DURATION;

    ReconnectPauses(RandomGenerator random) {
        this.random = random;
    }

    void growUpTo(Duration longest) {
        max = longest;
    }

    /** The longer pauses are for nodes without a session. One that has had a session would be marked as down meanwhile. */
    void registered() {
        next = Durations.min(next, MAX_DURATION);
    }

    void reset() {
        next = FIRST;
    }

    /** A random time from half to all of the current pause, so that nodes do not all reconnect at the same time. */
    Duration pause() {
        return pause(max);
    }

    /** The next pause, limited to {@code longest}. Later pauses grow from the limited value. */
    Duration pause(Duration longest) {
        var full = Math.min(next.toNanos(), longest.toNanos());
        next = new Backoff(FIRST, longest).next(Duration.ofNanos(full));
        return Duration.ofNanos(full / 2 + random.nextLong(full / 2 + 1));
    }

    /** Between {@link #AFTER_LOSS} and twice that. */
    Duration afterLoss() {
        return AFTER_LOSS.plusNanos(random.nextLong(AFTER_LOSS.toNanos()));
    }

    /** The pause before trying the leader that a manager has named. */
    Duration beforeFollowing() {
        return Duration.ofNanos(random.nextLong(MAX_BEFORE_FOLLOWING.toNanos()));
    }

    /** Between {@link #STANDBY} and twice that. */
    Duration beforeStandBy() {
        return STANDBY.plusNanos(random.nextLong(STANDBY.toNanos()));
    }

    /** Between {@link #DIRECT_RETRY} and twice that. */
    Duration beforeDirectRetry() {
        return DIRECT_RETRY.plusNanos(random.nextLong(DIRECT_RETRY.toNanos()));
    }

    /** Uses the longest pause from now on, until reset. */
    void slowDown() {
        next = MAX_DURATION;
    }
}
