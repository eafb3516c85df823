package dev.muster.manager.simulation.scale;

import dev.muster.api.FeatureLevel;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.Ids;
import dev.muster.api.NodeUsage;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.orchestrator.autoscale.Autoscaler;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Measures a leader's cost of autoscaling: one service for each hundred tasks, so 1,000 with 100,000. Not thread-safe. */
final class AutoscaleCost {
    /** The first five minutes fill the history, and are not measured. */
    private static final int FILLING = 61;

    private static final int MEASURED = 20;

    private final int services;
    private final ClusterState state;
    private long nanos;

    AutoscaleCost(ClusterState plain) {
        services = plain.tasks().size() / 100;
        var builder = new ClusterStateBuilder(plain);
        builder.put(plain.cluster().orElseThrow().toBuilder()
                .setFeatureLevel(FeatureLevel.CURRENT)
                .build());
        for (int i = 0; i < services; i++) {
            var service = plain.service(LargeCluster.name(i)).orElseThrow().toBuilder();
            service.getSpecBuilder().getAnnotationsBuilder().putLabels("muster.autoscale", "max=40,cpu=0.5");
            builder.put(service.build());
        }
        state = builder.build();
    }

    Figure measure(LongSupplier cpuTime) {
        var store = new UsageStore(() -> nanos);
        var autoscaler = new Autoscaler(store);
        report(store, 50);
        for (int i = 0; i < FILLING; i++) {
            pass(autoscaler, 0);
        }
        long begin = cpuTime.getAsLong();
        for (int i = 0; i < MEASURED; i++) {
            pass(autoscaler, 0);
        }
        double micros = (cpuTime.getAsLong() - begin) / 1e3 / MEASURED / services;
        report(store, 200);
        pass(autoscaler, services);
        return Figure.cost("scale.autoscale", micros, "us", "each of " + services + " autoscaled services, every 5 s");
    }

    private void pass(Autoscaler autoscaler, int expected) {
        nanos += Autoscaler.PERIOD.toNanos();
        int steps = autoscaler.pass(state, Simulation.START.plusNanos(nanos)).size();
        if (steps != expected) {
            throw new IllegalStateException(steps + " steps instead of " + expected);
        }
    }

    private void report(UsageStore store, int percent) {
        for (var node : state.nodes().keySet()) {
            var usage = NodeUsage.newBuilder().setMemoryKib(1);
            state.tasksByNode(node)
                    .keySet()
                    .forEach(task -> usage.addTasks(Ids.number(task))
                            .addTaskCpuPercent(percent)
                            .addTaskMemoryKib(1));
            store.report(
                    node,
                    HeartbeatRequest.newBuilder()
                            .setUsage(usage)
                            .setWholeUsage(true)
                            .build(),
                    Duration.ofHours(1));
        }
    }
}
