package dev.muster.manager.node.usage;

import dev.muster.api.Latencies;
import dev.muster.api.RouteTraffic;
import dev.muster.api.ServiceSteps;
import dev.muster.api.service.LatencyHistogram;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The history of one service, or of all routes together: an hour in short steps, a day in long ones, and the sums of the
 * steps that are still under way. One thread at a time.
 */
final class ServiceRecord {
    static final int STEP_SECONDS = 30;
    static final int HOUR_STEPS = 60 * 60 / STEP_SECONDS;
    static final int LONG_STEP_SECONDS = 10 * 60;
    static final int DAY_STEPS = 24 * 60 * 60 / LONG_STEP_SECONDS;
    private static final int STEPS_IN_LONG = LONG_STEP_SECONDS / STEP_SECONDS;

    /** The requests in some span of time. */
    private static final class Sums {
        final LatencyHistogram latencies = new LatencyHistogram();
        final LatencyHistogram canaryLatencies = new LatencyHistogram();
        double requests;
        double errors;
        double canaryRequests;
        double canaryErrors;

        void add(Latencies stable, Latencies canary, double share) {
            latencies.add(stable, share);
            canaryLatencies.add(canary, share);
        }

        void putLatencies(StepRing ring, long step) {
            ring.put(Measure.P50, step, latencies.percentile(50));
            ring.put(Measure.P95, step, latencies.percentile(95));
            ring.put(Measure.CANARY_P95, step, canaryLatencies.percentile(95));
        }
    }

    private final StepRing hour = new StepRing(HOUR_STEPS);
    private final StepRing day = new StepRing(DAY_STEPS);
    private final Map<Long, Sums> open = new HashMap<>();
    private @Nullable Sums longSums;
    private long longStep;
    private @Nullable Sums trialSums;
    private long trial;

    /** Adds a share of a report to a step, with the canaries apart. */
    void add(long step, RouteTraffic report, double share) {
        var sums = open.computeIfAbsent(step, _ -> new Sums());
        var counts = report.getCanary().getCounts();
        // An attempt that failed on a canary and was repeated on a stable task counts for both.
        long requests = Math.max(counts.getStableRequests(), report.getRequests() - counts.getRequests());
        long errors = Math.max(counts.getStableErrors(), report.getErrors() - counts.getErrors());
        sums.requests += share * requests;
        sums.errors += share * Math.min(errors, requests);
        sums.canaryRequests += share * counts.getRequests();
        sums.canaryErrors += share * counts.getErrors();
        sums.add(report.getLatencies(), report.getCanaryLatencies(), share);
    }

    /** The same without telling canaries apart. */
    void addWhole(long step, RouteTraffic report, double share) {
        var sums = open.computeIfAbsent(step, _ -> new Sums());
        sums.requests += share * report.getRequests();
        sums.errors += share * report.getErrors();
        sums.latencies.add(report.getLatencies(), share).add(report.getCanaryLatencies(), share);
    }

    void addToTrial(RouteTraffic report) {
        long run = report.getCanary().getRun();
        if (trialSums == null || run > trial) {
            trialSums = new Sums();
            trial = run;
        }
        if (run == trial) {
            trialSums.add(report.getLatencies(), report.getCanaryLatencies(), 1);
        }
    }

    void put(Measure measure, long step, double value) {
        hour.put(measure, step, value);
        long first = step - step % STEPS_IN_LONG;
        var known = hour.values(measure, first, step + 1).filter(one -> !Double.isNaN(one));
        var summary = measure == Measure.MAX_CPU || measure == Measure.MAX_MEMORY ? known.max() : known.average();
        day.put(measure, step / STEPS_IN_LONG, summary.orElse(Double.NaN));
    }

    /** Records the requests of a step whose reports have all arrived. */
    void close(long step, boolean routed) {
        var sums = open.remove(step);
        if (sums == null) {
            if (routed) {
                put(Measure.REQUESTS, step, 0);
                put(Measure.ERRORS, step, 0);
            }
            return;
        }
        put(Measure.REQUESTS, step, sums.requests / STEP_SECONDS);
        put(Measure.ERRORS, step, sums.errors / STEP_SECONDS);
        if (sums.canaryRequests > 0) {
            put(Measure.CANARY_REQUESTS, step, sums.canaryRequests / STEP_SECONDS);
            put(Measure.CANARY_ERRORS, step, sums.canaryErrors / STEP_SECONDS);
        }
        sums.putLatencies(hour, step);
        // Percentiles cannot be averaged, so a long step has its own histograms.
        if (longSums == null || longStep != step / STEPS_IN_LONG) {
            longSums = new Sums();
            longStep = step / STEPS_IN_LONG;
        }
        longSums.add(sums.latencies.toMessage(), sums.canaryLatencies.toMessage(), 1);
        longSums.putLatencies(day, longStep);
    }

    /** Drops the sums of steps that will not be complete. */
    void abandon() {
        open.clear();
    }

    /** The steps that end after that second of the epoch. */
    ServiceSteps since(long second) {
        var steps = ServiceSteps.newBuilder()
                .setHour(hour.since(second / STEP_SECONDS))
                .setDay(day.since(second / LONG_STEP_SECONDS));
        if (trialSums != null) {
            steps.setTrial(trial)
                    .setStableLatencies(trialSums.latencies.toMessage())
                    .setCanaryLatencies(trialSums.canaryLatencies.toMessage());
        }
        return steps.build();
    }

    /** Takes the leader's steps. A trial's latencies begin anew with each leader, as its counts do. */
    void fill(ServiceSteps steps) {
        hour.fill(steps.getHour());
        day.fill(steps.getDay());
        trialSums = null;
    }
}
