package dev.muster.worker.volume;

import dev.muster.api.VolumeReport.Tombstone;
import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves a volume away before it deletes the files, so that a crash cannot leave half of a volume in use. What is left of its
 * directory is its tombstone, until the managers have heard of it. Thread-safe.
 */
final class RemovedVolumes {
    private static final Logger LOG = System.getLogger(RemovedVolumes.class.getName());

    /** For a node that reaches no managers. The tasks of a volume without its tombstone wait, so no data is at risk. */
    private static final int MAX_TOMBSTONES = 5000;

    /** Has each removed volume as {@code PLACE/NAME}. */
    private final Path root;

    RemovedVolumes(Path volumes) {
        this.root = volumes.resolve(".removed");
    }

    void delete(Path volume, boolean tombstone) throws IOException {
        var moved = moveAway(volume);
        if (moved.isEmpty()) {
            // On a full disk, only the removal makes room.
            deleteContent(volume);
            moved = moveAway(volume);
        }
        if (moved.isPresent() && tombstone) {
            deleteContent(moved.get().resolve(volume.getFileName()));
            var places = entries(root);
            if (places.size() > MAX_TOMBSTONES) {
                drop(Collections.min(
                        places, Comparator.comparingLong(place -> place.toFile().lastModified())));
            }
        } else {
            FileTrees.delete(moved.orElse(volume));
        }
    }

    private Optional<Path> moveAway(Path volume) {
        try {
            var place = Files.createTempDirectory(Files.createDirectories(root), "");
            AtomicFiles.rename(volume, place.resolve(volume.getFileName()));
            return Optional.of(place);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static void deleteContent(Path volume) throws IOException {
        for (var entry : entries(volume)) {
            if (!Files.isRegularFile(entry)) {
                FileTrees.delete(entry);
            }
        }
    }

    /** By their places. */
    Map<Path, Tombstone> tombstones() {
        var tombstones = new HashMap<Path, Tombstone>();
        entries(root).forEach(place -> tombstone(place).ifPresent(one -> tombstones.put(place, one)));
        return tombstones;
    }

    private static Optional<Tombstone> tombstone(Path place) {
        try {
            for (var name : VolumeInventory.directories(place)) {
                var volume = place.resolve(name);
                if (VolumeFile.read(volume).filter(one -> !one.anonymous()).isPresent()) {
                    return VolumeVersions.read(volume)
                            .map(version -> Tombstone.newBuilder()
                                    .setName(name)
                                    .setVersion(version)
                                    .build());
                }
            }
        } catch (IOException | VolumeFailure e) {
            LOG.log(Level.DEBUG, "{0} is no tombstone: {1}", place, e.getMessage());
        }
        return Optional.empty();
    }

    /** Deletes a tombstone, unless its files are still being deleted. */
    void drop(Path place) {
        try {
            if (entries(place).stream()
                    .flatMap(volume -> entries(volume).stream())
                    .allMatch(Files::isRegularFile)) {
                FileTrees.delete(place);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the tombstone in {0} stays: {1}", place, e.getMessage());
        }
    }

    /** Deletes the files that an earlier process has left, in the background. */
    void finish() {
        var left = entries(root);
        Thread.ofVirtual().name("volume-removal").start(() -> left.forEach(RemovedVolumes::finish));
    }

    private static void finish(Path place) {
        try {
            var tombstone = tombstone(place);
            if (tombstone.isPresent()) {
                deleteContent(place.resolve(tombstone.get().getName()));
            } else {
                FileTrees.delete(place);
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot delete the removed volume in {0}: {1}", place, e.getMessage());
        }
    }

    private static List<Path> entries(Path directory) {
        return Stream.ofNullable(directory.toFile().list())
                .flatMap(Stream::of)
                .map(directory::resolve)
                .toList();
    }
}
