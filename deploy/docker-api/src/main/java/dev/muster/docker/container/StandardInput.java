package dev.muster.docker.container;

import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.ContainerFailure.Kind;
import dev.muster.worker.container.TaskContainer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The standard input of a container's first process, if its service keeps it open. It is a pipe that the container
 * itself holds open, so it never ends. One thread writes; it must be a platform thread, because it blocks while the
 * process does not read. Any thread may close.
 */
final class StandardInput implements AutoCloseable {
    private static final int TYPE = 0170000;
    private static final int PIPE = 0010000;

    private final FileChannel pipe;

    private StandardInput(FileChannel pipe) {
        this.pipe = pipe;
    }

    /** Opens the standard input of a running container. */
    static StandardInput of(TaskContainer container) {
        if (container.spec().getTty()) {
            throw new ContainerFailure(
                    Kind.UNSUPPORTED,
                    "the terminal of a service does not accept input: attach with --no-stdin, or use exec");
        }
        return at(Path.of("/proc/" + container.pid() + "/fd/0"), container);
    }

    static StandardInput at(Path path, TaskContainer container) {
        try {
            if (((int) Files.getAttribute(path, "unix:mode") & TYPE) != PIPE) {
                throw new ContainerFailure(
                        Kind.CONFLICT, "container " + container.id() + " has closed its standard input");
            }
            // Also open for reading: a write-only open would block forever if the container has just ended.
            return new StandardInput(FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE));
        } catch (IOException e) {
            throw new ContainerFailure(
                    Kind.CONFLICT,
                    "the standard input of container " + container.id() + " is closed: " + e.getMessage());
        }
    }

    void write(byte[] bytes, int length) throws IOException {
        var left = ByteBuffer.wrap(bytes, 0, length);
        while (left.hasRemaining()) {
            pipe.write(left);
        }
    }

    @Override
    public void close() {
        try {
            pipe.close();
        } catch (IOException e) {
            System.getLogger(StandardInput.class.getName())
                    .log(System.Logger.Level.DEBUG, "a container''s standard input: {0}", e.getMessage());
        }
    }
}
