package dev.muster.manager.dashboard.form;

import dev.muster.api.Route;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.RouteLabels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Says who gains or loses access to a service when its routes change. Pure. */
final class RouteAccess {
    private RouteAccess() {}

    static List<Effect> between(ServiceSpec before, ServiceSpec after) {
        var old = RouteLabels.of(before.getAnnotations().getLabelsMap()).routes();
        var now = RouteLabels.of(after.getAnnotations().getLabelsMap()).routes();
        var addresses = new TreeMap<String, Route>();
        Stream.concat(old.stream(), now.stream())
                .forEach(route -> addresses.put(route.getHost() + route.getPath(), route));
        List<Effect> effects = new ArrayList<>();
        addresses.forEach(
                (address, route) -> effects.addAll(effects(address, serving(old, route), serving(now, route))));
        return effects;
    }

    /** The route that gets the requests for the address of another: the host's own before a wildcard, then the longest path. */
    private static Optional<Route> serving(List<Route> routes, Route asked) {
        String wildcard = asked.getHost().replaceFirst("^[^.]*", "*");
        return routes.stream()
                .filter(route -> route.getHost().equals(asked.getHost())
                        || route.getHost().equals(wildcard))
                .filter(route -> (asked.getPath() + "/").startsWith(route.getPath() + "/"))
                .max(Comparator.comparing((Route route) -> route.getHost().equals(asked.getHost()))
                        .thenComparingInt(route -> route.getPath().length()));
    }

    private static List<Effect> effects(String address, Optional<Route> before, Optional<Route> after) {
        if (after.isEmpty()) {
            return List.of(new Effect(address + " no longer leads to this service.", true));
        }
        Route now = after.get();
        if (before.isEmpty()) {
            return List.of(new Effect(address + " is routed to this service, for " + audience(now) + ".", false));
        }
        Route old = before.get();
        List<Effect> effects = new ArrayList<>();
        if (!audience(old).equals(audience(now))) {
            effects.add(new Effect(
                    address + " is then for " + audience(now) + ". Today it is for " + audience(old) + ".", true));
        }
        if ((old.getTls() == Route.Tls.OFF) != (now.getTls() == Route.Tls.OFF)) {
            effects.add(
                    new Effect(address + (now.getTls() == Route.Tls.OFF ? " loses HTTPS." : " moves to HTTPS."), true));
        }
        if (!now.getRedirect().isEmpty() && !now.getRedirect().equals(old.getRedirect())) {
            effects.add(new Effect(address + " sends its clients to " + now.getRedirect() + ".", true));
        }
        return effects;
    }

    static String audience(Route route) {
        String networks = route.getAllowCount() == 0
                ? "everybody"
                : "clients in "
                        + String.join(
                                ", ", route.getAllowList().stream().sorted().toList());
        return networks + (route.getUsersSecret().isEmpty() ? "" : " with a password from " + route.getUsersSecret());
    }
}
