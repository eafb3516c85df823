package dev.muster.architecture;

import dev.muster.api.call.NodeCalls;
import dev.muster.docker.cluster.ClusterRoutes;
import dev.muster.docker.cluster.DockerMembership;
import dev.muster.docker.cluster.EventRoutes;
import dev.muster.docker.container.ContainerApi;
import dev.muster.docker.container.DockerCommits;
import dev.muster.docker.container.DockerContainers;
import dev.muster.docker.image.DockerBuilds;
import dev.muster.docker.image.DockerImages;
import dev.muster.docker.image.DockerRegistries;
import dev.muster.docker.image.DockerTransfers;
import dev.muster.docker.system.DockerDiskUse;
import dev.muster.docker.system.DockerSystem;
import dev.muster.docker.volume.DockerVolumes;
import dev.muster.http.Access;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.ControlRoutes;
import dev.muster.manager.dashboard.Dashboard;
import dev.muster.manager.dashboard.DashboardContext;
import dev.muster.node.metrics.MetricsRoutes;
import dev.muster.rpc.Call;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes of a daemon, as their classes declare them. No handler is called, so none has anything to work with. */
final class DeclaredRoutes {
    /** The classes that add routes to the daemon's router. */
    static final List<Class<?>> CLASSES = List.of(
            ClusterRoutes.class,
            DockerMembership.class,
            EventRoutes.class,
            DockerContainers.class,
            DockerImages.class,
            DockerBuilds.class,
            DockerCommits.class,
            DockerRegistries.class,
            DockerTransfers.class,
            DockerDiskUse.class,
            DockerSystem.class,
            DockerVolumes.class,
            ControlRoutes.class);

    private DeclaredRoutes() {}

    /** Docker's routes, the command's calls and the metrics, by pattern and method. */
    static List<Route> ofApi() {
        var router = new Router(Access.ROOT);
        List<Route> nodeCalls = new ArrayList<>();
        try {
            for (Class<?> type : CLASSES) {
                var constructor = type.getConstructors()[0];
                Object[] arguments = Stream.of(constructor.getParameterTypes())
                        .map(parameter -> parameter == ContainerApi.class ? new ContainerApi(null, Path.of("/")) : null)
                        .toArray();
                type.getMethod("addTo", Router.class).invoke(constructor.newInstance(arguments), router);
            }
            nodeCalls.addAll(declaredBy(NodeCalls.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
        MetricsRoutes.add(router, null, null, null, null);
        return Stream.concat(router.routes().stream(), nodeCalls.stream())
                .distinct()
                .sorted(Comparator.comparing(route -> route.pattern() + " " + route.method()))
                .toList();
    }

    static List<Route> declaredBy(Class<?> calls) throws ReflectiveOperationException {
        List<Route> routes = new ArrayList<>();
        for (var method : calls.getMethods()) {
            if (method.getReturnType() == Call.class) {
                routes.add(Route.of((Call<?, ?>) method.invoke(null)));
            }
        }
        return routes;
    }

    static List<Route> ofDashboard() {
        var context = new DashboardContext(null, null, null, "", null, null);
        return new Dashboard(context, null, null, null, Optional.empty(), null).routes();
    }
}
