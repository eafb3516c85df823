package dev.muster.manager.service.volume;

import dev.muster.api.DataVersion;
import dev.muster.api.ReportedVolume;
import dev.muster.api.Volume;
import dev.muster.api.VolumeOrBuilder;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.Collection;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Names the generations of a volume's data. Pure. */
public final class DataGenerations {
    private DataGenerations() {}

    /** The generation for an order, above all that are known. The record remembers it. */
    public static long issue(ClusterState state, Volume.Builder volume, Instant now) {
        long known = known(state, volume).reduce(volume.getIssued(), Math::max);
        long next = Math.max(known + 1, now.toEpochMilli());
        DivergedCopies.noteSkipped(state, volume, next);
        volume.setIssued(next + DataCheck.GENERATIONS_PER_ORDER);
        return next;
    }

    /** Those of the volume's data that the record or a node has. */
    static LongStream known(ClusterState state, VolumeOrBuilder volume) {
        var reported = reports(state, volume).stream()
                .flatMap(one -> Stream.concat(Stream.of(one.getVersion()), one.getStandbyMap().values().stream()));
        return Stream.concat(Stream.of(volume.getVersion()), reported)
                .filter(version -> version.getId().equals(volume.getVersion().getId()))
                .mapToLong(DataVersion::getGeneration);
    }

    /** Thousands of nodes may have their own volumes of a name, and those have no standby copies. */
    static Collection<ReportedVolume> reports(ClusterState state, VolumeOrBuilder volume) {
        var index = state.volumeIndex();
        return (VolumeRecords.isSingle(volume)
                        ? index.reportedAs(volume.getName())
                        : index.reportedAs(volume.getName(), volume.getVersion().getId()))
                .values();
    }

    /** About when a generation was named. */
    public static Instant time(long generation) {
        return Instant.ofEpochMilli(generation);
    }

    /** From now on the home must have this version too, if it is one of the volume's data. */
    public static void confirm(Volume.Builder volume, DataVersion version) {
        if (volume.hasVersion() && DataCheck.of(volume.getVersion(), version) == DataCheck.OK) {
            if (isFromLaterState(volume, version)) {
                volume.clearSkipped();
            }
            volume.setVersion(version);
        }
    }

    /** Whether other managers have named this generation of the volume's data, in a state that was lost. */
    public static boolean isFromLaterState(VolumeOrBuilder volume, DataVersion version) {
        return volume.hasVersion()
                && volume.getVersion().getId().equals(version.getId())
                && version.getGeneration() > volume.getIssued();
    }
}
