package dev.muster.worker.migration;

import dev.muster.host.AtomicFiles;
import dev.muster.worker.storage.Disk;
import dev.muster.worker.storage.LocalCopies;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The directory of a local volume, Docker's or Muster's, from which the content moves to the other. At no moment do both
 * have it as {@code _data}. Between file systems it takes three renames: the complete copy becomes {@code _ready}, the
 * original becomes {@code _moved}, and {@code _ready} becomes {@code _data}. The second one decides who has the volume.
 */
record VolumeDirectory(Path path) {
    Path content() {
        return path.resolve("_data");
    }

    /** Has an incomplete copy, as its own {@code _data}. */
    Path copy() {
        return path.resolve("_copy");
    }

    private Path ready() {
        return path.resolve("_ready");
    }

    private Path moved() {
        return path.resolve("_moved");
    }

    boolean hasContent() {
        return Files.exists(content(), LinkOption.NOFOLLOW_LINKS);
    }

    boolean hasFiles() throws IOException {
        try (var entries = Files.list(content())) {
            return entries.findAny().isPresent();
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** Whether a rename to the directory would fail. The kernel compares the mounts before it looks for the file. */
    boolean needsCopyTo(Path other) throws IOException {
        try {
            AtomicFiles.rename(path.resolve("_missing"), other.resolve("_missing"));
            return false;
        } catch (AtomicMoveNotSupportedException _) {
            return true;
        } catch (NoSuchFileException _) {
            // Subvolumes of btrfs share a mount.
            return !Files.getAttribute(path, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
        }
    }

    /** Finishes a move to here that was interrupted after its decision, or else takes it back. */
    void recover(boolean sourceHasContent) throws IOException, InterruptedException {
        if (Files.exists(ready())) {
            if (sourceHasContent) {
                startCopyWith(ready());
            } else {
                AtomicFiles.move(ready(), content());
            }
        }
    }

    /** Takes back a decided move whose copy is lost. */
    void restore() throws IOException {
        if (!hasContent() && Files.exists(moved())) {
            AtomicFiles.move(moved(), content());
        }
    }

    private void startCopyWith(Path earlier) throws IOException, InterruptedException {
        Disk.delete(copy());
        AtomicFiles.move(earlier, new VolumeDirectory(AtomicFiles.createDirectories(copy())).content());
        AtomicFiles.sync(path);
    }

    /** Brings the target's copy up to date. What the target has left over from the opposite move saves time and space. */
    void copyTo(VolumeDirectory target, LocalCopies copies, boolean last) throws IOException, InterruptedException {
        if (Files.exists(target.moved())) {
            target.startCopyWith(target.moved());
        }
        copies.copy(path, target.copy(), last);
    }

    /** The target must have no files. */
    void moveTo(VolumeDirectory target, LocalCopies copies) throws IOException, InterruptedException {
        AtomicFiles.sync(target.path);
        AtomicFiles.sync(target.path.resolve(".."));
        try {
            AtomicFiles.move(content(), target.content());
            AtomicFiles.sync(path);
        } catch (AtomicMoveNotSupportedException _) {
            copyTo(target, copies, true);
            Disk.delete(moved());
            AtomicFiles.move(new VolumeDirectory(target.copy()).content(), target.ready());
            Disk.delete(target.copy());
            AtomicFiles.move(content(), moved());
            AtomicFiles.move(target.ready(), target.content());
        }
    }
}
