package dev.muster.worker.runtime;

import java.util.List;
import java.util.Optional;

/**
 * A command to run inside a running container, with the container's own environment, user and working directory unless
 * they are overridden.
 *
 * @param args not empty; no shell is added
 * @param environment added to the container's, "KEY=value"
 * @param user as in a spec; empty: the container's
 * @param groups more groups for that user
 * @param directory empty: the container's
 * @param terminal the terminal that it gets; empty: none
 */
public record ExecCommand(
        List<String> args,
        List<String> environment,
        Optional<String> user,
        List<String> groups,
        Optional<String> directory,
        Optional<Screen> terminal) {

    /** The size of a terminal; zeros: unknown. */
    public record Screen(int rows, int columns) {}

    public ExecCommand {
        if (args.isEmpty()) {
            throw new IllegalArgumentException("nothing to run");
        }
        args = List.copyOf(args);
        groups = List.copyOf(groups);
        environment = List.copyOf(environment);
    }

    public static ExecCommand of(String... args) {
        return new ExecCommand(
                List.of(args), List.of(), Optional.empty(), List.of(), Optional.empty(), Optional.empty());
    }
}
