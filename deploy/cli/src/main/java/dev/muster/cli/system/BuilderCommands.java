package dev.muster.cli.system;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Prune;
import dev.muster.cli.transport.Route;
import java.util.List;

/** The commands of {@code muster builder}. */
public final class BuilderCommands {
    private BuilderCommands() {}

    public static List<Command> commands() {
        return List.of(Command.of(
                "prune",
                "[OPTIONS]",
                "Remove the daemon's build cache",
                () -> Prune.flags(new Flags().bool("all", 'a', "Remove the whole cache, which is also the default")),
                invocation -> {
                    Prune.confirm(invocation, "builder", " the build cache of this node.");
                    Prune.printSpace(invocation.console(), prune(invocation));
                }));
    }

    /** Returns the number of bytes that were freed. */
    static long prune(Invocation invocation) {
        var route = Route.to("/build/prune")
                .with("all", invocation.is("all"))
                .filters(Filters.of(invocation.list("filter")));
        return Prune.run(invocation, route, "CachesDeleted", "Deleted build cache objects:");
    }
}
