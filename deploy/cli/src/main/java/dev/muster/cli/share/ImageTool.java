package dev.muster.cli.share;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Subprocess;
import dev.muster.cli.console.Console;
import dev.muster.cli.settings.ClientSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A program on this machine that works on images: {@code docker}, {@code podman}, {@code buildah} or {@code zstd}. */
public record ImageTool(String name, Path path, Console console) {

    /** In the order in which they are tried. */
    public static final List<String> NAMES = List.of("docker", "podman", "buildah");

    /** Docker Desktop starts its virtual machine at the first request. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The program in the caller's PATH, if it can be used. */
    public static Optional<ImageTool> find(Console console, String name) {
        return find(console, name, _ -> {});
    }

    /**
     * The program in the caller's PATH. A {@code docker} counts only if a daemon answers it that is not Muster's.
     *
     * @param reason is told why the result is empty
     */
    public static Optional<ImageTool> find(Console console, String name, Consumer<String> reason) {
        String problem = name + " is not installed";
        for (String directory : console.variable("PATH").split(":", -1)) {
            Path path = console.directory().resolve(directory).resolve(name);
            if (directory.isEmpty() || !Files.isRegularFile(path) || !Files.isExecutable(path)) {
                continue;
            }
            if (isMuster(path)) {
                problem = name + " is Muster itself";
                continue;
            }
            var tool = new ImageTool(name, path, console);
            Optional<String> unusable = name.equals("docker") ? tool.daemonProblem() : Optional.empty();
            unusable.ifPresent(reason);
            return unusable.isPresent() ? Optional.empty() : Optional.of(tool);
        }
        reason.accept(problem);
        return Optional.empty();
    }

    private static boolean isMuster(Path program) {
        try {
            return program.toRealPath().endsWith("muster");
        } catch (IOException failure) {
            throw new CommandFailure("cannot read " + program + ": " + failure);
        }
    }

    private Optional<String> daemonProblem() {
        var server = ask("version", "--format", "{{json .Server}}");
        if (server.status() != 0) {
            return Optional.of("docker does not respond: "
                    + server.err().lines().findFirst().orElse(""));
        }
        return server.out().contains("\"Muster\"") ? Optional.of("docker is connected to Muster") : Optional.empty();
    }

    /** Whether DOCKER_CONFIG names a directory without a config.json. Docker accepts that, but buildah 1.28 does not. */
    public static boolean lacksAuthFile(Console console) {
        return !console.variable("DOCKER_CONFIG").isEmpty()
                && console.variable("REGISTRY_AUTH_FILE").isEmpty()
                && Files.notExists(ClientSettings.directory(console).resolve("config.json"));
    }

    /** The program with these arguments, in the caller's directory and environment. For work without a registry. */
    public ProcessBuilder command(List<String> arguments) {
        var builder = new ProcessBuilder(path.toString())
                .directory(console.directory().toFile());
        builder.command().addAll(arguments);
        console.passEnvironment(builder);
        if (!name.equals("docker") && lacksAuthFile(console)) {
            builder.environment().remove("DOCKER_CONFIG");
        }
        return builder;
    }

    /** Runs a command that ends soon and prints little. */
    public Subprocess ask(String... arguments) {
        return Subprocess.run(command(List.of(arguments)), List.of(), TIMEOUT, name + " " + arguments[0]);
    }
}
