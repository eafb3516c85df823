package dev.muster.manager.dashboard.view;

import com.google.protobuf.Timestamp;
import dev.muster.api.Node;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ChangedServices;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.usage.UsageView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data that all pages share at one moment. Pure.
 *
 * @param services the health of each service: those with problems first, then by name
 * @param routes the health of each route, the worst first
 * @param failures task failures of the last hour, by service id
 */
public record PageModel(
        ClusterState state,
        UsageView usage,
        Instant now,
        List<ServiceHealth> services,
        List<RouteHealth> routes,
        Map<String, Failures> failures) {

    private static final Comparator<ServiceHealth> TROUBLE_FIRST =
            Comparator.comparingInt(PageModel::rank).thenComparing(ServiceHealth::name);

    public static PageModel of(ClusterState state, UsageView usage, Instant now) {
        return new PageModel(ClusterState.EMPTY, usage, now, List.of(), List.of(), Map.of())
                .next(state, usage, now, Map.of());
    }

    /** A later moment. Unchanged services are not evaluated again. */
    public PageModel next(ClusterState later, UsageView usageThen, Instant then, Map<String, Failures> failuresThen) {
        Set<String> changed = ChangedServices.between(state, later);
        Set<Node> failedBefore = new HashSet<>(Nodes.failing(state));
        Set<Node> failing = new HashSet<>(Nodes.failing(later));
        Stream.concat(failedBefore.stream(), failing.stream())
                .filter(node -> failedBefore.contains(node) != failing.contains(node))
                .flatMap(node -> later.tasksByNode(node.getId()).values().stream())
                .forEach(task -> changed.add(task.getServiceId()));
        List<ServiceHealth> health = new ArrayList<>(services.size());
        for (ServiceHealth known : services) {
            if (!then.isBefore(known.validUntil())) {
                changed.add(known.id());
            } else if (!changed.contains(known.id())) {
                health.add(known);
            }
        }
        for (String id : changed) {
            later.service(id)
                    .filter(service -> !service.getPendingDelete())
                    .ifPresent(service -> health.add(ServiceHealth.of(later, service, then)));
        }
        List<RouteHealth> routesThen = RouteHealth.all(later, usageThen, health, then);
        Map<String, List<RouteHealth>> byService = routesThen.stream()
                .collect(Collectors.groupingBy(one -> one.route().getServiceId()));
        health.replaceAll(service -> service.with(byService.getOrDefault(service.id(), List.of())));
        // Those that were kept are in order already, which the sort makes use of.
        health.sort(TROUBLE_FIRST);
        return new PageModel(later, usageThen, then, Collections.unmodifiableList(health), routesThen, failuresThen);
    }

    /** By mark, then those that are short of tasks, then those that are healthy. */
    private static int rank(ServiceHealth service) {
        int byMark = switch (service.mark()) {
            case BAD -> 0;
            case WARN -> 1;
            case RUN -> 2;
            case OK, OFF, NEUTRAL -> 3;
        };
        return byMark * 4 + (service.isShort() ? 0 : 2) + (service.mark() == Mark.OK ? 0 : 1);
    }

    Age age(Timestamp at) {
        return new Age(Timestamps.instant(at), now);
    }

    /** The failures of one service. */
    Failures failures(String serviceId) {
        return failures.getOrDefault(serviceId, Failures.NONE);
    }
}
