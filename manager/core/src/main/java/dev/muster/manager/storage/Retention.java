package dev.muster.manager.storage;

import dev.muster.api.Consequence;
import dev.muster.api.Failover;
import dev.muster.api.Timestamps;
import dev.muster.api.UnseenLoss;
import dev.muster.api.Volume;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How many backups a policy keeps, by period. A shorter retention of which nobody was told deletes nothing until its
 * warning is dismissed, or is old. Nothing is deleted for a week after a failover or a forced promotion either: a backup may be the only copy
 * of the lost writes. Pure.
 */
public final class Retention {
    /** Without a limit, a warning that nobody reads would fill the backup target. */
    private static final Duration HOLD = Duration.ofDays(7);

    private static final Duration AFTER_SWITCH = Duration.ofDays(1);

    private Retention() {}

    public static boolean keepsFewer(Map<String, Integer> now, Map<String, Integer> before) {
        return before.entrySet().stream().anyMatch(period -> now.getOrDefault(period.getKey(), 0) < period.getValue());
    }

    /** As a label has it. */
    public static String text(Map<String, Integer> keep) {
        return new TreeMap<>(keep).entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }

    public static Instant heldUntil(UnseenLoss fewerBackups) {
        return Timestamps.instant(fewerBackups.getAt()).plus(HOLD);
    }

    public static Instant heldUntil(Failover failover) {
        return Timestamps.instant(failover.getAt()).plus(HOLD);
    }

    /** The volumes, but without a policy those that keep all their backups for now. */
    public static List<Volume> forPruning(ClusterState state, List<Volume> volumes, Instant now) {
        var held = held(state, now);
        return volumes.stream()
                .map(volume -> held.contains(volume.getName()) || hasJustSwitched(volume, now)
                        ? volume.toBuilder().clearPolicy().build()
                        : volume)
                .toList();
    }

    /** The backups from before a restore or a promotion may have writes that later ones lack. */
    private static boolean hasJustSwitched(Volume volume, Instant now) {
        return Timestamps.instant(volume.getForcedAt()).plus(HOLD).isAfter(now)
                || (volume.getGeneration() > 1
                        && Timestamps.instant(volume.getHomedAt())
                                .plus(AFTER_SWITCH)
                                .isAfter(now));
    }

    private static Set<String> held(ClusterState state, Instant now) {
        var shortened = state.cluster().stream()
                .flatMap(cluster -> cluster.getUnseenLossesList().stream())
                .filter(loss -> loss.getConsequence().getType() == Consequence.Type.FEWER_BACKUPS
                        && now.isBefore(heldUntil(loss)))
                .map(loss -> loss.getConsequence().getObject());
        var failedOver = state.services().values().stream()
                .flatMap(service -> service.getFailoversList().stream())
                .filter(failover -> now.isBefore(heldUntil(failover)))
                .flatMap(failover -> failover.getVolumesList().stream());
        return Stream.concat(shortened, failedOver).collect(Collectors.toSet());
    }
}
