package dev.muster.cli.network;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Prune;
import dev.muster.cli.transport.Route;
import java.util.List;

/** {@code muster network prune}: removes the networks that nothing uses. */
public final class NetworkPrune {

    private NetworkPrune() {}

    static Command command() {
        return Command.of(
                "prune", "[OPTIONS]", "Remove unused networks", () -> Prune.flags(new Flags()), NetworkPrune::run);
    }

    private static void run(Invocation invocation) {
        Prune.confirm(invocation, "network", " all networks that are not used by a service or a running container.");
        prune(invocation, invocation.list("filter"));
    }

    /** Removes the unused networks, and prints their names. */
    public static void prune(Invocation invocation, List<String> filters) {
        Route route = Route.to("/networks/prune").filters(Filters.of(filters));
        Prune.run(invocation, route, "NetworksDeleted", "Deleted Networks:");
    }
}
