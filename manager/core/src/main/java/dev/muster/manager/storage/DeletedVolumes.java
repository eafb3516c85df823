package dev.muster.manager.storage;

import dev.muster.api.ServiceRevision;
import dev.muster.api.StorageOperations;
import dev.muster.api.Volume;
import dev.muster.manager.service.volume.NewestCopy;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What users should know of a volume that was deleted on its home, while copies of it remain. Pure. */
final class DeletedVolumes {
    /** A volume may be named after its slot. */
    private static final int MAX_SLOTS = 100;

    private DeletedVolumes() {}

    /** Empty unless the volume was deleted, no node has a new one, and there is a copy. */
    static Optional<String> advice(ClusterState state, Volume volume) {
        return Optional.of(volume)
                .filter(_ -> volume.getId().equals(volume.getName())
                        && volume.getHome().isEmpty()
                        && volume.getHeldBy().isEmpty()
                        && state.nodesWithVolume(volume.getName()).isEmpty())
                .flatMap(_ -> advice(NewestCopy.of(state, volume)));
    }

    /** For a volume that was created again, while the copy of the deleted data remains. */
    static Optional<String> earlierData(ClusterState state, Volume volume) {
        var before = NewestCopy.beforeDeletion(state, volume);
        return before.standby().map(_ -> "earlier data remains. " + promotion(before));
    }

    /** For a service that is about to be deployed. */
    static Stream<String> warnings(ClusterState state, ServiceRevision revision, long replicas) {
        return LongStream.rangeClosed(1, Math.min(replicas, MAX_SLOTS))
                .filter(_ -> !state.volumes().isEmpty())
                .boxed()
                .flatMap(slot -> VolumeRecords.names(revision, slot))
                .distinct()
                .flatMap(name -> Stream.ofNullable(state.volumes().get(name)))
                .flatMap(volume -> advice(state, volume).stream()
                        .map(advice -> "volume " + volume.getName()
                                + " was deleted, so its tasks start with an empty one. " + advice));
    }

    private static Optional<String> advice(NewestCopy copies) {
        var name = copies.volume().getName();
        return copies.isStandby()
                ? Optional.of(promotion(copies))
                : copies.backup()
                        .map(backup -> "To get " + copies.backupText() + ": muster volume restore --at "
                                + StorageOperations.time(backup.getAt()) + " " + name);
    }

    private static String promotion(NewestCopy copies) {
        return "To get " + copies.standbyText() + ": muster volume promote --force "
                + copies.volume().getName();
    }
}
