package dev.muster.cli.command;

import dev.muster.api.text.SyntaxFailure;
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

    /** Empty if the flag is not given, or is empty. */
    public static Optional<Instant> instant(Invocation invocation, String flag) {
        return invocation.text(flag).isEmpty() ? Optional.empty() : given(invocation, flag);
    }

    /** Empty if the flag is not given. An empty value is refused. */
    public static Optional<Instant> given(Invocation invocation, String flag) {
        try {
            return invocation.arguments().find(flag).map(text -> Moment.parse(text, invocation.now()));
        } catch (SyntaxFailure e) {
            throw new CommandFailure("invalid value for \"" + flag + "\": " + e.getMessage());
        }
    }
}
