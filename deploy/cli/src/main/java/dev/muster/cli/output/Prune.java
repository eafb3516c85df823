package dev.muster.cli.output;

import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Console;
import dev.muster.cli.console.Question;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.transport.Route;
import dev.muster.host.SizeText;
import java.util.List;

/** The flags, the question and the output of the prune commands. */
public final class Prune {

    private Prune() {}

    public static Flags flags(Flags before) {
        String help = "Only objects that match label=KEY[=VALUE] or until=TIME";
        return before.list("filter", "filter", help, Filters::check).bool("force", 'f', "Do not ask for confirmation");
    }

    /** Fails unless the user confirms, or has given {@code --force}. */
    public static void confirm(Invocation invocation, String group, String removed) {
        String question = "WARNING! This will remove" + removed + "\nAre you sure you want to continue? [y/N] ";
        if (!invocation.is("force") && !Question.ask(invocation.console(), question)) {
            throw invocation.failure(group + " prune has been cancelled");
        }
    }

    /** Posts to a route that prunes, prints the names in the answer's field, and returns the number of bytes freed. */
    public static long run(Invocation invocation, Route route, String field, String heading) {
        var answer = invocation.post(route, "");
        if (!answer.text("Warning").isEmpty()) {
            invocation.warn(answer.text("Warning"));
        }
        print(invocation.console(), heading, answer.texts(field));
        return answer.number("SpaceReclaimed");
    }

    /** Prints the names under a heading such as {@code Deleted Volumes:}. Prints nothing if nothing was removed. */
    public static void print(Console console, String heading, List<String> names) {
        if (!names.isEmpty()) {
            console.print(heading);
            names.forEach(console::print);
            console.print("");
        }
    }

    public static void printSpace(Console console, long bytes) {
        console.print("Total reclaimed space: " + SizeText.onDisk(bytes));
    }
}
