package dev.muster.worker.runtime.containerd;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and runs other programs. A shell's path may lack the administrator's directories. */
public final class Programs {
    /** Searched after the PATH of this process. */
    static final String STANDARD_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static final int OUTPUT_LIMIT_BYTES = 4096;

    private Programs() {}

    /** All directories with programs, separated by colons. */
    public static String path(Map<String, String> environment) {
        String own = environment.getOrDefault("PATH", "");
        return own.isEmpty() ? STANDARD_PATH : own + ":" + STANDARD_PATH;
    }

    /** Finds a program by its name or path. */
    public static Optional<Path> find(String program, String path) {
        return Stream.of(path.split(":", -1))
                .filter(directory -> !directory.isBlank())
                .map(directory -> Path.of(directory).resolve(program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Runs a program and returns its output on both streams, which must be only a few lines.
     *
     * @param input for its standard input
     * @throws IOException if it fails, with its output as the message, or if it times out
     */
    public static String run(Duration atMost, byte[] input, String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var standardInput = process.getOutputStream()) {
            standardInput.write(input);
        }
        try {
            if (!process.waitFor(atMost)) {
                process.destroyForcibly();
                throw new IOException(command[0] + " does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + command[0], e);
        }
        String words = new String(process.getInputStream().readNBytes(OUTPUT_LIMIT_BYTES), StandardCharsets.UTF_8);
        if (process.exitValue() != 0) {
            throw new IOException(command[0] + " failed: " + words.strip());
        }
        return words;
    }
}
