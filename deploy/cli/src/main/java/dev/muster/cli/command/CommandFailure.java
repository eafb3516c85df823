package dev.muster.cli.command;

import java.util.List;

/** The failure of a command. Its message is the last output that the user reads. */
public final class CommandFailure extends RuntimeException {

    /** Exit code for a template that cannot be parsed. */
    public static final int TEMPLATE = 64;

    private final int exitCode;

    public CommandFailure(String message) {
        this(message, 1);
    }

    public CommandFailure(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Fails with all problems, one per line, if there are any. */
    public static void throwIfAny(List<String> problems) {
        if (!problems.isEmpty()) {
            throw new CommandFailure(String.join("\n", problems));
        }
    }

    public int exitCode() {
        return exitCode;
    }
}
