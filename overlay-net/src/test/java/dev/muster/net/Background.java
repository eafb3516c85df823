package dev.muster.net;

import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A shell script that runs in a namespace until it is closed. It has its own processes and mounts, which end with it. */
record Background(Process process, Path log) implements AutoCloseable {
    static Background start(NetworkNamespace namespace, Path log, String script) {
        return namespace.call(() -> {
            try {
                return new Background(
                        new ProcessBuilder(
                                        "unshare",
                                        "--mount",
                                        "--pid",
                                        "--kill-child",
                                        "--mount-proc",
                                        "sh",
                                        "-ec",
                                        script)
                                .redirectErrorStream(true)
                                .redirectOutput(log.toFile())
                                .start(),
                        log);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
