package dev.muster.cli.command;

import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.text.ShownText;
import dev.muster.cli.flag.Flags;
import java.util.List;

/** The option {@code --accept}, without which the managers refuse a change that puts data at risk. */
public final class Acceptance {
    public static final String FLAG = "accept";

    private Acceptance() {}

    public static Flags addTo(Flags flags) {
        return flags.list(FLAG, "Go ahead although it puts the data in this volume or host directory at risk");
    }

    public static List<String> names(Invocation invocation) {
        return invocation.list(FLAG);
    }

    /** Says which of the names none of the consequences needs. */
    public static void noteUnused(Invocation invocation, List<Consequence> all) {
        var needed = ConsequenceLists.toAccept(all);
        names(invocation).stream()
                .filter(name -> !needed.contains(name))
                .forEach(name -> invocation.warn(
                        "--accept " + ShownText.line(name) + " has no effect: nothing with this name needs it"));
    }

    /** Ends a dry run with a failure if the change itself would be refused. */
    public static void requireAll(List<Consequence> all, List<String> accepted) {
        var refused = ConsequenceLists.refused(all, accepted);
        if (!refused.isEmpty()) {
            throw new CommandFailure(ConsequenceLists.refusal(
                    refused, "This change would be refused", ConsequenceLists.byOptions(refused)));
        }
    }
}
