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
public record TimedLoop(ControlLoop loop, MeterRegistry meters) implements ControlLoop {
    @Override
    public String name() {
        return loop.name();
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        var sample = Timer.start(meters);
        var outcome = "failed";
        try {
            var decision = loop.decide(state, now, random, touched);
            outcome = "ok";
            return decision;
        } finally {
            sample.stop(Histograms.COARSE.of(
                    meters,
                    "muster.loop.pass.duration",
                    "One pass of a control loop over the cluster's state",
                    "loop",
                    name(),
                    "outcome",
                    outcome));
        }
    }
}
