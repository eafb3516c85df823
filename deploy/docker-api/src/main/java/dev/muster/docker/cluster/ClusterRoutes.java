package dev.muster.docker.cluster;

import dev.muster.docker.request.DockerRouter;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * Routes of the Docker-compatible API for cluster objects. A change uses the same control call, with the same checks,
 * as the {@code muster} command.
 *
 * @param control called for each request; throws the error for the caller while this node is not a manager
 */
public record ClusterRoutes(Supplier<Control> control, NodeNetworks networksHere, InstantSource clock) {

    public void addTo(Router router) {
        var routes = new ManagerRoutes(new DockerRouter(router), control);
        ServiceRoutes.add(routes);
        LogRoutes.add(routes);
        new NetworkRoutes(routes, networksHere, clock).add();
        PayloadRoutes.add(routes);
        SwarmRoutes.add(routes);
    }
}
