package dev.muster.worker.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.DataVersion;
import dev.muster.api.Timestamps;
import dev.muster.api.VolumeBackup;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A backup in a repository of restic.
 *
 * @param series restic's host name
 * @param node the hostname of the node that made it
 * @param version that of the volume; empty if the snapshot has no such tag
 */
public record Snapshot(String id, Instant at, String series, String node, DataVersion version) {
    static final String DATA_TAG = "data:";
    private static final String GENERATION_TAG = "generation:";

    public Snapshot(String id, Instant at, String series, String node) {
        this(id, at, series, node, DataVersion.getDefaultInstance());
    }

    static Snapshot of(JsonNode listed) {
        var version = DataVersion.newBuilder();
        for (var one : listed.path("tags")) {
            var tag = one.asText();
            if (tag.startsWith(DATA_TAG)) {
                version.setId(tag.substring(DATA_TAG.length()));
            } else if (tag.matches(GENERATION_TAG + "\\d{1,18}")) {
                version.setGeneration(Long.parseLong(tag.substring(GENERATION_TAG.length())));
            }
        }
        return new Snapshot(
                listed.path("id").asText(),
                OffsetDateTime.parse(listed.path("time").asText()).toInstant(),
                listed.path("hostname").asText(),
                listed.path("tags").path(0).asText(""),
                version.build());
    }

    String dataId() {
        return version.getId();
    }

    /** The latest backup of the same data. Generations only grow, while a time may come from a wrong clock. */
    Snapshot latestIn(List<Snapshot> snapshots) {
        var latest = this;
        for (var one : snapshots) {
            if (one.series.equals(series)
                    && one.dataId().equals(dataId())
                    && one.version.getGeneration() > latest.version.getGeneration()) {
                latest = one;
            }
        }
        return latest;
    }

    /**
     * The series whose last backup by time is not their latest.
     *
     * @param snapshots ordered by time
     */
    static Set<String> outOfOrder(List<Snapshot> snapshots) {
        return snapshots.stream().collect(Collectors.groupingBy(Snapshot::series)).values().stream()
                .filter(all -> !all.getLast().latestIn(all).equals(all.getLast()))
                .map(all -> all.getLast().series())
                .collect(Collectors.toSet());
    }

    /** Separated by commas. */
    String tags() {
        return dataId().isEmpty()
                ? node
                : String.join(",", node, DATA_TAG + dataId(), GENERATION_TAG + version.getGeneration());
    }

    /** Without its size. */
    VolumeBackup.Builder toBackup() {
        return VolumeBackup.newBuilder()
                .setSnapshot(id)
                .setAt(Timestamps.of(at))
                .setNode(node);
    }
}
