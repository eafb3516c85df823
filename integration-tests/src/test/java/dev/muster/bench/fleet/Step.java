package dev.muster.bench.fleet;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What managers and simulated nodes have used since a step of the benchmark began. */
final class Step {
    private final Fleet fleet;
    private final long beginNanos;
    private final Fleet.Traffic traffic;
    private final Duration own = ownTime();
    private final Map<RealManager, Duration> used;
    private final Map<RealManager, Duration> compiled;

    Step(Fleet fleet, List<RealManager> managers) {
        this.fleet = fleet;
        this.beginNanos = fleet.nanoTime().getAsLong();
        this.traffic = fleet.traffic();
        this.used = ofLiving(managers, RealManager::processorTime);
        this.compiled = ofLiving(managers, RealManager::compilerTime);
    }

    private static Map<RealManager, Duration> ofLiving(
            List<RealManager> managers, Function<RealManager, Duration> time) {
        return managers.stream()
                .filter(manager -> manager.process().isAlive())
                .collect(Collectors.toMap(manager -> manager, time));
    }

    private static Duration ownTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    double seconds() {
        return (fleet.nanoTime().getAsLong() - beginNanos) / 1e9;
    }

    double processorSeconds(RealManager manager) {
        return manager.processorTime().minus(used.get(manager)).toMillis() / 1e3;
    }

    double compilerSeconds(RealManager manager) {
        return manager.compilerTime().minus(compiled.get(manager)).toMillis() / 1e3;
    }

    /** What the simulated nodes have done. */
    String ofNodes() {
        var now = fleet.traffic();
        return "the simulated nodes took %d s, got %d sets with %d rows of tables, and sent %d reports; failed calls: %s"
                .formatted(
                        ownTime().minus(own).toSeconds(),
                        now.sets() - traffic.sets(),
                        now.rows() - traffic.rows(),
                        now.reports() - traffic.reports(),
                        fleet.takeFailures());
    }
}
