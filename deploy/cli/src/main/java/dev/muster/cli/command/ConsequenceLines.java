package dev.muster.cli.command;

import dev.muster.api.Consequence;
import dev.muster.api.text.ShownText;
import java.util.List;

/** The consequences of a change, one to a line. A loss begins with "!". */
public final class ConsequenceLines {
    private ConsequenceLines() {}

    public static String line(Consequence consequence) {
        return (consequence.getLoss() ? "! " : "  ") + ShownText.line(consequence.getText());
    }

    /** Writes them to standard error. A script gets only the losses, so that a change without any stays silent. */
    public static void warn(Invocation invocation, List<Consequence> all) {
        all.stream()
                .filter(one -> one.getLoss() || invocation.console().terminal().out())
                .forEach(one -> invocation.warn(line(one)));
    }
}
