package dev.muster.host;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A private directory in memory, for a program that reads secrets from files. It goes when it is closed, or the daemon dies. */
public final class MemoryDirectory implements Closeable {
    private static final Path MEMORY = Path.of("/dev/shm");

    /** The input ends with the daemon at the latest. The program that uses the directory may then still be writing. */
    private static final String REMOVE = ResourceText.of(MemoryDirectory.class, "remove-directory.sh");

    private final Path path;
    private final RunningProgram remover;

    public MemoryDirectory(String program) throws IOException {
        if (!Files.getFileStore(MEMORY).type().equals("tmpfs")) {
            throw new IOException(program + " needs a tmpfs at " + MEMORY + " on every manager");
        }
        path = Files.createTempDirectory(MEMORY, "muster-" + program + "-");
        try {
            remover = new Program("sh", "-c", REMOVE, path.toString())
                    .outliveDaemon()
                    .start();
        } catch (ProgramFailure e) {
            Files.delete(path);
            throw new IOException(e.getMessage(), e);
        }
    }

    public Path path() {
        return path;
    }

    /** The directory and all that it has. */
    public List<Path> files() throws IOException {
        try (var files = Files.walk(path)) {
            return files.toList();
        }
    }

    /** Ignores interrupts: they must not leave a secret behind. */
    @Override
    public void close() throws IOException {
        remover.input().close();
        var _ = remover.handle()
                .onExit()
                .completeOnTimeout(remover.handle(), 1, TimeUnit.MINUTES)
                .join();
        if (Files.exists(path)) {
            throw new IOException("could not remove " + path + ": " + remover.errors());
        }
    }
}
