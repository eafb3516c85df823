package dev.muster.manager.dashboard.view;

import dev.muster.api.Cluster;
import dev.muster.api.HostCertificate;
import dev.muster.api.Meta;
import dev.muster.api.Node;
import dev.muster.api.Route;
import dev.muster.api.RouteStatus;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.route.RouteStatuses;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.usage.UsageView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether a route works. It is no problem while its service is stopped or starts its first task. Pure.
 *
 * @param since the last change of what the route depends on; the beginning of its trouble is not stored
 */
public record RouteHealth(RouteStatus status, Mark mark, Instant since) {
    static final String SEVERAL = "Several routes need attention.";

    private static final int MAX_PROBLEMS = 50;

    /** All routes, the worst first. */
    static List<RouteHealth> all(ClusterState state, UsageView usage, List<ServiceHealth> services, Instant now) {
        List<RouteStatus> routes = RouteStatuses.all(state, now);
        if (routes.isEmpty()) {
            return List.of();
        }
        Map<String, ServiceHealth> byId = services.stream().collect(Collectors.toMap(ServiceHealth::id, one -> one));
        Optional<Meta> proxy = failingProxies(state).map(Node::getMeta).findFirst();
        return routes.stream()
                .map(status -> RouteStatuses.withErrors(status, usage.traffic()))
                .map(status -> new RouteHealth(
                        status,
                        mark(
                                status,
                                Optional.ofNullable(byId.get(status.getRoute().getServiceId()))),
                        lastChange(state, status.getRoute(), proxy).orElse(now)))
                .sorted(Comparator.comparing((RouteHealth route) -> route.mark != Mark.BAD)
                        .thenComparing(route -> route.mark != Mark.WARN)
                        .thenComparing(route -> route.mark != Mark.RUN))
                .toList();
    }

    static Stream<Node> failingProxies(ClusterState state) {
        return RouteNodes.serving(state).stream()
                .filter(node -> !node.getDescription().getProxy().getProblem().isEmpty());
    }

    private static Mark mark(RouteStatus status, Optional<ServiceHealth> service) {
        if (status.getRoute().getRedirect().isEmpty() && status.getReadyTasks() == 0 && service.isPresent()) {
            if (service.get().isStopped() || (status.getRoute().getPreview() && status.getProblemsCount() == 0)) {
                return Mark.OFF;
            }
            if (service.get().mark() == Mark.RUN) {
                return Mark.RUN;
            }
        }
        return !status.getWorks() ? Mark.BAD : status.getProblemsCount() > 0 ? Mark.WARN : Mark.OK;
    }

    private static Optional<Instant> lastChange(ClusterState state, Route route, Optional<Meta> proxy) {
        return Stream.of(
                        state.service(route.getServiceId())
                                .map(Service::getMeta)
                                .or(() -> state.cluster().map(Cluster::getMeta)),
                        HostCertificates.id(route)
                                .map(id -> state.certificates().get(id))
                                .map(HostCertificate::getMeta),
                        proxy)
                .flatMap(Optional::stream)
                .map(meta -> Timestamps.instant(meta.getUpdatedAt()))
                .max(Comparator.naturalOrder());
    }

    /** The problems of the first of these routes that are in trouble. */
    static List<Problem> problems(Stream<RouteHealth> routes, Instant now) {
        return routes.filter(route -> route.mark.isTrouble())
                .limit(MAX_PROBLEMS)
                .map(route -> new Problem(
                        new Age(route.since, now),
                        route.mark,
                        route.address(),
                        "/routes?q=" + route.route().getHost(),
                        route.predicate(),
                        "Reason: " + route.reason() + ".",
                        List.of(),
                        ""))
                .toList();
    }

    public Route route() {
        return status.getRoute();
    }

    public String address() {
        return route().getHost() + route().getPath();
    }

    /** What follows its address in a sentence. */
    public String predicate() {
        return switch (mark) {
            case OK -> "works";
            case WARN -> "needs attention";
            case BAD -> "does not work";
            case RUN -> "is starting";
            case OFF, NEUTRAL -> route().getPreview() ? "has no canary" : "is stopped";
        };
    }

    /** All its problems. One may begin with the name of a node, which must keep its case. */
    public String reason() {
        return String.join("; ", status.getProblemsList());
    }

    /** The state of its certificate, without the cause, which {@link #reason} has. */
    public String certificate() {
        return status.getCertificate().split(":", 2)[0];
    }

    /** What the route does with a request: {@code port 80, weight 5}. */
    public String target() {
        return route().getRedirect().isEmpty()
                ? "port " + route().getPort() + (route().getPreview() ? ", preview" : "")
                        + (route().hasWeight() ? ", weight " + route().getWeight() : "")
                : "redirects to " + route().getRedirect();
    }
}
