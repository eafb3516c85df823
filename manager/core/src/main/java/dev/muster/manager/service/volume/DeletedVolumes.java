package dev.muster.manager.service.volume;

import dev.muster.api.StandbyCopy;
import dev.muster.api.Volume;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;
import java.util.stream.Stream;

/** What users should know of a volume that was deleted on its home, while copies of it remain. Pure. */
public final class DeletedVolumes {

    private DeletedVolumes() {}

    /** Empty unless the volume was deleted, no node has a new one, and there is a copy. */
    public static Optional<String> advice(ClusterState state, Volume volume) {
        boolean deleted = VolumeRecords.isSingle(volume)
                && !VolumeRecords.hasHome(volume)
                && volume.getHeldBy().isEmpty()
                && state.nodesWithVolume(volume.getName()).isEmpty();
        return deleted ? advice(NewestCopy.of(state, volume)) : Optional.empty();
    }

    /** For each copy of data that the volume no longer has, except the one that {@link #advice} names. */
    public static Stream<String> earlierData(ClusterState state, Volume volume) {
        var newest = NewestCopy.toBringBack(state, volume);
        var first = newest.standby().orElse(StandbyCopy.getDefaultInstance());
        return CopyList.existing(state, volume).stream()
                .filter(copy -> copy.getReplaced()
                        && (VolumeRecords.hasHome(volume) || !newest.isStandby() || !copy.equals(first)))
                .map(copy -> "earlier data remains. " + promotion(state, volume, copy, !copy.equals(first)));
    }

    private static Optional<String> advice(NewestCopy copies) {
        return copies.isStandby()
                ? Optional.of(promotion(
                        copies.state(), copies.volume(), copies.standby().orElseThrow(), false))
                : copies.backup().map(_ -> restore(copies));
    }

    /** How to get the newest backup, also after later ones of other data. */
    public static String restore(NewestCopy copies) {
        return "To get " + copies.backupText() + ": muster volume restore --at "
                + StorageOperations.time(copies.backup().orElseThrow().getAt()) + " "
                + copies.volume().getName();
    }

    /**
     * How to get a copy of replaced data back.
     *
     * @param byTime whether a promotion would choose another copy by itself
     */
    public static String promotion(ClusterState state, Volume volume, StandbyCopy copy, boolean byTime) {
        return "To get " + CopyList.text(state, copy) + ", which is kept for a day: muster volume promote --force "
                + (byTime ? "--at " + StorageOperations.time(copy.getAt()) + " " : "") + volume.getName();
    }
}
