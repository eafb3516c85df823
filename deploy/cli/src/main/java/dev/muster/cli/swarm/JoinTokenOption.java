package dev.muster.cli.swarm;

import dev.muster.api.text.FileText;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;

/**
 * The join token of {@code swarm join}: on the command line, where every user of the host can read it as long as the command runs, in a
 * file, or on standard input.
 */
final class JoinTokenOption {

    /** A token has about ninety characters. */
    private static final int MAX_BYTES = 4096;

    private static final String STDIN = "-";

    private JoinTokenOption() {}

    static String read(Invocation invocation) {
        String given = invocation.text("token");
        String file = invocation.text("token-file");
        if (!given.isEmpty() && !file.isEmpty()) {
            throw new CommandFailure("--token and --token-file cannot be combined");
        }
        if (given.equals(STDIN) || file.equals(STDIN)) {
            return text(invocation.console().in(), "standard input");
        }
        return file.isEmpty() ? given : text(invocation, file);
    }

    private static String text(Invocation invocation, String name) {
        try (InputStream in =
                Files.newInputStream(invocation.console().directory().resolve(name))) {
            return text(in, name);
        } catch (NoSuchFileException _) {
            throw new CommandFailure("open " + name + ": no such file or directory");
        } catch (IOException | InvalidPathException failure) {
            throw new CommandFailure("could not read " + name + ": " + failure.getMessage());
        }
    }

    private static String text(InputStream in, String name) {
        try {
            String text = FileText.decode(in.readNBytes(MAX_BYTES)).strip();
            if (text.isEmpty()) {
                throw new CommandFailure("there is no join token in " + name);
            }
            return text;
        } catch (IOException failure) {
            throw new CommandFailure("could not read " + name + ": " + failure.getMessage());
        }
    }
}
