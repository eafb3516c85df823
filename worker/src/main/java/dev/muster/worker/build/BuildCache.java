package dev.muster.worker.build;

import dev.muster.host.FileTrees;
import dev.muster.host.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** What buildah keeps between builds: base images, the layers of steps, and cache mounts. It is removed as a whole. */
record BuildCache(Path directory) {
    static final long MAX_BYTES = 10L << 30;

    Path storage() {
        return directory.resolve("storage");
    }

    Path temporary() {
        return directory.resolve("tmp");
    }

    /** The space on disk, in which a file with several names counts once. */
    long bytes() throws InterruptedException {
        var bytes = new AtomicLong(-1);
        // du also complains about files that a running build removes.
        var exit = new Program("du", "-sxB1", directory.toString())
                .run(line -> bytes.set(Long.parseLong(line.substring(0, line.indexOf('\t')))));
        if (bytes.get() < 0 && Files.exists(directory)) {
            throw exit.failure();
        }
        return Math.max(0, bytes.get());
    }

    /** Empty if there is no cache. */
    Optional<Instant> lastUsed() {
        return Optional.of(temporary().toFile().lastModified())
                .filter(millis -> millis > 0)
                .map(Instant::ofEpochMilli);
    }

    /** Removes buildah's temporary files, apart from the cache mounts among them. */
    void tidy(Instant now) throws IOException {
        try (var files = Files.newDirectoryStream(temporary())) {
            for (var file : files) {
                if (!file.getFileName().toString().startsWith("buildah-cache")) {
                    FileTrees.delete(file);
                }
            }
        }
        Files.setLastModifiedTime(temporary(), FileTime.from(now));
    }

    /** Moves it into an empty directory first, so that no build ever finds a part of it. */
    void remove(Path trash) throws IOException {
        if (Files.exists(directory)) {
            Files.move(directory, trash.resolve("cache"));
        }
        FileTrees.delete(trash);
    }
}
