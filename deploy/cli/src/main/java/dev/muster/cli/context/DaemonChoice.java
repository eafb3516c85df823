package dev.muster.cli.context;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.cli.transport.DaemonAddress;
import dev.muster.cli.transport.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The daemon that a command talks to, and the setting that chose it. In order of precedence: the command's flags,
 * Muster's variables, Docker's variables, {@code muster context use}. A host variable wins over the matching context
 * variable, as in Docker's client.
 *
 * @param host an address, or empty if a context is chosen
 * @param context {@link ContextStore#DEFAULT} if a host is chosen, or if nothing is chosen
 * @param source the flag or variable that made the choice; empty if there is none
 */
public record DaemonChoice(String host, String context, String source) {

    private static final List<String> VARIABLES =
            List.of("MUSTER_HOST", "MUSTER_CONTEXT", "DOCKER_HOST", "DOCKER_CONTEXT");

    public static DaemonChoice of(Arguments global, Console console) {
        if (global.has("host") && global.has("context")) {
            throw new CommandFailure("conflicting options: cannot specify both --host and --context");
        }
        if (global.has("host")) {
            return new DaemonChoice(global.text("host"), ContextStore.DEFAULT, "--host");
        }
        if (global.has("context")) {
            return ofContext(global.text("context"), "--context", console);
        }
        return ofEnvironment(console).orElseGet(() -> ofContext(CurrentContext.read(console), "", console));
    }

    /** The choice that the environment makes, regardless of the current context. */
    static Optional<DaemonChoice> ofEnvironment(Console console) {
        return VARIABLES.stream()
                .filter(variable -> !console.variable(variable).isEmpty())
                .findFirst()
                .map(variable -> variable.endsWith("_HOST")
                        ? new DaemonChoice(console.variable(variable), ContextStore.DEFAULT, variable)
                        : ofContext(console.variable(variable), variable, console));
    }

    /** The default context is the host that the environment names. */
    private static DaemonChoice ofContext(String name, String source, Console console) {
        if (!name.equals(ContextStore.DEFAULT)) {
            return new DaemonChoice("", name, source);
        }
        String muster = console.variable("MUSTER_HOST");
        String docker = console.variable("DOCKER_HOST");
        String host = !muster.isEmpty() ? muster : !docker.isEmpty() ? docker : DaemonAddress.DEFAULT;
        return new DaemonChoice(host, name, source);
    }

    /** The address of the chosen daemon. */
    public static DaemonAddress address(Arguments global, Console console) {
        DaemonChoice choice = of(global, console);
        return choice.host().isEmpty()
                ? new ContextStore(console).get(choice.context()).address()
                : DaemonAddress.parse(choice.host(), tls(global, console));
    }

    /** The TLS files, found as in Docker's client; empty if TLS is not requested. */
    private static Optional<TlsFiles> tls(Arguments global, Console console) {
        boolean verify = global.has("tlsverify")
                ? global.is("tlsverify")
                : !console.variable("DOCKER_TLS_VERIFY").isEmpty();
        boolean wanted = verify
                || global.has("tlsverify")
                || global.is("tls")
                || !console.variable("DOCKER_TLS").isEmpty();
        if (!wanted) {
            return Optional.empty();
        }
        String named = console.variable("DOCKER_CERT_PATH");
        Path directory = named.isEmpty()
                ? ClientSettings.directory(console)
                : console.directory().resolve(named);
        Path authority = file(global, "tlscacert", console).orElse(directory.resolve("ca.pem"));
        return Optional.of(new TlsFiles(
                verify,
                Optional.of(authority),
                file(global, "tlscert", console).or(() -> existing(directory.resolve("cert.pem"))),
                file(global, "tlskey", console).or(() -> existing(directory.resolve("key.pem")))));
    }

    private static Optional<Path> file(Arguments global, String flag, Console console) {
        return global.find(flag).map(console.directory()::resolve);
    }

    private static Optional<Path> existing(Path file) {
        return Files.exists(file) ? Optional.of(file) : Optional.empty();
    }
}
