package dev.muster.manager.control.route;

import dev.muster.api.AcmeSettings;
import dev.muster.api.PortProtocol;
import dev.muster.api.Route;
import dev.muster.api.RouteSettings;
import dev.muster.api.check.ConstraintSyntax;
import dev.muster.api.label.RouteSpec;
import dev.muster.api.network.RouteSyntax;
import dev.muster.api.text.ShownText;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.route.ExternalAccount;
import dev.muster.manager.route.RouteConflicts;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.route.RouteSecrets;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.RouteIndex;
import dev.muster.manager.state.settings.OwnPorts;
import dev.muster.pki.Pem;
import dev.muster.pki.PkiFailure;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the cluster's settings for routes and certificates. Pure. */
public final class RouteSettingsCheck {
    private static final int MAX_BYTES = 64 * 1024;

    private RouteSettingsCheck() {}

    /** The settings as they are stored. Throws {@link ControlFailure}. */
    public static RouteSettings checked(ClusterState state, RouteSettings wanted, Instant now) {
        require(wanted.getSerializedSize() <= MAX_BYTES, "the settings of routes may take at most 64 kB");
        require(
                RouteSyntax.isHeaderLimit(wanted.getMaxHeaderBytes()),
                "--route-max-header-size needs a size from 16k to 128k");
        wanted.getConstraintsList()
                .forEach(constraint -> refuse("--route-constraint", ConstraintSyntax.problem(constraint)));
        try {
            checkAcme(state, wanted.getAcme());
            var dashboard = Optional.of(wanted.getDashboard())
                    .filter(name -> !name.isEmpty())
                    .map(RouteSpec::dashboard);
            if (dashboard.isPresent()
                    && !wanted.getDashboard().equals(RouteNodes.settings(state).getDashboard())) {
                checkDashboard(state, dashboard.get(), now);
            }
            checkPorts(
                    state,
                    RouteNodes.withDefaults(wanted),
                    dashboard.or(() -> ofServices(state.routes().all())));
            return wanted.toBuilder()
                    .clearTrustedProxies()
                    .addAllTrustedProxies(subnets(wanted.getTrustedProxiesList()))
                    .clearProxyProtocol()
                    .addAllProxyProtocol(subnets(wanted.getProxyProtocolList()))
                    .build();
        } catch (SyntaxFailure e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static List<String> subnets(List<String> given) {
        return given.stream().map(RouteSpec::subnet).toList();
    }

    private static void checkDashboard(ClusterState state, Route route, Instant now) {
        refuse(
                "--dashboard-name",
                ofServices(state.routes().ofHost(route.getHost()).stream())
                        .flatMap(other -> RouteConflicts.taken(route, other))
                        .or(() -> RouteSecrets.problem(route, state::secretNamed, now)));
    }

    private static Optional<Route> ofServices(Stream<Route> routes) {
        return routes.filter(route -> !route.getServiceId().equals(RouteIndex.DASHBOARD))
                .findFirst();
    }

    private static void checkPorts(ClusterState state, RouteSettings settings, Optional<Route> anyRoute) {
        require(settings.getHttpPort() != settings.getHttpsPort(), "--route-ports needs two different ports");
        var own = OwnPorts.of(Optional.empty(), state.managers().values());
        for (int port : List.of(settings.getHttpPort(), settings.getHttpsPort())) {
            require(port > 0 && port <= 65_535, "--route-ports needs ports from 1 to 65535");
            refuse("routes cannot use port " + port, own.use(PortProtocol.PROTOCOL_TCP, port));
        }
        anyRoute.ifPresent(route -> RoutePorts.services(state, Set.of())
                .forEach(service -> RoutePorts.requireFree(settings, route, service)));
    }

    private static void checkAcme(ClusterState state, AcmeSettings acme) {
        require(
                acme.getEmail().matches("|\\w[\\w.+'=-]{0,63}@[A-Za-z0-9-]{1,63}[.][A-Za-z0-9.-]{1,190}"),
                "--acme-email needs one address, such as admin@example.com");
        require(
                acme.getUrl().isEmpty() || isHttps(acme.getUrl()),
                "--acme-url needs the https:// address of the CA's ACME directory, without a password");
        require(
                acme.getDnsProvider().matches("[a-z0-9-]{0,40}"),
                "--acme-dns needs a provider as 'lego dnshelp' lists it");
        if (!acme.getDnsSecret().isEmpty()) {
            require(!acme.getDnsProvider().isEmpty(), "--acme-dns-secret needs --acme-dns: set or clear both");
            require(
                    state.secretNamed(acme.getDnsSecret()).isPresent(),
                    "--acme-dns-secret: secret not found: " + ShownText.line(acme.getDnsSecret()));
        }
        if (!acme.getEabSecret().isEmpty()) {
            var secret = state.secretNamed(acme.getEabSecret());
            require(secret.isPresent(), "--acme-eab-secret: secret not found: " + ShownText.line(acme.getEabSecret()));
            var _ = ExternalAccount.of(secret.orElseThrow());
        }
        if (!acme.getRootPem().isEmpty()) {
            require(
                    !acme.getRootPem().contains("PRIVATE KEY"),
                    "--acme-root: the file has a private key; pass only the certificate");
            try {
                var _ = Pem.readCertificates(acme.getRootPemBytes().toByteArray());
            } catch (PkiFailure e) {
                throw ControlFailure.invalid("--acme-root: " + e.getMessage());
            }
        }
    }

    private static boolean isHttps(String url) {
        try {
            var uri = URI.create(url);
            return "https".equals(uri.getScheme()) && uri.getHost() != null && uri.getUserInfo() == null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static void refuse(String subject, Optional<String> problem) {
        require(problem.isEmpty(), subject + ": " + problem.orElse(""));
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw ControlFailure.invalid(problem);
        }
    }
}
