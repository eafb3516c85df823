package dev.muster.worker.runtime.containerd;

import dev.muster.metrics.Histograms;
import dev.muster.worker.runtime.ExecResult;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/** Times and counts the actions on containers, as Docker's daemon does it. Thread safe. */
final class RuntimeMetrics {
    final Timer creations;
    final Timer starts;
    final Timer deletions;
    private final Counter healthChecks;
    private final Counter failedHealthChecks;

    RuntimeMetrics(MeterRegistry meters) {
        this.creations = action(meters, "create");
        this.starts = action(meters, "start");
        this.deletions = action(meters, "delete");
        this.healthChecks = Counter.builder("engine.daemon.health.checks")
                .description("The total number of health checks")
                .register(meters);
        this.failedHealthChecks = Counter.builder("engine.daemon.health.checks.failed")
                .description("The total number of failed health checks")
                .register(meters);
    }

    private static Timer action(MeterRegistry meters, String action) {
        return Histograms.DOCKERS.of(
                meters,
                "engine.daemon.container.actions",
                "The number of seconds it takes to process each container action",
                "action",
                action);
    }

    /** A command with a result. */
    interface Check {
        ExecResult run() throws InterruptedException;
    }

    /** Runs and counts a health check. */
    ExecResult count(Check check) throws InterruptedException {
        healthChecks.increment();
        boolean passed = false;
        try {
            var result = check.run();
            passed = result instanceof ExecResult.Ended ended && ended.exitCode() == 0;
            return result;
        } finally {
            failedHealthChecks.increment(passed ? 0 : 1);
        }
    }
}
