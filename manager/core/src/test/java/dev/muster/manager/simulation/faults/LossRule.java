package dev.muster.manager.simulation.faults;

import dev.muster.api.DataVersion;
import dev.muster.manager.simulation.Containers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks in true time how much a failover to a standby copy loses. */
final class LossRule implements Containers.Observer {
    private final SimulatedCluster cluster;
    private final Duration maxLoss;
    private final Map<DataVersion, Long> copiedAt = new HashMap<>();
    private long lastWrite;
    private boolean clocksRight = true;

    LossRule(SimulatedCluster cluster, Duration maxLoss) {
        this.cluster = cluster;
        this.maxLoss = maxLoss;
    }

    @Override
    public void starts(Containers.Running one, List<Containers.Running> others) {}

    @Override
    public void writes(Containers.Running one, boolean writes) {
        lastWrite = cluster.timeline.nanos();
    }

    void copied(DataVersion version) {
        copiedAt.put(version, cluster.timeline.nanos());
    }

    /** Differences between the managers' clocks add to the loss. */
    void clockWasSet() {
        clocksRight = false;
    }

    /** A task that still writes is left to {@link WriterRule}. */
    void promoted(DataVersion copy) {
        var loss = Duration.ofNanos(lastWrite - copiedAt.getOrDefault(copy, 0L));
        if (clocksRight && loss.compareTo(maxLoss) > 0) {
            throw new Violation(Rule.LOSS, loss.toSeconds() + " s of writes are lost, not " + maxLoss.toSeconds());
        }
    }
}
