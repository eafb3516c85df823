package dev.muster.docker.cluster;

import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * Routes of the Docker-compatible API for cluster objects. A change uses the same control call, with the same checks,
 * as the {@code muster} command.
 */
public final class ClusterRoutes {
    private final Supplier<Control> control;
    private final NodeNetworks networksHere;
    private final InstantSource clock;

    /**
     * Creates the routes. The supplier is called for each request.
     *
     * @param control throws the error for the caller while this node is not a manager
     */
    public ClusterRoutes(Supplier<Control> control, NodeNetworks networksHere, InstantSource clock) {
        this.control = control;
        this.networksHere = networksHere;
        this.clock = clock;
    }

    public void addTo(Router router) {
        var routes = new DockerRoutes(router, control);
        ServiceRoutes.add(routes);
        LogRoutes.add(routes);
        new NetworkRoutes(networksHere, clock).addTo(routes);
        PayloadRoutes.add(routes);
        SwarmRoutes.add(routes);
    }
}
