package dev.muster.worker.runtime.containerd;

import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Named pipes to the standard input of stand-alone containers that have a terminal, or whose input ends with a client's
 * input. This process holds each one open until then. Thread safe.
 */
final class InputPipes {
    private final Path directory;
    private final Map<String, RandomAccessFile> held = new ConcurrentHashMap<>();

    InputPipes(Path directory) {
        this.directory = directory;
    }

    static Path directory(ContainerdConfig config) {
        return config.runDir().resolve("input");
    }

    /** Creates the container's pipe, if it needs one. */
    Optional<Path> prepare(ContainerPlan plan) {
        if (!plan.spec().getOpenStdin()
                || plan.standalone()
                        .filter(own -> own.getStdinOnce() || plan.spec().getTty())
                        .isEmpty()) {
            return Optional.empty();
        }
        remove(plan.id());
        Path pipe = directory.resolve(plan.id());
        try {
            Files.createDirectories(directory);
            NamedPipe.make(pipe);
            // Open for reading and writing, which never blocks.
            held.put(plan.id(), new RandomAccessFile(pipe.toFile(), "rw"));
            return Optional.of(pipe);
        } catch (IOException e) {
            throw failure(plan.id(), e);
        }
    }

    Optional<Path> find(String containerId) {
        return Optional.of(directory.resolve(containerId)).filter(Files::exists);
    }

    /** The input ends when the clients that write to it have closed it. */
    void closeWriteSide(String containerId) {
        var pipe = held.remove(containerId);
        try {
            if (pipe != null) {
                pipe.close();
            }
        } catch (IOException e) {
            throw failure(containerId, e);
        }
    }

    void remove(String containerId) {
        closeWriteSide(containerId);
        try {
            Files.deleteIfExists(directory.resolve(containerId));
        } catch (IOException e) {
            throw failure(containerId, e);
        }
    }

    private static RuntimeFailure failure(String containerId, IOException e) {
        return RuntimeFailure.internal("standard input of container " + containerId, e);
    }
}
