package dev.muster.cli.command;

import dev.muster.cli.flag.Flags;
import java.util.List;
import java.util.function.Supplier;

/**
 * One command. Its flags are built only when it is used, because all commands together have hundreds.
 *
 * @param usage the text after the command's name in its usage line
 * @param minOperands the minimum number of arguments
 * @param maxOperands the maximum number of arguments; {@link #ANY} if there is no limit
 * @param interspersed whether flags may come after arguments
 * @param exitCodes the exit codes and their meanings, for help
 */
public record Command(
        String name,
        List<String> aliases,
        String usage,
        String summary,
        int minOperands,
        int maxOperands,
        boolean interspersed,
        Supplier<Flags> flags,
        ExitCodes exitCodes,
        Action action) {

    public static final int ANY = Integer.MAX_VALUE;

    /** Does the work; returns the exit code. */
    @FunctionalInterface
    public interface Action {
        int run(Invocation invocation);
    }

    public static Command of(String name, String usage, String summary, Supplier<Flags> flags, Action action) {
        return new Command(name, List.of(), usage, summary, 0, 0, true, flags, ExitCodes.USUAL, action);
    }

    public Command alias(String... names) {
        return new Command(
                name, List.of(names), usage, summary, minOperands, maxOperands, interspersed, flags, exitCodes, action);
    }

    public Command arguments(int fewest, int greatest) {
        return new Command(name, aliases, usage, summary, fewest, greatest, interspersed, flags, exitCodes, action);
    }

    /** Words after the first argument are not parsed as flags: they are the command line of another program. */
    public Command flagsFirst() {
        return new Command(name, aliases, usage, summary, minOperands, maxOperands, false, flags, exitCodes, action);
    }

    public Command exits(ExitCodes codes) {
        return new Command(name, aliases, usage, summary, minOperands, maxOperands, interspersed, flags, codes, action);
    }

    public boolean isCalled(String word) {
        return name.equals(word) || aliases.contains(word);
    }
}
