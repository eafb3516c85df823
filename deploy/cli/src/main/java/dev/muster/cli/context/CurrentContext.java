package dev.muster.cli.context;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The context that {@code muster context use} has chosen. Its name is stored in a separate file. Docker's client keeps
 * its choice in config.json; Muster ignores that choice, because it often names a daemon that is not Muster.
 */
final class CurrentContext {

    private CurrentContext() {}

    static String read(Console console) {
        Path file = file(console);
        try {
            String name = Files.readString(file, StandardCharsets.UTF_8).strip();
            return name.isEmpty() ? ContextStore.DEFAULT : name;
        } catch (NoSuchFileException _) {
            return ContextStore.DEFAULT;
        } catch (IOException failure) {
            throw new CommandFailure("cannot read the current context: " + failure);
        }
    }

    static void write(Console console, String name) {
        Path file = file(console);
        try {
            if (name.equals(ContextStore.DEFAULT)) {
                Files.deleteIfExists(file);
                return;
            }
            Files.createDirectories(file.getParent());
            AtomicFiles.replace(file, (name + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException failure) {
            throw new CommandFailure("cannot write the current context: " + failure);
        }
    }

    private static Path file(Console console) {
        return ClientSettings.directory(console).resolve("muster-context");
    }
}
