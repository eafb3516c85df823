package dev.muster.manager.storage;

import dev.muster.api.FeatureLevel;
import dev.muster.api.Ids;
import dev.muster.api.StandbyCopy;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Copies that a node sets aside in a directory which the managers name, so that they can be promoted for a day. Pure. */
public final class OldCopies {
    /** The node deletes the directory a day after the time in its name, by its own clock. */
    private static final Duration USABLE = Duration.ofDays(1).minusMinutes(5);

    private OldCopies() {}

    /** The copy, once it is set aside now. Empty if its node is of an earlier version, which chooses the directory itself. */
    public static Optional<StandbyCopy> of(ClusterState state, StandbyCopy copy, Instant now, RandomGenerator random) {
        return state.node(copy.getNodeId())
                .filter(node ->
                        Math.min(node.getDescription().getFeatureLevel(), state.featureLevel()) >= FeatureLevel.V0_2_0)
                .map(_ -> copy.toBuilder()
                        .setAside(now.getEpochSecond() + "-" + Ids.create(random))
                        .setUnwantedSince(Timestamps.of(now))
                        .build());
    }

    public static Instant usableUntil(StandbyCopy copy) {
        return Timestamps.instant(copy.getUnwantedSince()).plus(USABLE);
    }
}
