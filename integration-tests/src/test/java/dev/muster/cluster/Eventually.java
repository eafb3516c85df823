package dev.muster.cluster;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for a condition, with a timeout. The condition must be {@link ReadOnly}. */
public final class Eventually {
    /** The pauses grow: most conditions hold soon, and frequent checks of the others would take the daemons' processors. */
    private static final Duration STEP = Duration.ofMillis(100);

    private static final int MAX_STEPS = 7;

    /** Assertions that may fail for a while. */
    @FunctionalInterface
    public interface Assertions {
        void check() throws Exception;
    }

    private Eventually() {}

    /**
     * Returns when the assertions pass; throws their last failure when they have not within about the given time. The time
     * that the assertions take themselves comes on top.
     */
    public static void within(Duration bound, Assertions assertions) {
        ReadOnly.run(() -> poll(bound, assertions));
    }

    /** A wait that asks at a fixed rate, for measurements. An exception of the condition ends it. */
    public static ConditionFactory every(Duration pause) {
        return Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(pause)
                .pollInSameThread()
                .dontCatchUncaughtExceptions();
    }

    private static void poll(Duration bound, Assertions assertions) {
        var attempts = new AtomicLong(bound.dividedBy(STEP.multipliedBy(MAX_STEPS)) + MAX_STEPS);
        try {
            Awaitility.await()
                    .forever()
                    .pollDelay(Duration.ZERO)
                    .pollInterval((count, _) -> STEP.multipliedBy(Math.min(count, MAX_STEPS)))
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .ignoreExceptionsMatching((Throwable failure) ->
                            !(failure instanceof ReadOnly.ChangeInWait) && attempts.decrementAndGet() > 0)
                    .until(() -> {
                        assertions.check();
                        return true;
                    });
        } catch (ReadOnly.ChangeInWait mistake) {
            throw mistake;
        } catch (AssertionError | Exception last) {
            throw new AssertionError("still so after " + bound.toSeconds() + " s: " + last.getMessage(), last);
        }
    }
}
