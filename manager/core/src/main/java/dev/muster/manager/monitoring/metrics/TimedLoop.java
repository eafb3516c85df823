package dev.muster.manager.monitoring.metrics;

import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.metrics.Histograms;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Instant;
import java.util.random.RandomGenerator;

/** A control loop whose passes are timed. */
public record TimedLoop(ControlLoop loop, MeterRegistry meters, Timer succeeded) implements ControlLoop {
    public TimedLoop(ControlLoop loop, MeterRegistry meters) {
        this(loop, meters, timer(loop, meters, "ok"));
    }

    @Override
    public String name() {
        return loop.name();
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var sample = Timer.start(meters);
        try {
            var decision = loop.decide(state, now, random, touched);
            sample.stop(succeeded);
            return decision;
        } catch (RuntimeException e) {
            sample.stop(timer(loop, meters, "failed"));
            throw e;
        }
    }

    private static Timer timer(ControlLoop loop, MeterRegistry meters, String outcome) {
        return Histograms.COARSE.of(
                meters,
                "muster.loop.pass.duration",
                "One pass of a control loop over the cluster's state",
                "loop",
                loop.name(),
                "outcome",
                outcome);
    }
}
