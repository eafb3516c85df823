package dev.muster.cli.system;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.container.StandaloneCommands;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.image.ImageCommands;
import dev.muster.cli.network.NetworkPrune;
import dev.muster.cli.output.Prune;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.volume.VolumeCommands;
import java.util.List;

/** {@code muster system prune}: removes unused objects. */
final class PruneCommand {

    private PruneCommand() {}

    static Command command() {
        return Command.of(
                "prune",
                "[OPTIONS]",
                "Remove unused containers, networks and images",
                PruneCommand::flags,
                PruneCommand::run);
    }

    private static Flags flags() {
        return Prune.flags(new Flags().bool("all", 'a', "Also remove images that have a name"))
                .bool("volumes", "Also remove anonymous volumes");
    }

    private static int run(Invocation invocation) {
        boolean all = invocation.is("all");
        boolean volumes = invocation.is("volumes");
        List<String> filters = invocation.list("filter");
        if (volumes && filters.stream().anyMatch(filter -> filter.startsWith("until="))) {
            throw invocation.failure("The \"until\" filter is not supported with \"--volumes\"");
        }
        String removed = ":\n  - all stopped containers of this node\n"
                + "  - all networks that no service and no running container uses\n"
                + (volumes ? "  - all anonymous volumes of this node that no task uses\n" : "")
                + (all
                        ? "  - all images of this node that no task uses\n"
                        : "  - all images of this node without a name\n")
                + "  - the build cache of this node\n";
        Prune.confirm(invocation, "system", removed);
        long bytes = StandaloneCommands.prune(invocation, filters);
        pruneNetworks(invocation, filters);
        bytes += volumes ? VolumeCommands.prune(invocation, false, filters) : 0;
        bytes += ImageCommands.prune(invocation, all, filters);
        bytes += BuilderCommands.prune(invocation);
        Prune.printSpace(invocation.console(), bytes);
        return 0;
    }

    /** Only managers know which networks are unused, and this node may not be a manager. */
    private static void pruneNetworks(Invocation invocation, List<String> filters) {
        try {
            NetworkPrune.prune(invocation, filters);
        } catch (DaemonFailure failure) {
            if (!failure.code().equals("unavailable")) {
                throw failure;
            }
            invocation.console().warn("Networks were not removed: this node is not a manager");
        }
    }
}
