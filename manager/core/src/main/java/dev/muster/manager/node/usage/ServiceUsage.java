package dev.muster.manager.node.usage;

import dev.muster.api.ServiceSteps;
import dev.muster.api.service.LatencyHistogram;
import java.time.Duration;
import java.time.Instant;

/**
 * The history of a service's requests, and of its tasks' usage. Immutable.
 *
 * @param dropped whether it has no history because too many other services have one
 */
public record ServiceUsage(ServiceSteps steps, boolean dropped) {
    /** Stands for a service's id. */
    public static final String ALL_ROUTES = "*";

    public static final ServiceUsage NONE = new ServiceUsage(ServiceSteps.getDefaultInstance(), false);
    public static final int MAX_SERVICES = ServiceRecords.MAX_SERVICES;

    /** The length of the steps in which that much of the past is known. */
    public static Duration step(Duration range) {
        return Duration.ofSeconds(isShort(range) ? ServiceRecord.STEP_SECONDS : ServiceRecord.LONG_STEP_SECONDS);
    }

    private static boolean isShort(Duration range) {
        return range.compareTo(Duration.ofHours(1)) <= 0;
    }

    /**
     * A value for each step of the range, oldest first; NaN where nothing is known.
     *
     * @param end the end of a step
     */
    public double[] values(Measure measure, Duration range, Instant end) {
        var ring = isShort(range)
                ? new StepRing(ServiceRecord.HOUR_STEPS).fill(steps.getHour())
                : new StepRing(ServiceRecord.DAY_STEPS).fill(steps.getDay());
        long after = end.getEpochSecond() / step(range).toSeconds();
        return ring.values(measure, after - range.dividedBy(step(range)), after).toArray();
    }

    /** A percentile of one side's latency since the leader began to watch that trial, in milliseconds; NaN if not known. */
    public double trialLatency(long run, boolean canary, int percent) {
        return run != steps.getTrial()
                ? Double.NaN
                : LatencyHistogram.of(canary ? steps.getCanaryLatencies() : steps.getStableLatencies())
                        .percentile(percent);
    }
}
