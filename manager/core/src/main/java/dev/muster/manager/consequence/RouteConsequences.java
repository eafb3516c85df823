package dev.muster.manager.consequence;

import dev.muster.api.Consequence;
import dev.muster.api.Route;
import dev.muster.api.Service;
import dev.muster.api.service.Replicas;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.RouteIndex;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Who gains or loses access at the addresses of one service's routes. Other services may serve them too. Pure.
 *
 * @param state after the change
 */
record RouteConsequences(RouteIndex before, ClusterState state, ServiceChange change) {

    List<Consequence> list() {
        var after = state.routes();
        var addresses = new TreeMap<String, Route>();
        Stream.concat(before.ofService(change.id()).stream(), after.ofService(change.id()).stream())
                .forEach(route -> addresses.put(address(route), route));
        var found = new ArrayList<Consequence>();
        addresses.forEach((address, route) -> found.addAll(at(address, serving(before, route), serving(after, route))));
        return found;
    }

    private static String address(Route route) {
        return route.getHost() + route.getPath();
    }

    /** The routes that get the requests for the address of another: the host's own before a wildcard, then the longest path. */
    private static List<Route> serving(RouteIndex routes, Route asked) {
        var matching = Stream.of(asked.getHost(), asked.getHost().replaceFirst("^[^.]*", "*"))
                .distinct()
                .flatMap(host -> routes.ofHost(host).stream())
                .filter(route -> (asked.getPath() + "/").startsWith(route.getPath() + "/"))
                .toList();
        var best = matching.stream()
                .max(Comparator.comparing((Route route) -> route.getHost().equals(asked.getHost()))
                        .thenComparingInt(route -> route.getPath().length()))
                .map(RouteConsequences::address)
                .orElse("");
        return matching.stream().filter(route -> address(route).equals(best)).toList();
    }

    private List<Consequence> at(String address, List<Route> old, List<Route> now) {
        if (now.isEmpty()) {
            return List.of(change.loss(Consequence.Type.ROUTE_ENDS, address, address + " is no longer served"));
        }
        if (old.isEmpty()) {
            var text = address + " is routed to " + services(now) + ", for " + RouteAudience.of(now.getFirst());
            return List.of(change.note(Consequence.Type.ROUTE_BEGINS, address, text));
        }
        var found = new ArrayList<>(access(address, old.getFirst(), now.getFirst()));
        if (now.getFirst().getRedirect().isEmpty()
                && wantsTasks(change.before())
                && !wantsTasks(change.after())
                && now.stream()
                        .noneMatch(route -> state.serviceNamed(route.getServiceName())
                                .filter(RouteConsequences::wantsTasks)
                                .isPresent())) {
            found.add(narrows(address, "has no task left to answer its requests"));
        }
        boolean fallsBack = !address(now.getFirst()).equals(address);
        if (!services(old).equals(services(now))) {
            var text = address + " leads to " + services(now) + " instead of " + services(old);
            found.add(
                    fallsBack
                            ? change.loss(Consequence.Type.ROUTE_CHANGES, address, text)
                            : change.note(Consequence.Type.ROUTE_CHANGES, address, text));
        } else if (fallsBack) {
            var text = address + " is served by the route " + address(now.getFirst());
            found.add(change.note(Consequence.Type.ROUTE_CHANGES, address, text));
        }
        return found;
    }

    private static boolean wantsTasks(Service service) {
        var spec = service.getSpec();
        return !service.hasStopped() && (!Replicas.isReplicated(spec) || Replicas.of(spec) > 0);
    }

    private static String services(List<Route> routes) {
        return Words.list(
                routes.stream().map(Route::getServiceName).distinct().sorted().toList());
    }

    private List<Consequence> access(String address, Route old, Route now) {
        var found = new ArrayList<Consequence>();
        if (!old.getUsersSecret().equals(now.getUsersSecret())) {
            found.add(
                    now.getUsersSecret().isEmpty()
                            ? opens(address, "no longer asks for a password")
                            : narrows(address, "asks for a password from " + now.getUsersSecret()));
        }
        if (!Set.copyOf(old.getAllowList()).equals(Set.copyOf(now.getAllowList()))) {
            found.add(
                    now.getAllowCount() == 0
                            ? opens(address, "is open to all addresses")
                            : narrows(
                                    address,
                                    "is for " + RouteAudience.networks(now) + " instead of "
                                            + RouteAudience.networks(old)));
        }
        if (old.getTls() != Route.Tls.OFF && now.getTls() == Route.Tls.OFF) {
            found.add(opens(address, "loses HTTPS"));
        } else if (old.getTls() == Route.Tls.OFF && now.getTls() != Route.Tls.OFF) {
            found.add(change.note(Consequence.Type.ROUTE_CHANGES, address, address + " moves to HTTPS"));
        }
        if (!now.getRedirect().isEmpty() && !now.getRedirect().equals(old.getRedirect())) {
            found.add(narrows(address, "sends its clients to " + now.getRedirect()));
        }
        return found;
    }

    private Consequence opens(String address, String how) {
        return change.loss(Consequence.Type.ROUTE_OPENS, address, address + " " + how);
    }

    /** Some clients no longer get what they got. */
    private Consequence narrows(String address, String how) {
        return change.loss(Consequence.Type.ROUTE_CHANGES, address, address + " " + how);
    }
}
