package dev.muster.manager.route;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.Route;
import dev.muster.api.RouteSettings;
import dev.muster.api.ServiceSpec;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.state.index.RouteIndex;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Why a route cannot stand beside another one of the same host, or beside a published port. Pure. */
public final class RouteConflicts {
    private RouteConflicts() {}

    public static String address(Route route) {
        return route.getHost() + route.getPath();
    }

    public static Optional<String> taken(Route route, Route other) {
        if (isDashboard(route) || isDashboard(other)) {
            return Optional.of(route.getHost() + " is taken by " + owner(other));
        }
        if (!route.getPath().equals(other.getPath())) {
            return Optional.empty();
        }
        if (route.getServiceName().equals(other.getServiceName())) {
            return Optional.of(address(route) + " is in two labels of " + owner(other));
        }
        if (route.getPreview() || other.getPreview()) {
            return Optional.of(address(route) + " is taken by " + owner(other) + ": a preview cannot be shared");
        }
        return route.hasWeight() && other.hasWeight()
                ? Optional.empty()
                : Optional.of(address(route) + " is taken by " + owner(other) + ": to share it, give both a weight");
    }

    public static Optional<String> otherOptions(Route route, Route other) {
        return route.getPath().equals(other.getPath()) && !options(route).equals(options(other))
                ? Optional.of(address(route) + " is shared with " + owner(other)
                        + ": give both the same strip, sticky, allow, users and timeout")
                : Optional.empty();
    }

    public static Optional<String> otherTls(Route route, Route other) {
        return tls(route).equals(tls(other))
                ? Optional.empty()
                : Optional.of(route.getHost() + " has tls=" + tls(other) + " in " + owner(other)
                        + ": give all routes of a host the same tls");
    }

    /** The port of the routes that the service publishes, if any. */
    public static Optional<Integer> publishedPort(RouteSettings settings, ServiceSpec service) {
        return service.getEndpoint().getPortsList().stream()
                .filter(port -> port.getProtocol() == PortProtocol.PROTOCOL_TCP)
                .map(PortConfig::getPublishedPort)
                .filter(port -> port == settings.getHttpPort() || port == settings.getHttpsPort())
                .findFirst();
    }

    public static String owner(Route route) {
        return isDashboard(route) ? "the dashboard" : "service " + route.getServiceName();
    }

    static boolean isDashboard(Route route) {
        return route.getServiceId().equals(RouteIndex.DASHBOARD);
    }

    private static String tls(Route route) {
        return route.getTls() == Route.Tls.SECRET
                ? "secret:" + route.getTlsSecret()
                : LetterCase.lower(route.getTls().name());
    }

    private static List<Object> options(Route route) {
        return List.of(
                route.getStrip(),
                route.getSticky(),
                Set.copyOf(route.getAllowList()),
                route.getUsersSecret(),
                route.getTimeout());
    }
}
