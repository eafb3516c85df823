package dev.muster.manager.service.volume;

import com.google.protobuf.Timestamp;
import dev.muster.api.Cluster;
import dev.muster.api.LetterCase;
import dev.muster.api.StandbyCopy;
import dev.muster.api.StorageOperations;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.host.DurationText;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the copies of a volume. Every command and every piece of advice for a lost home asks here. Pure.
 *
 * @param standby the newer of the standby copy and the old copy; one on a node that is down only if there is no other
 * @param backup the newest one at the present target
 */
public record NewestCopy(
        ClusterState state, Volume volume, Optional<StandbyCopy> standby, Optional<VolumeBackup> backup) {

    public static NewestCopy of(ClusterState state, Volume volume) {
        boolean target = state.cluster().filter(Cluster::hasBackupTarget).isPresent();
        return new NewestCopy(
                state,
                volume,
                Stream.of(volume.getStandby(), volume.getOldCopy())
                        .filter(copy -> state.node(copy.getNodeId()).isPresent())
                        .max(Comparator.comparing((StandbyCopy copy) ->
                                        !NodeEligibility.unreachable(state.node(copy.getNodeId())))
                                .thenComparing(copy -> Timestamps.instant(copy.getAt()))),
                volume.getBackupsList().stream()
                        .filter(_ -> target)
                        .max(Comparator.comparing(one -> Timestamps.instant(one.getAt()))));
    }

    /**
     * For a volume that was deleted and created again: as {@link #standby} it has only the old copy of the deleted data, if
     * there is one. All later copies hold nothing that the home lacks.
     */
    public static NewestCopy beforeDeletion(ClusterState state, Volume volume) {
        return new NewestCopy(
                state,
                volume,
                Optional.of(volume.getOldCopy())
                        .filter(copy -> state.node(copy.getNodeId()).isPresent()
                                && Timestamps.instant(copy.getAt()).isBefore(Timestamps.instant(volume.getHomedAt()))),
                of(state, volume).backup());
    }

    /** The copies between which a restore and a promotion choose. */
    public static NewestCopy toBringBack(ClusterState state, Volume volume) {
        return NodeEligibility.unreachable(state.node(volume.getHome()))
                ? of(state, volume)
                : beforeDeletion(state, volume);
    }

    /** Whether there is a standby copy, and no newer backup. */
    public boolean isStandby() {
        return standby.isPresent()
                && backup.filter(one -> Timestamps.instant(one.getAt())
                                .isAfter(Timestamps.instant(standby.get().getAt())))
                        .isEmpty();
    }

    /** Whether the standby copy is the newest, and its node is not down. */
    public boolean isUsableStandby() {
        return isStandby() && !NodeEligibility.unreachable(state.node(standbyNode()));
    }

    /** The id of the node that has {@link #standby}; empty if there is none. */
    public String standbyNode() {
        return standby.map(StandbyCopy::getNodeId).orElse("");
    }

    /** Such as "the standby copy of 2026-01-02T03:00:00Z on node-3". */
    public String standbyText() {
        return text(standby.orElseThrow());
    }

    /** The text of a copy that is newer than {@link #standby}, but on a node that is down. */
    public Optional<String> unreachableText() {
        return Stream.of(volume.getStandby(), volume.getOldCopy())
                .filter(copy -> state.node(copy.getNodeId()).isPresent()
                        && Timestamps.instant(copy.getAt())
                                .isAfter(
                                        Timestamps.instant(standby.orElseThrow().getAt())))
                .findFirst()
                .map(this::text);
    }

    private String text(StandbyCopy copy) {
        return (copy.getAside().isEmpty() ? "the standby copy of " : "the old copy of ")
                + StorageOperations.time(copy.getAt()) + " on " + NodeName.of(state, copy.getNodeId());
    }

    public String backupText() {
        return "the backup of " + StorageOperations.time(backup.orElseThrow().getAt());
    }

    private String standbyHost() {
        return NodeName.of(state, standbyNode());
    }

    /** The id of the home's host, if it counts as lost but has joined again as a new node that still has the data. */
    public Optional<String> rejoined() {
        return RejoinedHosts.of(state, volume);
    }

    /** For a volume whose host has {@link #rejoined}. */
    public String rejoinedAdvice() {
        return "is on " + volume.getHomeName() + ", which " + RejoinedHosts.advice(volume.getName());
    }

    /** Where the volume is, and how to get it back. Empty unless its home is lost and there is something to advise. */
    public Optional<String> advice() {
        var home = state.node(volume.getHome());
        if (volume.getHome().isEmpty() || !NodeEligibility.unreachable(home)) {
            return Optional.empty();
        }
        var name = volume.getName();
        if (rejoined().isPresent()) {
            return Optional.of("volume " + name + " " + rejoinedAdvice());
        }
        var where = "volume " + name + " is on " + volume.getHomeName() + ", which is "
                + (home.isPresent() ? "down" : "removed") + "; ";
        var condition = home.isPresent() ? " if the host is lost" : "";
        if (isUsableStandby()) {
            return Optional.of(where + standbyHost() + " has a copy from "
                    + age(standby.orElseThrow().getAt()) + ": muster volume promote " + name + condition);
        }
        var away = isStandby()
                ? standbyHost() + ", which is down too, has a copy from "
                        + age(standby.orElseThrow().getAt())
                : "";
        if (backup.isPresent()) {
            return Optional.of(where + (away.isEmpty() ? "" : away + "; ") + "there is a backup from "
                    + age(backup.get().getAt()) + ": muster volume restore " + name + condition);
        }
        if (!away.isEmpty()) {
            return Optional.of(where + away);
        }
        return home.isPresent()
                ? Optional.empty()
                : Optional.of(where + "to start without its data: muster volume forget " + name);
    }

    private String age(Timestamp copy) {
        return state.node(volume.getHome())
                .map(home -> Duration.between(
                        Timestamps.instant(copy),
                        Timestamps.instant(home.getStatus().getSince())))
                .map(age -> LetterCase.lower(DurationText.rough(age)) + " earlier")
                .orElse(StorageOperations.time(copy));
    }
}
