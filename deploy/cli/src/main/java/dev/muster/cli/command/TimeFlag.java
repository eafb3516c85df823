package dev.muster.cli.command;

import dev.muster.stack.grammar.Moment;
import dev.muster.stack.grammar.SyntaxFailure;

/** Flags whose value is a time, such as {@code --since}. */
public final class TimeFlag {
    private TimeFlag() {}

    /** The flag's time in seconds since 1970, as Docker's routes expect it; empty if the flag is not given. */
    public static String seconds(Invocation invocation, String flag) {
        var text = invocation.text(flag);
        if (text.isEmpty()) {
            return "";
        }
        try {
            var time = Moment.parse(text, invocation.now());
            return time.getEpochSecond() + String.format(".%09d", time.getNano());
        } catch (SyntaxFailure e) {
            throw new CommandFailure("invalid value for \"" + flag + "\": " + e.getMessage());
        }
    }
}
