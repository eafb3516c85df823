package dev.muster.cli.client;

import com.google.protobuf.ByteString;
import dev.muster.api.ApiClient;
import dev.muster.api.CreateClientRequest;
import dev.muster.api.CreateClientResponse;
import dev.muster.api.Durations;
import dev.muster.api.ListClientsRequest;
import dev.muster.api.RemoveClientRequest;
import dev.muster.api.Timestamps;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.cli.user.UserCommands;
import dev.muster.host.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The commands of {@code muster client}. */
public final class ClientCommands {

    private static final Listing LISTING = Listing.columns("Name", "Role", "CreatedAt=CREATED", "Expires");

    private ClientCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of(
                        "create",
                        "[OPTIONS] CLIENT",
                        "Create a certificate for the API over TCP (musterd --docker-addr)",
                        ClientCommands::createFlags,
                        ClientCommands::create),
                Command.of("ls", "[OPTIONS]", "List clients", ClientCommands::listFlags, ClientCommands::list)
                        .alias("list"),
                Command.of(
                                "rm",
                                "CLIENT [CLIENT...]",
                                "Remove clients and revoke their certificates",
                                Flags::none,
                                ClientCommands::remove)
                        .alias("remove"));
    }

    private static Flags createFlags() {
        return new Flags()
                .duration("cert-expiry", "8760h0m0s", "How long the certificate is valid")
                .text("out", 'o', "directory", "", "Where to write ca.pem, cert.pem and key.pem (default ./CLIENT)")
                .quiet("Print the directory only")
                .addAll(UserCommands.roleFlag());
    }

    private static void create(Invocation invocation) {
        String name = invocation.first();
        String out = invocation.text("out").isEmpty() ? name : invocation.text("out");
        var files = new CertificateFiles(invocation.console().directory().resolve(out));
        var request = CreateClientRequest.newBuilder()
                .setName(name)
                .setRole(invocation.text("role"))
                .setLifetime(Durations.of(invocation.arguments().duration("cert-expiry")))
                .setPublicKey(ByteString.copyFrom(files.createKey().getPublic().getEncoded()))
                .build();
        CreateClientResponse created;
        try {
            created = invocation.call(ControlCalls.createClient(), request);
        } catch (DaemonFailure | UnreachableFailure failure) {
            files.deleteKey();
            throw failure;
        }
        files.complete(created.getCertificatePem(), created.getRootCaPem());
        invocation.print(invocation.is("quiet") ? files.directory().toString() : usage(created.getClient(), files));
    }

    private static String usage(ApiClient client, CertificateFiles files) {
        Path directory = files.directory().toAbsolutePath().normalize();
        return "Client " + client.getName() + " has the role " + client.getRole() + " until "
                + expiry(client).truncatedTo(ChronoUnit.SECONDS) + ". Anyone who has the files in " + directory
                + " can use the cluster, for example with\n\n    DOCKER_HOST=tcp://MANAGER:2376 DOCKER_TLS_VERIFY=1"
                + " DOCKER_CERT_PATH=" + directory
                + " docker node ls\n\nThe manager's daemon must run with --docker-addr.";
    }

    private static Instant expiry(ApiClient client) {
        return Timestamps.instant(client.getExpiresAt());
    }

    private static Flags listFlags() {
        return new Flags().format().quiet("Show names only");
    }

    private static void list(Invocation invocation) {
        var found = invocation.call(ControlCalls.listClients(), ListClientsRequest.getDefaultInstance());
        List<ApiClient> clients = NaturalOrder.sort(found.getClientsList(), ApiClient::getName);
        Instant now = invocation.now();
        LISTING.list(invocation, "", clients, ApiClient::getName, client -> row(client, now));
    }

    private static Row row(ApiClient client, Instant now) {
        return Row.of(
                        "Name", client.getName(),
                        "Role", client.getRole(),
                        "CreatedAt", RelativeTime.ago(client.getCreatedAt(), now),
                        "Expires", end(Duration.between(now, expiry(client))))
                .time("CreatedAt", client.getCreatedAt())
                .time("Expires", client.getExpiresAt());
    }

    private static String end(Duration left) {
        return left.isPositive()
                ? "in " + DurationText.rough(left)
                : "expired " + DurationText.rough(left.negated()) + " ago";
    }

    private static void remove(Invocation invocation) {
        EachOf.echo(invocation, name -> {
            var request = RemoveClientRequest.newBuilder().setName(name).build();
            invocation.call(ControlCalls.removeClient(), request);
        });
    }
}
