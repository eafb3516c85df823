package dev.muster.worker.volume;

import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Makes and fills the directory that containers get. The caller has the lock of the volume. */
final class VolumeContent {
    /** The directory in which the first content is collected, so that a volume is either empty or complete. */
    private static final String FILLING = "_new";

    private VolumeContent() {}

    static void make(Path content) throws IOException {
        Files.createDirectories(content);
        Files.setPosixFilePermissions(content, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    static void fill(Volume volume, boolean inPlace, VolumeFiller filler) {
        var content = volume.mountpoint();
        try {
            if (Files.notExists(content, LinkOption.NOFOLLOW_LINKS)) {
                make(content);
            }
            if (!isEmpty(content)) {
                return;
            }
            if (inPlace || SeparateDisks.has(content.resolveSibling("."))) {
                filler.fill(content);
                return;
            }
            var beside = content.resolveSibling(FILLING);
            FileTrees.delete(beside);
            make(beside);
            if (filler.fill(beside)) {
                // Moving over an empty directory is atomic: the volume is empty or complete, even after a crash.
                AtomicFiles.rename(beside, content);
            } else {
                FileTrees.delete(beside);
            }
        } catch (IOException e) {
            throw VolumeFailure.io("could not populate volume " + volume.name(), e);
        }
    }

    static boolean isEmpty(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }
}
