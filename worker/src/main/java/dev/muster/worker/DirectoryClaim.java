package dev.muster.worker;

import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A lock that keeps two workers from using the same directory. The kernel releases it when the process ends for any
 * reason.
 */
final class DirectoryClaim implements AutoCloseable {
    private final FileChannel channel;

    private DirectoryClaim(FileChannel channel) {
        this.channel = channel;
    }

    static DirectoryClaim of(Path directory) {
        var file = directory.resolve("worker.lock");
        try {
            var channel = FileChannel.open(
                    file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), AtomicFiles.mode("rw-------"));
            if (lock(channel) == null) {
                channel.close();
                throw new WorkerFailure("another worker uses " + directory + ": it holds " + file
                        + ". Stop it first, or choose another data directory");
            }
            return new DirectoryClaim(channel);
        } catch (IOException e) {
            throw new UncheckedIOException("could not lock " + file, e);
        }
    }

    private static @Nullable FileLock lock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            // This process already holds the lock.
            return null;
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("could not release the lock on a directory", e);
        }
    }
}
