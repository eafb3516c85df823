package dev.muster.cli.auth;

import com.google.protobuf.Timestamp;
import dev.muster.api.ClusterLogin;
import dev.muster.api.ListRegistryLoginsRequest;
import dev.muster.api.RemoveRegistryLoginRequest;
import dev.muster.api.SetRegistryLoginRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import java.time.Instant;
import java.util.List;

/** The commands of {@code muster registry}: the logins that the cluster keeps. */
public final class RegistryCommands {
    private static final Listing LISTING =
            Listing.columns("Registry", "User", "Helper", "LastSuccess=LAST SUCCESS", "LastError=LAST ERROR");

    private RegistryCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of(
                        "login",
                        "[OPTIONS] REGISTRY",
                        "Store a registry login for all services",
                        RegistryCommands::loginFlags,
                        RegistryCommands::login),
                Command.of(
                        "logout",
                        "REGISTRY [REGISTRY...]",
                        "Remove logins from the cluster",
                        Flags::none,
                        RegistryCommands::logout),
                Command.of(
                                "ls",
                                "[OPTIONS]",
                                "List the cluster's logins and their status",
                                () -> new Flags().format().quiet("Show registries only"),
                                RegistryCommands::list)
                        .alias("list"),
                TrustCommands.trust(),
                TrustCommands.untrust());
    }

    private static Flags loginFlags() {
        return new Flags()
                .text("helper", "Get and renew the credentials with docker-credential-NAME on the managers")
                .bool("no-check", "Store the login without checking it")
                .bool("password-stdin", "Read the password from standard input")
                .text("username", 'u', "User");
    }

    private static void login(Invocation invocation) {
        var request = SetRegistryLoginRequest.newBuilder()
                .setName(invocation.first())
                .setHelper(invocation.text("helper"))
                .setNoCheck(invocation.is("no-check"));
        if (request.getHelper().isEmpty()) {
            if (!invocation.is("password-stdin")
                    && !invocation.console().terminal().in()) {
                throw new CommandFailure("cannot prompt without a terminal: use --username and --password-stdin");
            }
            request.setUsername(LoginCommands.user(invocation)).setPassword(LoginCommands.unseenPassword(invocation));
        } else if (!invocation.text("username").isEmpty() || invocation.is("password-stdin")) {
            throw new CommandFailure("--helper cannot be combined with --username or --password-stdin");
        }
        var login = invocation
                .call(ControlCalls.setRegistryLogin(), request.build())
                .getLogin();
        invocation.print("The cluster logs in to " + login.getId() + " as " + login.getUsername()
                + (request.getNoCheck() ? ". The login was not checked." : "."));
    }

    private static void logout(Invocation invocation) {
        EachOf.run(invocation, name -> {
            var removed = invocation.call(
                    ControlCalls.removeRegistryLogin(),
                    RemoveRegistryLoginRequest.newBuilder().setName(name).build());
            invocation.print(removed.getRegistry());
            if (removed.getServicesCount() > 0) {
                invocation.warn("These services keep running, but can now pull only public images from "
                        + removed.getRegistry() + ": " + String.join(", ", removed.getServicesList()));
            }
        });
    }

    private static void list(Invocation invocation) {
        var found = invocation.call(ControlCalls.listRegistryLogins(), ListRegistryLoginsRequest.getDefaultInstance());
        Instant now = invocation.now();
        LISTING.list(invocation, "", found.getLoginsList(), ClusterLogin::getId, login -> row(login, now));
    }

    private static Row row(ClusterLogin login, Instant now) {
        var status = login.getStatus();
        return Row.of(
                        "Registry", login.getId(),
                        "User", login.getUsername(),
                        "Helper", login.getHelper(),
                        "LastSuccess",
                                status.hasSucceededAt() ? RelativeTime.ago(status.getSucceededAt(), now) : "never",
                        "LastError",
                                status.getError().isEmpty()
                                        ? ""
                                        : RelativeTime.ago(status.getCheckedAt(), now) + ": " + status.getError())
                .time("LastSuccess", status.getSucceededAt())
                .time(
                        "LastError",
                        status.getError().isEmpty() ? Timestamp.getDefaultInstance() : status.getCheckedAt());
    }
}
