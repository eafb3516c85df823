package dev.muster.cli.command;

import dev.muster.api.text.ShownText;
import dev.muster.cli.console.Question;
import dev.muster.cli.flag.Flags;
import java.util.List;

/** Asks a person before a command does harm that is hard to undo. A script is never asked. */
public final class Consent {
    private Consent() {}

    public static Flags addTo(Flags flags) {
        return flags.bool("yes", 'y', "On a terminal: do not ask for confirmation");
    }

    /** Whether there is a person to ask. If not, the command must not even look up what it would say. */
    public static boolean isNeeded(Invocation invocation) {
        var terminal = invocation.console().terminal();
        return terminal.in() && terminal.out() && !invocation.is("yes");
    }

    /** Prints the consequences, a line each, and fails unless the answer is yes. */
    public static void require(Invocation invocation, List<String> consequences, String question) {
        consequences.forEach(line -> invocation.print(ShownText.line(line)));
        if (!Question.ask(invocation.console(), question + " [y/N] ")) {
            throw new CommandFailure("cancelled. To skip the question, use --yes");
        }
    }
}
