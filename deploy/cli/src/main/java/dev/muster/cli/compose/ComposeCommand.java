package dev.muster.cli.compose;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.CallerText;
import dev.muster.cli.console.Console;
import dev.muster.cli.context.DaemonChoice;
import dev.muster.cli.exec.OwnSignals;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.cli.transport.DaemonAddress;
import dev.muster.cli.transport.TlsFiles;
import dev.muster.host.SearchPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code muster compose}: runs Docker Compose against the daemon that other commands would talk to. */
public final class ComposeCommand {

    /** Where Docker's client looks for plugins, after the user's own directories. */
    private static final List<String> PLUGINS = List.of(
            "/usr/local/lib/docker/cli-plugins",
            "/usr/local/libexec/docker/cli-plugins",
            "/usr/lib/docker/cli-plugins",
            "/usr/libexec/docker/cli-plugins");

    /** Names the programs that are running already: many a docker-compose is a script that calls {@code docker compose}. */
    private static final String STARTED = "MUSTER_COMPOSE_STARTED";

    private ComposeCommand() {}

    public static Command command() {
        return Command.withExitCode(
                        "compose",
                        "[ARG...]",
                        "Run Docker Compose, if it is installed, with this daemon",
                        Flags::none,
                        ComposeCommand::run)
                .flagsFirst();
    }

    private static int run(Invocation invocation) {
        Console console = invocation.console();
        Path program = find(console)
                .orElseThrow(() -> invocation.failure("Docker Compose is not installed. Download it from"
                        + " https://github.com/docker/compose/releases, save it as " + PLUGINS.getFirst()
                        + "/docker-compose, and make it executable.\nTo run a Compose file in the cluster, use:"
                        + " muster stack deploy -c FILE STACK"));
        var builder = new ProcessBuilder(program.toString()).inheritIO();
        CallerText.restoreLocale(builder.environment());
        builder.environment().put(STARTED, console.variable(STARTED) + program + ":");
        chooseDaemon(invocation, builder);
        builder.command().addAll(invocation.operands());
        try {
            return await(builder.start(), console.terminal());
        } catch (IOException failure) {
            throw invocation.failure("cannot run " + program + ": " + failure.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw invocation.failure("interrupted while " + program + " was running");
        }
    }

    private static Optional<Path> find(Console console) {
        var directories = new ArrayList<String>();
        if (ClientSettings.load(console).copy().get("cliPluginsExtraDirs") instanceof List<?> extra) {
            extra.forEach(each -> directories.add(String.valueOf(each)));
        }
        directories.add(ClientSettings.directory(console).resolve("cli-plugins").toString());
        directories.addAll(PLUGINS);
        directories.add(console.variable("PATH"));
        var started = List.of(console.variable(STARTED).split(":", -1));
        // A project's directory must not be able to supply the program, so only absolute directories count.
        return new SearchPath(String.join(":", directories))
                .all("docker-compose")
                .filter(file -> !started.contains(file.toString()))
                .findFirst();
    }

    /** Compose reads the same contexts, but knows neither Muster's variables nor its current context. */
    private static void chooseDaemon(Invocation invocation, ProcessBuilder compose) {
        var address = invocation.daemon().address();
        var choice = DaemonChoice.of(invocation.global(), invocation.console());
        var environment = compose.environment();
        environment.keySet().removeIf(name -> name.matches("(DOCKER|MUSTER)_(HOST|CONTEXT|TLS|TLS_VERIFY)"));
        if (choice.host().isEmpty()) {
            environment.put("DOCKER_CONTEXT", choice.context());
            return;
        }
        environment.put("DOCKER_HOST", address.toString());
        if (address instanceof DaemonAddress.Remote remote) {
            TlsFiles tls = remote.tls();
            var line = compose.command();
            line.add(tls.verified() ? "--tlsverify" : "--tls");
            if (tls.verified()) {
                tls.authority().ifPresent(file -> line.addAll(List.of("--tlscacert", file.toString())));
            }
            tls.certificate().ifPresent(file -> line.addAll(List.of("--tlscert", file.toString())));
            tls.key().ifPresent(file -> line.addAll(List.of("--tlskey", file.toString())));
        }
    }

    /** Compose stops its containers at a signal, and this process must not end before it has done so. */
    private static int await(Process compose, Console.Terminal terminal) throws InterruptedException {
        OwnSignals.on("TERM", compose::destroy);
        // A terminal sends Ctrl-C to Compose too, and a second signal would make it kill the containers.
        OwnSignals.on("INT", terminal.in() || terminal.out() ? () -> {} : compose::destroy);
        return compose.waitFor();
    }
}
