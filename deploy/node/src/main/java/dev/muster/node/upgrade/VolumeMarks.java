package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Adds two marks that records of volumes from before 0.3.0 may lack: that the home has had the volume, and that the old copy is
 * one of replaced data. It cannot add the id of the data, which only the home's disk has.
 */
final class VolumeMarks implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_3_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        return state.volumes().values().stream()
                .flatMap(volume -> Stream.of(marked(state, volume)).filter(next -> !next.equals(volume)))
                .map(next -> new ChangeSetBuilder(now, "upgrade").update(next).build());
    }

    private static Volume marked(ClusterState state, Volume volume) {
        var next = volume.toBuilder();
        if (!volume.hasVersion() && isNamedByHome(state, volume)) {
            next.setReportedGeneration(volume.getGeneration());
        }
        if (volume.hasOldCopy() && !volume.getOldCopy().hasVersion() && isOldCopyOfEarlierData(volume)) {
            next.getOldCopyBuilder().setReplaced(true);
        }
        return next.build();
    }

    private static boolean isNamedByHome(ClusterState state, Volume volume) {
        return state.node(volume.getHome())
                .filter(home -> !home.hasVolumeList())
                .filter(home -> home.getDescription().getVolumesList().contains(volume.getName()))
                .isPresent();
    }

    /** What a move has left has the time at which the volume got its home. */
    private static boolean isOldCopyOfEarlierData(Volume volume) {
        return !VolumeRecords.hasHome(volume)
                || Timestamps.instant(volume.getOldCopy().getAt()).isBefore(Timestamps.instant(volume.getHomedAt()));
    }
}
