package dev.muster.cli.command;

import dev.muster.api.SyntaxFailure;
import dev.muster.stack.grammar.Moment;
import java.time.Instant;
import java.util.Optional;

/** Flags whose value is a time, such as {@code --since}. */
public final class TimeFlag {
    private TimeFlag() {}

    /** The flag's time in seconds since 1970, as Docker's routes expect it; empty if the flag is not given. */
    public static String seconds(Invocation invocation, String flag) {
        return instant(invocation, flag)
                .map(time -> time.getEpochSecond() + String.format(".%09d", time.getNano()))
                .orElse("");
    }

    public static Optional<Instant> instant(Invocation invocation, String flag) {
        try {
            return Optional.of(invocation.text(flag))
                    .filter(text -> !text.isEmpty())
                    .map(text -> Moment.parse(text, invocation.now()));
        } catch (SyntaxFailure e) {
            throw new CommandFailure("invalid value for \"" + flag + "\": " + e.getMessage());
        }
    }
}
