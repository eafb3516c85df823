package dev.muster.cli.context;

import dev.muster.api.Ids;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.host.AtomicFiles;
import dev.muster.host.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The contexts in {@code ~/.docker/contexts}, in the form and place of Docker's client: each client finds those of the
 * other. Directories are named by the SHA-256 of the context's name.
 */
final class ContextStore {

    /**
     * The context for this host's daemon, or for the daemon that the environment names. It always exists and is not
     * stored.
     */
    static final String DEFAULT = "default";

    private static final String NAME = "[a-zA-Z0-9][a-zA-Z0-9_.+-]+";
    private static final long MAX_BYTES = 1 << 20;
    static final List<String> FILES = List.of(Context.AUTHORITY, Context.CERTIFICATE, Context.KEY);

    private final Path directory;

    ContextStore(Console console) {
        this.directory = ClientSettings.directory(console).resolve("contexts");
    }

    /** All contexts, sorted by name. Unreadable ones are left out. */
    List<Context> list() {
        List<Context> found = new ArrayList<>();
        try (Stream<Path> directories = Files.list(directory.resolve("meta"))) {
            for (Path each : directories.toList()) {
                try {
                    found.add(read(each));
                } catch (IOException | IllegalArgumentException _) {
                    // Not a context, or an incomplete one. A command that asks for it by name reports the error.
                }
            }
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException failure) {
            throw new CommandFailure("cannot list the contexts: " + failure);
        }
        return NaturalOrder.sort(found, Context::name);
    }

    Context get(String name) {
        Path meta = meta(name);
        try {
            return read(meta);
        } catch (NoSuchFileException _) {
            throw new CommandFailure(
                    "context \"" + name + "\": context not found. 'muster context ls' lists the existing contexts");
        } catch (IOException | IllegalArgumentException failure) {
            throw new CommandFailure("context \"" + name + "\": cannot read " + meta + ": " + failure.getMessage());
        }
    }

    private Context read(Path meta) throws IOException {
        Path file = meta.resolve("meta.json");
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("it is too large");
        }
        if (!(Json.parse(Files.readString(file)) instanceof Map<?, ?> parsed)
                || !(parsed.get("Name") instanceof String name)) {
            throw new IOException("it has no name");
        }
        Map<String, Object> document = Json.copy(parsed);
        Map<String, Path> files = new TreeMap<>();
        for (String each : FILES) {
            Path path = tls(name).resolve("docker").resolve(each);
            if (Files.exists(path)) {
                files.put(each, path);
            }
        }
        return new Context(name, document, files);
    }

    /**
     * Stores a context, replacing any context with the same name.
     *
     * @param files the contents of ca.pem, cert.pem and key.pem; each is optional
     */
    void put(String name, Map<String, Object> document, Map<String, byte[]> files) {
        Map<String, Object> named = new LinkedHashMap<>();
        named.put("Name", name);
        document.forEach(named::putIfAbsent);
        Path meta = meta(name);
        Path tls = tls(name);
        try {
            FileTrees.delete(tls);
            if (!files.isEmpty()) {
                Path docker = tls.resolve("docker");
                var owner = AtomicFiles.mode("rwx------");
                Files.createDirectories(docker, owner);
                for (Map.Entry<String, byte[]> file : files.entrySet()) {
                    Files.write(docker.resolve(file.getKey()), file.getValue());
                }
            }
            Files.createDirectories(meta);
            Files.writeString(meta.resolve("meta.json"), Json.compact(named));
        } catch (IOException failure) {
            throw new CommandFailure("cannot store the context \"" + name + "\": " + failure);
        }
    }

    void remove(String name) {
        get(name);
        try {
            FileTrees.delete(meta(name));
            FileTrees.delete(tls(name));
        } catch (IOException failure) {
            throw new CommandFailure("cannot remove the context \"" + name + "\": " + failure);
        }
    }

    /** Checks the name of a new context. */
    void checkNew(String name) {
        if (name.equals(DEFAULT)) {
            throw new CommandFailure("\"default\" is a reserved context name");
        }
        if (!name.matches(NAME)) {
            throw new CommandFailure("context name \"" + name
                    + "\" is invalid: use at least two letters, digits or _ . + -, and start with a letter or digit");
        }
        if (Files.exists(meta(name).resolve("meta.json"))) {
            throw new CommandFailure("context \"" + name + "\" already exists");
        }
    }

    Path meta(String name) {
        return directory.resolve("meta").resolve(Ids.hash(name));
    }

    Path tls(String name) {
        return directory.resolve("tls").resolve(Ids.hash(name));
    }
}
