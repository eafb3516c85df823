package dev.muster.worker.volume;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the volumes whose content exists only on this host, so that the cluster can place their services here again.
 * Excludes volumes that are removed with their task and volumes whose options mount something from elsewhere.
 * Thread-safe. It is called every few seconds, so each volume's description is read only once.
 */
final class KeptVolumes {
    /** The limit for all names together: half of the managers' limit for a node's description. */
    private static final int MAX_BYTES = 32 * 1024;

    private final Path root;
    private Map<String, Known> known = Map.of();
    private List<String> names = List.of();

    private record Known(FileTime madeAt, boolean stays) {}

    KeptVolumes(Path root) {
        this.root = root;
    }

    /** The sorted names. Returns the previous result if the directory cannot be read right now. */
    synchronized List<String> names() {
        var read = new TreeMap<String, Known>();
        try (var directories = Files.newDirectoryStream(root)) {
            for (var directory : directories) {
                read(directory)
                        .ifPresent(volume -> read.put(directory.getFileName().toString(), volume));
            }
        } catch (IOException | DirectoryIteratorException _) {
            return names;
        }
        known = read;
        var kept = new ArrayList<String>();
        int bytes = 0;
        for (var volume : read.entrySet()) {
            bytes += volume.getKey().length();
            if (bytes > MAX_BYTES) {
                break;
            }
            if (volume.getValue().stays() && hasContent(root.resolve(volume.getKey()))) {
                kept.add(volume.getKey());
            }
        }
        names = List.copyOf(kept);
        return names;
    }

    private Optional<Known> read(Path directory) {
        var name = directory.getFileName().toString();
        try {
            var madeAt = Files.getLastModifiedTime(VolumeFile.of(directory));
            var before = known.get(name);
            return before != null && before.madeAt().equals(madeAt)
                    ? Optional.of(before)
                    : VolumeFile.read(directory)
                            .map(volume -> new Known(madeAt, !volume.anonymous() && volume.onThisDisk()));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | VolumeFailure _) {
            // The error is reported when the volume is used.
            return Optional.empty();
        }
    }

    private static boolean hasContent(Path directory) {
        try (var files = Files.newDirectoryStream(directory.resolve(LocalVolumes.CONTENT))) {
            return files.iterator().hasNext();
        } catch (IOException | DirectoryIteratorException | UncheckedIOException _) {
            return false;
        }
    }
}
