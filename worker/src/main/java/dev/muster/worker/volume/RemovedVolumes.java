package dev.muster.worker.volume;

import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import java.io.File;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Moves a volume away before it deletes the files, so that a crash cannot leave half of a volume in use. Thread-safe. */
final class RemovedVolumes {
    private static final Logger LOG = System.getLogger(RemovedVolumes.class.getName());

    private final Path root;

    RemovedVolumes(Path volumes) {
        this.root = volumes.resolve(".removed");
    }

    void delete(Path volume) throws IOException {
        FileTrees.delete(moveAway(volume));
    }

    /** On a full disk the volume stays where it is: its removal is what makes room. */
    private Path moveAway(Path volume) {
        try {
            var place = Files.createTempDirectory(Files.createDirectories(root), "");
            AtomicFiles.rename(volume, place);
            return place;
        } catch (IOException _) {
            return volume;
        }
    }

    /** Deletes what an earlier process has left, in the background. */
    void finish() {
        var left = root.toFile().listFiles();
        for (var volume : left == null ? List.<File>of() : List.of(left)) {
            Thread.ofVirtual().name("volume-removal").start(() -> {
                try {
                    FileTrees.delete(volume.toPath());
                } catch (IOException e) {
                    LOG.log(Level.WARNING, "cannot delete the removed volume in {0}: {1}", volume, e.getMessage());
                }
            });
        }
    }
}
