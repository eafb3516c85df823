package dev.muster.worker.route;

import dev.muster.net.OverlayTables;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.ServicePlan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The tasks that get requests: the same as in the routing mesh. All keys are ids of services. Pure.
 *
 * @param addresses in the ingress network
 * @param healthy the services whose tasks are not just last resorts
 */
record ReadyTasks(Map<String, Set<String>> addresses, Set<String> healthy) {
    static final ReadyTasks NONE = new ReadyTasks(Map.of(), Set.of());

    static ReadyTasks in(OverlayTables tables) {
        var networks = new HashMap<>(tables.networks());
        networks.values().removeIf(network -> !network.getNetwork().getSpec().getIngress());
        var ready = new ReadyTasks(new HashMap<>(), new HashSet<>());
        for (var ingress : NetworkTables.index(networks, List.of(), tables.endpoints(), List.of())
                .byId()
                .values()) {
            ServicePlan.serving(ingress)
                    .forEach((service, tasks) -> ready.addresses.put(
                            service,
                            tasks.stream().map(Ipv4::toString).collect(Collectors.toCollection(TreeSet::new))));
            for (var task : ingress.endpoints().values()) {
                if (task.getServing() && !task.getLastResort()) {
                    ready.healthy.add(task.getServiceId());
                }
            }
        }
        return ready;
    }

    Set<String> of(String serviceId) {
        return addresses.getOrDefault(serviceId, Set.of());
    }
}
