package dev.muster.cli.backup;

import dev.muster.cli.command.Command;
import java.util.List;

/** The commands of {@code muster backup}. */
public final class BackupCommands {
    private BackupCommands() {}

    public static List<Command> commands() {
        return List.of(BackupList.command(), BackupStatusCommand.command(), TargetCommand.command());
    }
}
