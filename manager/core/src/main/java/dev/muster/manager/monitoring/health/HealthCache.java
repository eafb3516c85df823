package dev.muster.manager.monitoring.health;

import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.state.ClusterState;
import java.time.InstantSource;
import java.util.function.Supplier;

/** A manager's latest {@link Health}, which all its readers share. Any thread; blocks for a moment. */
public final class HealthCache {
    private final Supplier<UsageView> usage;
    private final InstantSource clock;
    private Health latest = Health.NONE;

    public HealthCache(Supplier<UsageView> usage, InstantSource clock) {
        this.usage = usage;
        this.clock = clock;
    }

    public synchronized Health of(ClusterState state) {
        var before = latest;
        // If this fails, the next call begins anew instead of failing in the same way.
        latest = Health.NONE;
        latest = before.next(state, usage.get(), clock.instant());
        return latest;
    }
}
