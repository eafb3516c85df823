package dev.muster.cli.container;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;

/** {@code export}: a container's files in one archive. */
final class ExportCommand {
    private ExportCommand() {}

    static Flags flags() {
        return new Flags().text("output", 'o', "File to write, instead of standard output");
    }

    static void run(Invocation invocation) {
        var path = ContainerRoutes.of(invocation.first(), "export").toString();
        var output = invocation.text("output");
        if (output.isEmpty()) {
            if (invocation.console().terminal().out()) {
                throw new CommandFailure("cowardly refusing to save to a terminal. Use the -o flag or redirect");
            }
            invocation
                    .streams()
                    .get(path, body -> body.transferTo(invocation.console().out()));
            return;
        }
        var file = invocation.console().directory().resolve(output);
        var beside = file.resolveSibling(file.getFileName() + ".part");
        try {
            try {
                invocation.streams().get(path, body -> Files.copy(body, beside, StandardCopyOption.REPLACE_EXISTING));
                Files.move(beside, file, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(beside);
            }
        } catch (IOException failure) {
            throw new CommandFailure("cannot write " + file + ": " + failure.getMessage());
        }
    }
}
