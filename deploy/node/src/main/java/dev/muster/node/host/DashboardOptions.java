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
            description = "Where this host serves the dashboard as a manager, once `muster dashboard` has asked any"
                    + " manager for it; off: nowhere. Default: the address that other nodes use, and port 9377.")
    public String address = "";

    @Option(
            names = "--dashboard-cert",
            paramLabel = "FILE",
            description = "A dashboard certificate that browsers trust, in PEM, with its chain. It is read"
                    + " again when it changes. Needs --dashboard-key.")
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
            description = "Let containers reach this host's dashboard: for a proxy that is a service of the cluster.")
    public boolean forContainers;

    @Option(
            names = "--dashboard-proxy",
            paramLabel = "CIDR",
            description =
                    "Trust the headers Remote-User and Remote-Groups from these addresses, and allow no other logins"
                            + " by name; may be repeated. Needs --dashboard-group.")
    public List<String> proxies = List.of();

    @Option(
            names = "--dashboard-proxy-secret",
            paramLabel = "FILE",
            description =
                    "The secret that the proxy has to send as Muster-Proxy-Secret. Needed where nodes or containers have such"
                            + " addresses too.")
    @Nullable
    public Path proxySecret;

    @Option(
            names = "--dashboard-oidc",
            paramLabel = "URL",
            description =
                    "Let people sign in with this OpenID Connect provider (its issuer). Needs --dashboard-group and"
                            + " --dashboard-oidc-client. The address to return to is https://HOST:PORT/signed-in.")
    public String provider = "";

    @Option(
            names = "--dashboard-oidc-client",
            paramLabel = "ID",
            description = "The dashboard's client id at the provider.")
    public String client = "";

    @Option(
            names = "--dashboard-oidc-secret",
            paramLabel = "FILE",
            description = "The client's secret, if the provider has given one.")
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
            description = "The scopes to ask for, besides openid (default: profile, email, and groups if the provider"
                    + " lists it).")
    public List<String> scopes = List.of();

    @Option(
            names = "--dashboard-group",
            paramLabel = "GROUP=ROLE",
            description =
                    "Give a group of the proxy or the provider a role: viewer, responder, deployer, operator or admin; * is"
                            + " everybody; may be repeated.")
    public List<String> groups = List.of();
}
