package dev.muster.cli.system;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.transport.Relay;
import java.io.IOException;

/** {@code muster system dial-stdio}: what {@code -H ssh://…} runs on the other host. */
final class DialCommand {

    private DialCommand() {}

    static Command command() {
        return Command.of(
                "dial-stdio",
                "",
                "Connect standard input and output to the daemon: for -H ssh://HOST",
                Flags::none,
                DialCommand::run);
    }

    private static void run(Invocation invocation) {
        try {
            Relay.run(
                    invocation.daemon().address(),
                    invocation.console().in(),
                    invocation.console().out());
        } catch (IOException failure) {
            throw invocation.failure("the connection to the daemon was lost: " + failure.getMessage());
        }
    }
}
