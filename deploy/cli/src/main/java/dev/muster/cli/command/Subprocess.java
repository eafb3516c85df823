package dev.muster.cli.command;

import dev.muster.cli.console.CallerText;
import dev.muster.host.DurationText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A program that has run to its end. */
public record Subprocess(int status, String out, String err) {

    private static final int MAX_BYTES = 256 << 10;

    /** A process that ssh leaves in the background (ControlPersist) may keep the streams open. */
    private static final Duration LAST_OUTPUT = Duration.ofSeconds(5);

    /**
     * Runs the program, or stops it at the time limit.
     *
     * @param input files for its standard input
     * @param what the step, for the message about the time limit
     */
    public static Subprocess run(List<String> line, List<Path> input, Duration limit, String what) {
        var builder = new ProcessBuilder(line);
        CallerText.restoreLocale(builder.environment());
        return run(builder, input, limit, what);
    }

    public static Subprocess run(ProcessBuilder builder, List<Path> input, Duration limit, String what) {
        Process process = start(builder);
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        Thread.ofPlatform().daemon().start(() -> send(input, process.getOutputStream()));
        Thread outReader = Thread.ofPlatform().daemon().start(() -> receive(process.getInputStream(), out));
        Thread errReader = Thread.ofPlatform().daemon().start(() -> receive(process.getErrorStream(), err));
        try {
            if (!process.waitFor(limit)) {
                throw new CommandFailure(what + " did not finish within " + DurationText.exact(limit));
            }
            outReader.join(LAST_OUTPUT);
            errReader.join(LAST_OUTPUT);
            return new Subprocess(process.exitValue(), text(out), text(err));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(what + " was interrupted");
        } finally {
            process.toHandle().destroy();
        }
    }

    private static Process start(ProcessBuilder builder) {
        List<String> line = builder.command();
        try {
            return builder.start();
        } catch (IOException failure) {
            String hint = line.getFirst().equals("ssh") ? " (package openssh-client)" : "";
            throw new CommandFailure("cannot run " + line.getFirst() + hint + ": " + failure.getMessage());
        }
    }

    private static void send(List<Path> files, OutputStream input) {
        try (input) {
            for (Path file : files) {
                Files.copy(file, input);
            }
        } catch (IOException _) {
            // The program has ended, or finds its input incomplete. In both cases it says why.
        }
    }

    private static void receive(InputStream from, ByteArrayOutputStream to) {
        byte[] piece = new byte[4096];
        try (from) {
            for (int number = from.read(piece); number >= 0; number = from.read(piece)) {
                to.write(piece, 0, Math.min(number, MAX_BYTES - to.size()));
            }
        } catch (IOException _) {
            // The program has ended.
        }
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8).replace("\r", "").strip();
    }
}
