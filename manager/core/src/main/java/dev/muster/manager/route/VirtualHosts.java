package dev.muster.manager.route;

import dev.muster.api.Route;
import dev.muster.api.Timestamps;
import dev.muster.api.VirtualHost;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The routes that are in force for a host name. Conflicts are refused when they are given, but a rollback or two
 * requests at once can still store them: then the older service wins. Pure.
 */
public final class VirtualHosts {
    private VirtualHosts() {}

    /**
     * A route that was asked for.
     *
     * @param route with the full names of its secrets, and with the TLS of its host
     * @param conflict why it is not in force, or has another TLS than it asks for
     */
    record Claim(Route route, boolean inForce, Optional<String> conflict) {}

    public static List<Route> routes(ClusterState state, String host) {
        return claims(state, host).stream()
                .filter(Claim::inForce)
                .map(Claim::route)
                .toList();
    }

    /** What proxies get for the name; empty if it has no route. */
    public static Optional<VirtualHost> of(ClusterState state, String host) {
        var routes = routes(state, host);
        if (routes.isEmpty()) {
            return Optional.empty();
        }
        var certificate = HostCertificates.of(state, routes.getFirst());
        var result = VirtualHost.newBuilder().setName(host);
        if (!certificate.getChainPem().isEmpty()) {
            result.setChainPem(certificate.getChainPem()).setKeyPem(certificate.getKeyPem());
        }
        for (var route : routes) {
            var assigned = route.toBuilder().putAllUsers(RouteSecrets.users(state, route));
            result.addRoutes(route.getPreview() ? assigned.setWeight(0) : assigned);
        }
        return Optional.of(result.build());
    }

    static List<Claim> claims(ClusterState state, String host) {
        var wanted = state.routes().ofHost(host).stream()
                .sorted(Comparator.comparing(route -> createdAt(state, route)))
                .map(route -> RouteSecrets.resolved(state, route))
                .toList();
        // While the routes disagree, none that asks for TLS loses it.
        var withTls =
                wanted.stream().filter(route -> route.getTls() != Route.Tls.OFF).findFirst();
        var claims = new ArrayList<Claim>();
        for (var route : wanted) {
            var conflict = claims.stream()
                    .filter(Claim::inForce)
                    .map(Claim::route)
                    .flatMap(other ->
                            RouteConflicts.taken(route, other)
                                    .or(() -> RouteConflicts.otherOptions(route, other))
                                    .stream())
                    .findFirst();
            var tls = withTls.orElse(route);
            var served = route.toBuilder().setTls(tls.getTls()).setTlsSecret(tls.getTlsSecret());
            if (RouteConflicts.isDashboard(route)) {
                var port = dashboardPort(state);
                port.ifPresent(found -> served.setRedirect(host + ":" + found));
                conflict = port.isPresent() ? conflict : Optional.of("no manager serves the dashboard");
            }
            claims.add(new Claim(
                    served.build(), conflict.isEmpty(), conflict.or(() -> RouteConflicts.otherTls(route, tls))));
        }
        return claims;
    }

    /** The dashboard is older than any service. */
    private static Instant createdAt(ClusterState state, Route route) {
        return state.service(route.getServiceId())
                .map(service -> Timestamps.instant(service.getMeta().getCreatedAt()))
                .orElse(Instant.MIN);
    }

    private static Optional<String> dashboardPort(ClusterState state) {
        return state.managers().values().stream()
                .map(manager -> manager.getDescription().getDashboard())
                .filter(address -> !address.isEmpty())
                .map(address -> address.substring(address.lastIndexOf(':') + 1))
                .findFirst();
    }
}
