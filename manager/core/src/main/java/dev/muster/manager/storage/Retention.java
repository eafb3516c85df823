package dev.muster.manager.storage;

import dev.muster.api.Consequence;
import dev.muster.api.Timestamps;
import dev.muster.api.UnseenLoss;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How many backups a policy keeps, by period. A shorter retention of which nobody was told deletes nothing until its
 * warning is dismissed, or is old. Pure.
 */
public final class Retention {
    /** Without a limit, a warning that nobody reads would fill the backup target. */
    private static final Duration HOLD = Duration.ofDays(7);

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

    public static boolean isHeld(ClusterState state, String volume, Instant now) {
        return state.cluster().stream()
                .flatMap(cluster -> cluster.getUnseenLossesList().stream())
                .anyMatch(loss -> loss.getConsequence().getType() == Consequence.Type.FEWER_BACKUPS
                        && loss.getConsequence().getObject().equals(volume)
                        && now.isBefore(heldUntil(loss)));
    }
}
