package dev.muster.node.host;

import dev.muster.host.SizeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds a warning to {@code info} if a disk is full: many errors that follow from it do not name the cause. */
public final class DiskWarnings {
    /** With less free space, a leader accepts no changes, and an image hardly fits. */
    private static final long MIN_BYTES = 96L * 1024 * 1024;

    private DiskWarnings() {}

    /** Checks the daemon's directory and the manager's directory, which may be on a separate disk. */
    public static List<String> of(Path dataDir) {
        Path manager = dataDir.resolve("manager");
        return (isApart(dataDir, manager) ? Stream.of(dataDir, manager) : Stream.of(dataDir))
                .map(directory -> of(directory, directory.toFile().getUsableSpace()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean isApart(Path dataDir, Path manager) {
        try {
            return Files.isDirectory(manager) && !Files.getFileStore(manager).equals(Files.getFileStore(dataDir));
        } catch (IOException e) {
            return false;
        }
    }

    static Optional<String> of(Path directory, long freeBytes) {
        return freeBytes >= MIN_BYTES
                ? Optional.empty()
                : Optional.of("the disk is full: " + directory + " has " + SizeText.of(freeBytes)
                        + " left. Containers keep running, but new images, logs and changes to the cluster"
                        + " need space. Delete files that you do not need there, and the node continues"
                        + " automatically.");
    }
}
