package dev.muster.cli.system;

import dev.muster.cli.command.Command;
import java.util.List;

/** The commands of {@code muster system}. */
public final class SystemCommands {
    private SystemCommands() {}

    public static List<Command> commands() {
        return List.of(
                DiskUseCommand.command(),
                DialCommand.command(),
                EventsCommand.command(),
                InfoCommand.command(),
                PruneCommand.command());
    }
}
