package dev.muster.worker.storage;

import dev.muster.api.Timestamps;
import dev.muster.api.TransferPass;
import dev.muster.host.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** Makes consistent clones of volumes: what a crash of their containers would leave. Thread-safe. */
public final class Clones {
    private final StorageLayout layout;
    private final VolumeReader reader;
    private final Copier copier;
    private final Freezer freezer;

    Clones(StorageLayout layout, VolumeReader reader, Copier copier, Freezer freezer) {
        this.layout = layout;
        this.reader = reader;
        this.copier = copier;
        this.freezer = freezer;
    }

    /**
     * Clones the volumes at one instant. A directory that holds an earlier clone is updated. The caller deletes the
     * directories, also after a failure.
     *
     * @param directories where each clone goes, by the volume's name
     * @return shortly before that instant: the clones have all that was written before it
     */
    public Instant make(Map<String, Path> directories) throws IOException, InterruptedException {
        return Timestamps.instant(pass(directories).getAt());
    }

    /** Like {@link #make}, and describes the volumes as they were before the freeze. */
    TransferPass pass(Map<String, Path> directories) throws IOException, InterruptedException {
        var names = directories.keySet();
        var pass = new AtomicReference<>(reader.begin(names, true));
        if (hasReflinks(directories)) {
            for (var directory : directories.values()) {
                Disk.delete(directory);
                StorageLayout.create(directory);
            }
            // Cloning a file first writes its changed pages, which should not happen during the freeze.
            pass.set(reader.begin(names, false));
            freezer.freeze(names, () -> reflink(directories));
        } else {
            CopySource source = request -> reader.open(request, false);
            copier.ahead(() -> {
                pass.set(reader.begin(names, false));
                copier.live().pass(source, Objects.requireNonNull(pass.get()), directories, false);
            });
            freezer.freeze(names, () -> copier.pass(source, reader.begin(names, true), directories, true));
        }
        var made = Objects.requireNonNull(pass.get());
        for (var directory : directories.values()) {
            // The sweeper goes by this time.
            Files.setLastModifiedTime(directory, FileTime.from(Timestamps.instant(made.getAt())));
        }
        return made;
    }

    private boolean hasReflinks(Map<String, Path> directories) throws IOException, InterruptedException {
        for (var clone : directories.entrySet()) {
            var options =
                    layout.volume(clone.getKey()).resolve(StorageLayout.OPTIONS).toString();
            var target = StorageLayout.create(clone.getValue()).toString();
            if (new Program("cp", "--reflink=always", options, target).run().code() != 0) {
                return false;
            }
        }
        return true;
    }

    private void reflink(Map<String, Path> directories) throws InterruptedException {
        for (var clone : directories.entrySet()) {
            var volume = layout.volume(clone.getKey());
            // "auto", because btrfs cannot clone a file that has the attribute C.
            new Program(
                            "cp",
                            "-a",
                            "--reflink=auto",
                            volume.resolve(StorageLayout.CONTENT).toString(),
                            volume.resolve(StorageLayout.OPTIONS).toString(),
                            clone.getValue().toString())
                    .run()
                    .check();
        }
    }
}
