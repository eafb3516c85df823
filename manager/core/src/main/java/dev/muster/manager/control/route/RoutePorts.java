package dev.muster.manager.control.route;

import dev.muster.api.Route;
import dev.muster.api.RouteSettings;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.route.RouteConflicts;
import dev.muster.manager.state.ClusterState;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps routes and published ports apart: both would take the same port of the hosts. Pure. */
final class RoutePorts {
    private RoutePorts() {}

    static void requireFree(RouteSettings settings, Route route, ServiceSpec service) {
        RouteConflicts.publishedPort(settings, service).ifPresent(port -> {
            throw ControlFailure.invalid("port " + port + " cannot be both published by service "
                    + service.getAnnotations().getName() + " and used for the route " + RouteConflicts.address(route)
                    + " of " + RouteConflicts.owner(route) + ": replace the published port with a route,"
                    + " or move the routes with 'muster swarm update --route-ports HTTP,HTTPS'");
        });
    }

    /** The specs of the services that hold ports, except those with these ids. */
    static Stream<ServiceSpec> services(ClusterState state, Set<String> except) {
        return state.services().values().stream()
                .filter(service -> !service.getPendingDelete() && !except.contains(service.getId()))
                .map(Service::getSpec);
    }
}
