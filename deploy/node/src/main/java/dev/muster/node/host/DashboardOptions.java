package dev.muster.node.host;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The daemon's options for the dashboard and its authentication. */
public final class DashboardOptions {
    @Option(
            names = "--dashboard-addr",
            paramLabel = "HOST:PORT",
            description =
                    "The dashboard's address on a manager; off disables it. The port opens after the cluster's first"
                            + " `muster dashboard` (default: the advertised address, port 9377).")
    public String address = "";

    @Option(
            names = "--dashboard-cert",
            paramLabel = "FILE",
            description = "A dashboard certificate that browsers trust (PEM, with its chain). It is reloaded when it"
                    + " changes. Needs --dashboard-key.")
    @Nullable
    public Path certificate;

    @Option(
            names = "--dashboard-key",
            paramLabel = "FILE",
            description = "The key of --dashboard-cert, in PEM, without a passphrase.")
    @Nullable
    public Path key;

    @Option(
            names = "--dashboard-for-containers",
            description = "Let containers reach this host's dashboard, for a proxy that runs as a service.")
    public boolean forContainers;

    @Option(
            names = "--dashboard-proxy",
            paramLabel = "CIDR",
            description = "Trust the Remote-User and Remote-Groups headers from these addresses, and disable other user"
                    + " logins; may be repeated. Needs --dashboard-group.")
    public List<String> proxies = List.of();

    @Option(
            names = "--dashboard-proxy-secret",
            paramLabel = "FILE",
            description =
                    "The secret that the proxy must send as Muster-Proxy-Secret. Required if the proxy's addresses"
                            + " include nodes or containers.")
    @Nullable
    public Path proxySecret;

    @Option(
            names = "--dashboard-oidc",
            paramLabel = "URL",
            description = "Sign in with this OpenID Connect provider (its issuer URL). Needs --dashboard-group and"
                    + " --dashboard-oidc-client. The redirect URI is https://HOST:PORT/signed-in.")
    public String provider = "";

    @Option(
            names = "--dashboard-oidc-client",
            paramLabel = "ID",
            description = "The dashboard's client ID at the provider.")
    public String client = "";

    @Option(
            names = "--dashboard-oidc-secret",
            paramLabel = "FILE",
            description = "The client secret, if the provider issued one.")
    @Nullable
    public Path clientSecret;

    @Option(
            names = "--dashboard-oidc-claim",
            paramLabel = "NAME",
            description =
                    "The claim that holds a user's groups, or a path such as realm_access.roles (default: ${DEFAULT-VALUE}).")
    public String claim = "groups";

    @Option(
            names = "--dashboard-oidc-scope",
            paramLabel = "SCOPE,...",
            split = "[ ,]+",
            splitSynopsisLabel = ",",
            description =
                    "The scopes to request in addition to openid (default: profile, email, and groups if the provider"
                            + " lists it).")
    public List<String> scopes = List.of();

    @Option(
            names = "--dashboard-group",
            paramLabel = "GROUP=ROLE",
            description =
                    "Assign a role to a proxy or provider group: viewer, responder, deployer, operator or admin; *"
                            + " matches everybody; may be repeated.")
    public List<String> groups = List.of();
}
