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
        return Prune.flags(new Flags().bool("all", 'a', "Also remove tagged images"))
                .bool("volumes", "Also remove anonymous volumes");
    }

    private static void run(Invocation invocation) {
        boolean all = invocation.is("all");
        boolean volumes = invocation.is("volumes");
        List<String> filters = invocation.list("filter");
        if (volumes && filters.stream().anyMatch(filter -> filter.startsWith("until="))) {
            throw invocation.failure("The \"until\" filter is not supported with \"--volumes\"");
        }
        String removed =
                ":\n  - all stopped containers on this node\n  - all networks that are not used by a service or a"
                        + " running container\n"
                        + (volumes ? "  - all anonymous volumes on this node that no service or container needs\n" : "")
                        + (all
                                ? "  - all images on this node that no task uses\n"
                                : "  - all images on this node without a tag\n")
                        + "  - the build cache of this node\n";
        Prune.confirm(invocation, "system", removed);
        long bytes = StandaloneCommands.prune(invocation, filters);
        pruneNetworks(invocation, filters);
        bytes += volumes ? VolumeCommands.prune(invocation, false, filters) : 0;
        bytes += ImageCommands.prune(invocation, all, filters);
        bytes += BuilderCommands.prune(invocation);
        Prune.printSpace(invocation.console(), bytes);
    }

    /** Only managers know which networks are unused, and this node may not be a manager. */
    private static void pruneNetworks(Invocation invocation, List<String> filters) {
        try {
            NetworkPrune.prune(invocation, filters);
        } catch (DaemonFailure failure) {
            if (!failure.code().equals("unavailable")) {
                throw failure;
            }
            invocation.warn("Networks were not removed: this node is not a manager");
        }
    }
}
