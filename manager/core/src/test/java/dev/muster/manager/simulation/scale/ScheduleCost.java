package dev.muster.manager.simulation.scale;

import dev.muster.api.FeatureLevel;
import dev.muster.api.Timestamps;
import dev.muster.api.service.JobRuns;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** What one run of a scheduled job costs the leader, beside few and beside many other schedules. */
final class ScheduleCost {
    private static final int FEW = 10;
    private static final int MANY = 1000;
    private static final int NODES = 10;
    private static final int RUNS = 100;
    private static final int ROUNDS = 5;

    private ScheduleCost() {}

    /** The two sizes take turns, and the best round of each counts. */
    static void measure(LongSupplier cpuTime, Consumer<Figure> figures) {
        var few = term(FEW, cpuTime);
        var many = term(MANY, cpuTime);
        double small = Double.MAX_VALUE;
        double large = Double.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            small = Math.min(small, micros(few));
            large = Math.min(large, micros(many));
        }
        var context = "a run, from its time to its result, beside " + MANY + " other schedules; " + many.dearest();
        figures.accept(Figure.cost("scale.schedule", large, "us", context));
        figures.accept(
                Figure.cost("ratio.scale.schedule", large / small, "x", "cost against " + FEW + " other schedules"));
    }

    /** Each of the others has run once, and has its task. */
    private static MeasuredLeader term(int others, LongSupplier cpuTime) {
        var state = LargeCluster.of(NODES, 0);
        var builder = new ClusterStateBuilder(state);
        builder.put(state.cluster().orElseThrow().toBuilder()
                .setFeatureLevel(FeatureLevel.CURRENT)
                .build());
        for (int i = 0; i <= others; i++) {
            builder.put(LargeCluster.service(
                    "job" + i, Specs.scheduled("job" + i, i == 0 ? "* * * * *" : "1 1 * * *", "zone=Europe/Berlin")));
        }
        var term = new MeasuredLeader(new LocalLog(new ClusterStates(builder.build())), cpuTime);
        term.cost(() -> term.comeBack(state));
        micros(term);
        term.forgetParts();
        return term;
    }

    private static double micros(MeasuredLeader term) {
        long nanos = 0;
        for (int i = 0; i < RUNS; i++) {
            var due = JobRuns.next(term.state().service("job0").orElseThrow()).orElseThrow();
            nanos += term.cost(() -> term.setClock(due));
            var run = JobRuns.lastOutcome(term.state().service("job0").orElseThrow())
                    .orElseThrow();
            if (JobRuns.isFailure(run) || !run.getDueAt().equals(Timestamps.of(due))) {
                throw new IllegalStateException("the run of " + due + " is not complete: " + run);
            }
        }
        return nanos / 1e3 / RUNS;
    }
}
