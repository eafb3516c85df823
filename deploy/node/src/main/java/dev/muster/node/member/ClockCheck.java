package dev.muster.node.member;

import dev.muster.api.node.ClockOffsets;
import dev.muster.pki.ManagerClocks;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Finds out whether this host's clock is wrong: it is if no other manager that answers agrees with it. So one manager
 * with a wrong clock does not put the blame on all nodes. One thread makes the passes; any thread may read.
 */
final class ClockCheck {
    private static final System.Logger LOG = System.getLogger(ClockCheck.class.getName());

    /** Between passes, most of which only look for a jump of this host's clock. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Duration MIN_PERIOD = Duration.ofMinutes(2);

    /** How much more often a node asks while it has a wrong clock, or no session. */
    private static final int HURRY = 4;

    private final Function<String, Optional<ManagerClocks.Reading>> read;
    private final LongConsumer report;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private Duration period = MIN_PERIOD;
    private long comparedNanos;
    private Instant comparedAt;
    private long calmNanos;
    private volatile long secondsAhead;

    /** @param report tells the managers how many seconds this host is ahead */
    ClockCheck(
            Function<String, Optional<ManagerClocks.Reading>> read,
            LongConsumer report,
            InstantSource clock,
            LongSupplier nanoTime) {
        this.read = read;
        this.report = report;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.comparedNanos = nanoTime.getAsLong();
        this.comparedAt = clock.instant();
        this.calmNanos = comparedNanos;
    }

    /**
     * @param managers HOST:PORT of the managers on other hosts
     * @param stored whether the managers have a wrong clock on record for this node
     */
    void pass(List<String> managers, boolean connected, boolean stored) {
        long nanos = nanoTime.getAsLong();
        var now = clock.instant();
        if (connected && !stored && secondsAhead == 0) {
            calmNanos = nanos;
        }
        var elapsed = Duration.ofNanos(nanos - comparedNanos);
        boolean jumped = Duration.between(comparedAt.plus(elapsed), now).abs().compareTo(ClockOffsets.TOLERANCE) > 0;
        if (!jumped && elapsed.compareTo(period) < 0 && nanos - calmNanos < period.toNanos() / HURRY) {
            return;
        }
        comparedNanos = nanos;
        calmNanos = nanos;
        comparedAt = now;
        long before = secondsAhead;
        var measured = measure(managers);
        if (measured.isPresent() || jumped) {
            secondsAhead = measured.orElse(0);
        }
        if (ClockOffsets.differ(before, secondsAhead)) {
            LOG.log(
                    secondsAhead == 0 ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
                    "{0}",
                    secondsAhead == 0 ? "the difference from the managers' clocks has ended" : warning());
        }
        if (measured.isPresent() && (stored || before != 0 || secondsAhead != 0)) {
            report.accept(secondsAhead);
        }
    }

    /** The smallest difference from a manager, or 0 if that is tolerated. Empty if none answers. */
    private OptionalLong measure(List<String> managers) {
        // A clock at the limit must not come and go.
        var tolerance = ClockOffsets.TOLERANCE.dividedBy(secondsAhead == 0 ? 1 : 2);
        var smallest = managers.isEmpty() ? OptionalLong.of(0) : OptionalLong.empty();
        for (var manager : managers) {
            var answer = read.apply(manager);
            if (answer.isEmpty()) {
                continue;
            }
            var reading = answer.get();
            period = Collections.max(List.of(MIN_PERIOD, reading.period()));
            if (reading.ahead().abs().minus(reading.error()).compareTo(tolerance) <= 0) {
                return OptionalLong.of(0);
            }
            long seconds = reading.ahead().plusMillis(500).toSeconds();
            if (smallest.isEmpty() || Math.abs(seconds) < Math.abs(smallest.getAsLong())) {
                smallest = OptionalLong.of(seconds);
            }
        }
        return smallest;
    }

    /** Empty unless the clock is known to be wrong. */
    String warning() {
        long seconds = secondsAhead;
        return seconds == 0
                ? ""
                : "this host's clock is " + ClockOffsets.text(seconds) + " the managers that it reaches. "
                        + ClockOffsets.FIX;
    }

    boolean breaksTls() {
        return ClockOffsets.breaksTls(secondsAhead);
    }
}
