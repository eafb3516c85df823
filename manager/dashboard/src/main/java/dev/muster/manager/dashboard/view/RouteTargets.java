package dev.muster.manager.dashboard.view;

import dev.muster.api.service.Replicas;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/**
 * The services that "Add a route" offers: all but jobs. Pure.
 *
 * @param names the first ones
 * @param more whether there are others
 */
public record RouteTargets(List<String> names, boolean more) {
    private static final int MAX_NAMES = 60;

    public static RouteTargets of(ClusterState state, List<ServiceHealth> services) {
        var names = services.stream()
                .filter(health ->
                        !Replicas.isJob(state.service(health.id()).orElseThrow().getSpec()))
                .map(ServiceHealth::name)
                .sorted()
                .toList();
        return new RouteTargets(names.stream().limit(MAX_NAMES).toList(), names.size() > MAX_NAMES);
    }

    public static String form(String service) {
        return "/services/" + service + "/settings?add=route#routes";
    }
}
