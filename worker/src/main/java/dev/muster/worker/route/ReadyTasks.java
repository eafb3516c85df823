package dev.muster.worker.route;

import dev.muster.net.OverlayTables;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.NetworkTables;
import dev.muster.net.plan.ServicePlan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The tasks that get requests: the same as in the routing mesh. All keys are ids of services. Pure.
 *
 * @param servers weights by address in the ingress network
 * @param previews the same for the canaries alone
 * @param runs the trials that have serving canaries
 * @param healthy the services whose tasks are not just last resorts
 */
record ReadyTasks(
        Map<String, Map<String, Integer>> servers,
        Map<String, Map<String, Integer>> previews,
        Map<String, Long> runs,
        Set<String> healthy) {
    static final ReadyTasks NONE = new ReadyTasks(Map.of(), Map.of(), Map.of(), Set.of());

    static ReadyTasks in(OverlayTables tables) {
        var networks = new HashMap<>(tables.networks());
        networks.values().removeIf(network -> !network.getNetwork().getSpec().getIngress());
        var ready = new ReadyTasks(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashSet<>());
        for (var ingress : NetworkTables.index(networks, List.of(), tables.endpoints(), List.of())
                .byId()
                .values()) {
            ServicePlan.serving(ingress)
                    .forEach((service, target) -> ready.servers.put(service, ServerWeights.of(target)));
            ServicePlan.canaries(ingress)
                    .forEach((service, tasks) ->
                            ready.previews.put(service, ServerWeights.of(new Balance.Target(tasks, 0))));
            for (var task : ingress.endpoints().values()) {
                if ((task.getServing() || ServicePlan.hasShare(task)) && !task.getLastResort()) {
                    ready.healthy.add(task.getServiceId());
                }
                if (task.getCanary().getServing()) {
                    ready.runs.put(task.getServiceId(), task.getCanary().getRun());
                }
            }
        }
        return ready;
    }

    Map<String, Integer> of(String serviceId) {
        return servers.getOrDefault(serviceId, Map.of());
    }

    Map<String, Integer> canariesOf(String serviceId) {
        return previews.getOrDefault(serviceId, Map.of());
    }

    boolean hasSameCanaries(ReadyTasks other) {
        return previews.equals(other.previews) && runs.equals(other.runs);
    }
}
