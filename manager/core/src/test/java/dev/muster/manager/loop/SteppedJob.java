package dev.muster.manager.loop;

import dev.muster.api.TimeAndRandomness;
import dev.muster.manager.state.ClusterStates;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.SplittableRandom;

/** A job in the real runner, on the test's thread and by the test's clock. */
public final class SteppedJob {
    private final JobRunner runner;

    public SteppedJob(LeaderJob job, ClusterStates states, InstantSource clock) {
        runner = new JobRunner(job, states, time(clock), Runnable::run, new SimpleMeterRegistry());
    }

    /** The monotonic clock follows the given one. */
    public static TimeAndRandomness time(InstantSource clock) {
        return new TimeAndRandomness(
                clock,
                () -> Duration.between(Instant.EPOCH, clock.instant()).toNanos(),
                new SplittableRandom(1),
                new SecureRandom());
    }

    /** Runs all that is due now. */
    public void runDue() {
        for (int passes = 0; runner.pass(); passes++) {
            if (passes > 100) {
                throw new AssertionError("work is due without end");
            }
        }
    }
}
