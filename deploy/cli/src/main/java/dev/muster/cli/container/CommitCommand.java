package dev.muster.cli.container;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.transport.Route;

/** {@code commit}: makes an image of a container. */
final class CommitCommand {
    private CommitCommand() {}

    static Command command() {
        return Command.of(
                "commit",
                "[OPTIONS] CONTAINER [NAME[:TAG]]",
                "Create an image from a local container",
                () -> new Flags()
                        .text("author", 'a', "Author of the image")
                        .list("change", 'c', "Dockerfile instruction to apply, such as CMD")
                        .text("message", 'm', "Comment in the image's history")
                        .boolTrue("pause", 'p', "Pause the container during the commit"),
                CommitCommand::run);
    }

    private static void run(Invocation invocation) {
        var words = invocation.operands();
        var route = Route.to("/commit")
                .with("container", words.getFirst())
                .with("repo", words.size() == 2 ? words.getLast() : "")
                .with("author", invocation.text("author"))
                .with("comment", invocation.text("message"))
                .with("changes", String.join("\n", invocation.list("change")))
                .with("pause", String.valueOf(invocation.is("pause")));
        invocation.print(invocation.post(route, "").text("Id"));
    }
}
