package dev.muster.cli.command;

import dev.muster.cli.flag.Flags;
import java.util.List;
import java.util.function.Consumer;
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

    /** Ends with 0 unless the work throws. Not a lambda, which every start would have to link. */
    private record Plain(Consumer<Invocation> work) implements Action {
        @Override
        public int run(Invocation invocation) {
            work.accept(invocation);
            return 0;
        }
    }

    /** The usage gives the number of operands: one in brackets is optional, and one with {@code ...} may be repeated. */
    public static Command of(
            String name, String usage, String summary, Supplier<Flags> flags, Consumer<Invocation> work) {
        return withExitCode(name, usage, summary, flags, new Plain(work));
    }

    /** As {@link #of}, for a command that chooses its exit code. */
    public static Command withExitCode(
            String name, String usage, String summary, Supplier<Flags> flags, Action action) {
        int min = 0;
        int max = 0;
        for (String word : usage.split(" ", -1)) {
            if (!word.isEmpty() && !word.equals("[OPTIONS]")) {
                min += word.startsWith("[") ? 0 : 1;
                max++;
            }
        }
        max = usage.contains("...") ? ANY : max;
        return new Command(name, List.of(), usage, summary, min, max, true, flags, ExitCodes.USUAL, action);
    }

    public Command alias(String... names) {
        return new Command(
                name, List.of(names), usage, summary, minOperands, maxOperands, interspersed, flags, exitCodes, action);
    }

    /** For a usage that does not give the number of operands. */
    public Command arguments(int min, int max) {
        return new Command(name, aliases, usage, summary, min, max, interspersed, flags, exitCodes, action);
    }

    /**
     * Words after the first argument are not parsed as flags: they are the command line of another program. If the
     * command has no flags, that is true for all words, even {@code --help}.
     */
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
