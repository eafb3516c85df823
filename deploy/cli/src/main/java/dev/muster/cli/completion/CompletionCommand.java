package dev.muster.cli.completion;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.host.ResourceText;

/** {@code muster completion bash|zsh}. */
public final class CompletionCommand {

    private CompletionCommand() {}

    public static Command command() {
        return Command.of(
                "completion", "bash|zsh", "Print a completion script for a shell", Flags::none, CompletionCommand::run);
    }

    private static void run(Invocation invocation) {
        String shell = invocation.first();
        if (!shell.equals("bash") && !shell.equals("zsh")) {
            throw new CommandFailure("unknown shell " + shell + ": valid options are bash and zsh");
        }
        invocation.console().out().print(ResourceText.of(CompletionCommand.class, "completion." + shell));
    }
}
