package dev.muster.cli.settings;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Console;
import dev.muster.cli.json.Json;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;

/** The parts of Docker's config.json that the commands use. Immutable. */
public final class ClientSettings {

    private static final String FILE = "config.json";
    private static final long MAX_BYTES = 1 << 20;

    private final Map<?, ?> settings;

    private ClientSettings(Map<?, ?> settings) {
        this.settings = settings;
    }

    /** Loads the file from the directory DOCKER_CONFIG, or else from ~/.docker. Without a file nothing is set. */
    public static ClientSettings load(Console console) {
        Path path = directory(console).resolve(FILE);
        try {
            if (Files.size(path) > MAX_BYTES) {
                throw new CommandFailure(
                        "Error loading config file: " + path + " is larger than " + MAX_BYTES + " bytes");
            }
            // Not FileText, which would slow every start: programs write this file, always in UTF-8.
            Object parsed = Json.parse(Files.readString(path));
            return new ClientSettings(parsed instanceof Map<?, ?> map ? map : Map.of());
        } catch (NoSuchFileException _) {
            return new ClientSettings(Map.of());
        } catch (IOException failure) {
            throw new CommandFailure("Error loading config file: " + path + ": " + failure.getMessage());
        } catch (IllegalArgumentException failure) {
            throw new CommandFailure("Error parsing config file: " + path + ": " + failure.getMessage());
        }
    }

    /** The directory in which the clients of Docker and Muster keep the user's files. */
    public static Path directory(Console console) {
        String directory = console.variable("DOCKER_CONFIG");
        String home = console.variable("HOME");
        return directory.isEmpty()
                ? Path.of(home.isEmpty() ? "/root" : home, ".docker")
                : console.directory().resolve(directory);
    }

    /**
     * The output format: the value of {@code --format}, or else the setting for all lists of this kind; empty if
     * neither is set.
     *
     * @param setting such as {@code servicesFormat}
     */
    public static String format(Invocation invocation, String setting) {
        String given = invocation.text("format");
        if (!given.isEmpty()) {
            return given;
        }
        try {
            return load(invocation.console()).text(setting);
        } catch (CommandFailure failure) {
            // A list can be printed without the settings.
            invocation.warn("WARNING: " + failure.getMessage());
            return "";
        }
    }

    public Map<?, ?> section(String name) {
        return settings.get(name) instanceof Map<?, ?> section ? section : Map.of();
    }

    /** A copy of all settings, to be changed and written back. */
    public Map<String, Object> copy() {
        return Json.copy(settings);
    }

    /** Replaces the file. Only the user may read it: there are credentials in it. */
    public static Path write(Console console, Map<String, Object> settings) {
        Path file = directory(console).resolve(FILE);
        try {
            Files.createDirectories(file.getParent());
            if (Files.isSymbolicLink(file)) {
                file = file.toRealPath();
            }
            // Two commands may write at the same time.
            Path next = Files.createTempFile(file.getParent(), FILE, ".new", AtomicFiles.mode("rw-------"));
            Files.writeString(next, Json.indented(settings) + "\n");
            AtomicFiles.sync(next);
            AtomicFiles.move(next, file);
            return file;
        } catch (IOException failure) {
            throw new CommandFailure("cannot write " + file + ": " + failure);
        }
    }

    public String text(String name) {
        Object value = settings.get(name);
        return value == null ? "" : value.toString();
    }
}
