package dev.muster.worker.task;

import dev.muster.metrics.Histograms;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;

/** Records how long the phases of a task's start take. Any thread. */
public final class StartTimes {
    private final Timer pulls;
    private final Timer preparations;
    private final Timer starts;
    private final Timer healthy;

    public StartTimes(MeterRegistry meters) {
        this.pulls = phase(meters, "pull");
        this.preparations = phase(meters, "prepare");
        this.starts = phase(meters, "start");
        this.healthy = phase(meters, "healthy");
    }

    private static Timer phase(MeterRegistry meters, String phase) {
        return Histograms.SLOW.of(
                meters, "muster.task.start.duration", "Duration of each phase of a task's start", "phase", phase);
    }

    /**
     * Records that the container was created.
     *
     * @param pullNanos the time until the image was present; the other steps ran in parallel
     */
    void prepared(long pullNanos, long allNanos) {
        pulls.record(Duration.ofNanos(pullNanos));
        preparations.record(Duration.ofNanos(Math.max(0, allNanos - pullNanos)));
    }

    void started(long nanos) {
        starts.record(Duration.ofNanos(nanos));
    }

    /** Records the time from the start to the first successful health check. */
    void healthy(long nanos) {
        healthy.record(Duration.ofNanos(nanos));
    }
}
