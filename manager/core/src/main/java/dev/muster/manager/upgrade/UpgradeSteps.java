package dev.muster.manager.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.UpgradeGate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides the changes of an upgrade. All progress is in the state, so a new leader continues it. Pure. */
final class UpgradeSteps {
    private UpgradeSteps() {}

    /**
     * Raises the level, if the cluster is ready for the next one. A cluster from before the last release gets that
     * release's level as soon as a majority can go on with it: the other managers then stop until they are upgraded.
     *
     * @param managerLevels of all members of the Raft group; asked only if it matters
     */
    static Optional<ChangeSet> raise(ClusterState state, Supplier<List<Integer>> managerLevels, Instant now) {
        if (UpgradeGate.isTooOld(state)) {
            var levels = managerLevels.get();
            long able =
                    levels.stream().filter(one -> one >= FeatureLevel.PREVIOUS).count();
            return able > levels.size() / 2 ? Optional.of(raised(state, FeatureLevel.PREVIOUS, now)) : Optional.empty();
        }
        boolean ready = !UpgradeGate.isCurrent(state)
                && UpgradeGate.nodesBehind(state).isEmpty()
                && managerLevels.get().stream().allMatch(one -> one >= FeatureLevel.CURRENT);
        return ready ? Optional.of(raised(state, FeatureLevel.CURRENT, now)) : Optional.empty();
    }

    /** A manager that joins meanwhile changes the cluster object, so this is rejected, and all are asked again. */
    private static ChangeSet raised(ClusterState state, int level, Instant now) {
        return update(state.cluster().orElseThrow().toBuilder().setFeatureLevel(level), now);
    }

    /** The conversions that the cluster's level allows and that it may still need, level by level. */
    static List<Conversion> due(ClusterState state, List<Conversion> all) {
        int converted = state.cluster().orElseThrow().getConvertedLevel();
        return all.stream()
                .filter(one -> one.level() > converted && one.level() <= state.featureLevel())
                .sorted(Comparator.comparingInt(Conversion::level))
                .toList();
    }

    static List<ChangeSet> convert(ClusterState state, Conversion conversion, Instant now) {
        return conversion
                .changes(state, now)
                .map(one -> one.toBuilder().setOrigin(UpgradeGate.UPGRADE).build())
                .toList();
    }

    /** Ends the upgrade, after the conversions. */
    static ChangeSet finish(ClusterState state, Instant now) {
        return update(UpgradeGate.markConverted(state.cluster().orElseThrow().toBuilder()), now);
    }

    private static ChangeSet update(Cluster.Builder cluster, Instant now) {
        return new ChangeSetBuilder(now, UpgradeGate.UPGRADE)
                .update(cluster.build())
                .build();
    }
}
