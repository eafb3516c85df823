package dev.muster.manager.simulation.scale;

import dev.muster.api.TaskState;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** What it costs to know the cluster's health: for the first time, and after a task has failed. */
record HealthCost(ClusterState state, LongSupplier cpuTime) {
    private static final int TIMES = 50;

    void measure(Consumer<Figure> figures) {
        long begin = cpuTime.getAsLong();
        var health = Health.NONE.next(state, UsageView.NOTHING, Simulation.START);
        figures.accept(Figure.cost(
                "scale.health.first", (cpuTime.getAsLong() - begin) / 1e6, "ms", "the health of everything"));
        long nanos = 0;
        for (int i = 0; i < TIMES; i++) {
            var task = state.tasksByService(LargeCluster.name(i)).getFirst().toBuilder();
            task.getStatusBuilder().setState(TaskState.TASK_FAILED);
            var log = new LocalLog(new ClusterStates(state));
            log.propose(new ChangeSetBuilder(Simulation.START, "test")
                    .update(task.build())
                    .build());
            begin = cpuTime.getAsLong();
            var next = health.next(log.states().current(), UsageView.NOTHING, Simulation.START);
            nanos += cpuTime.getAsLong() - begin;
            if (next.problems().size() <= health.problems().size()) {
                throw new IllegalStateException("the failure of " + task.getId() + " is not a problem");
            }
        }
        figures.accept(Figure.cost("scale.health", nanos / 1e3 / TIMES, "us", "the health after a task has failed"));
    }
}
