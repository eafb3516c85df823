package dev.muster.cli.auth;

import dev.muster.api.text.FileText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Question;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.transport.Route;
import java.io.IOException;

/** {@code muster login} and {@code muster logout}: credentials for registries. */
public final class LoginCommands {

    private static final int MAX_PASSWORD = 64 << 10;

    private LoginCommands() {}

    public static Command login() {
        return Command.of(
                "login",
                "[OPTIONS] [SERVER]",
                "Log in to a registry",
                () -> new Flags()
                        .text("password", 'p', "Password")
                        .bool("password-stdin", "Read the password from standard input")
                        .text("username", 'u', "User"),
                LoginCommands::login);
    }

    private static void login(Invocation invocation) {
        String key = StoredCredentials.key(server(invocation));
        String user = user(invocation);
        String password = password(invocation);
        if (user.isEmpty() || password.isEmpty()) {
            throw new CommandFailure("a user name and a password are required");
        }
        var credentials = RegistryCredentials.password(user, password, key);
        // The registry checks the credentials before they are stored.
        invocation.daemon().json("POST", Route.to("/auth"), Json.compact(credentials));
        new StoredCredentials(invocation.console())
                .store(key, user, password)
                .ifPresent(file -> invocation.warn("WARNING! Your credentials are stored unencrypted in '" + file
                        + "'. A credential helper keeps them safer:"
                        + " https://docs.docker.com/go/credential-store/"));
        invocation.print("Login Succeeded");
    }

    private static String server(Invocation invocation) {
        return invocation.operands().isEmpty() ? "" : invocation.first();
    }

    static String user(Invocation invocation) {
        String given = invocation.text("username");
        if (!given.isEmpty()) {
            return given;
        }
        if (invocation.is("password-stdin")) {
            throw new CommandFailure("Must provide --username with --password-stdin");
        }
        return Question.line(invocation.console(), "Username: ");
    }

    private static String password(Invocation invocation) {
        String given = invocation.text("password");
        if (given.isEmpty()) {
            return unseenPassword(invocation);
        }
        if (invocation.is("password-stdin")) {
            throw new CommandFailure("--password and --password-stdin are mutually exclusive");
        }
        invocation.warn("WARNING! Using --password via the CLI is insecure. Use --password-stdin.");
        return given;
    }

    /** The password from standard input, or as the answer to a question. */
    static String unseenPassword(Invocation invocation) {
        if (invocation.is("password-stdin")) {
            return standardInput(invocation);
        }
        return Question.secret(invocation.console(), "Password: ")
                .orElseThrow(() -> new CommandFailure("the terminal would show the password: use --password-stdin"));
    }

    private static String standardInput(Invocation invocation) {
        try {
            byte[] bytes = invocation.console().in().readNBytes(MAX_PASSWORD);
            return FileText.decode(bytes).replaceFirst("\r?\n$", "");
        } catch (IOException failure) {
            throw new CommandFailure("cannot read the password: " + failure.getMessage());
        }
    }

    public static Command logout() {
        return Command.of("logout", "[SERVER]", "Log out from a registry", Flags::none, invocation -> {
            String key = StoredCredentials.key(server(invocation));
            boolean known = new StoredCredentials(invocation.console()).erase(key);
            invocation.print(known ? "Removing login credentials for " + key : "Not logged in to " + key);
        });
    }
}
