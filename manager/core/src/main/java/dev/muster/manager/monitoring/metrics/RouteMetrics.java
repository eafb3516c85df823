package dev.muster.manager.monitoring.metrics;

import dev.muster.api.Route;
import dev.muster.api.RouteStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.route.RouteStatuses;
import dev.muster.manager.route.VirtualHosts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.metrics.Families;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/** Metrics of routes and their certificates. The nodes have those of the requests. Pure. */
public final class RouteMetrics {
    /** A renewal takes seconds, or minutes with DNS. One that is this late is not being tried. */
    private static final Duration OVERDUE = Duration.ofHours(1);

    private RouteMetrics() {}

    public static void add(ClusterState state, Instant now, Families to) {
        var works = to.gauge(
                "muster_route_works", "1 if every serving node answers the route", "route", "stack", "service");
        var troubleFirst = RouteStatuses.all(state, now).stream()
                .sorted(Comparator.comparing(status -> status.getProblemsCount() == 0))
                .limit(OwnLabels.MAX)
                .toList();
        // Samples with the same labels would be added up.
        var routes = new HashSet<List<String>>();
        var hosts = new HashSet<String>();
        for (var status : troubleFirst) {
            var route = status.getRoute();
            var address = route.getHost() + route.getPath();
            if (!isStopped(status) && routes.add(List.of(address, route.getServiceName()))) {
                var stack = state.service(route.getServiceId())
                        .map(StackDeploys::stackOf)
                        .orElse("");
                works.add(status.getWorks() ? 1 : 0, address, stack, route.getServiceName());
            }
            if (status.hasExpiresAt() && hosts.add(route.getHost())) {
                addCertificate(state, status, now, to);
            }
        }
    }

    /** A stop is wanted, and must not raise an alert. */
    private static boolean isStopped(RouteStatus status) {
        return status.getDesiredTasks() == 0 && status.getRoute().getRedirect().isEmpty();
    }

    private static void addCertificate(ClusterState state, RouteStatus status, Instant now, Families to) {
        // A route that has lost a conflict may name another kind of certificate than the one in use.
        var route = VirtualHosts.routes(state, status.getRoute().getHost()).stream()
                .findFirst()
                .orElse(status.getRoute());
        var tls = LetterCase.lower(route.getTls().name());
        to.gauge(
                        "muster_route_certificate_expiry_timestamp_seconds",
                        "When a host's certificate expires",
                        "host",
                        "tls")
                .add(status.getExpiresAt().getSeconds(), route.getHost(), tls);
        if (route.getTls() != Route.Tls.SECRET) {
            var certificate = HostCertificates.of(state, route);
            boolean failing = !certificate.getProblem().isEmpty()
                    || now.isAfter(Timestamps.instant(certificate.getRenewAt()).plus(OVERDUE));
            to.gauge(
                            "muster_route_certificate_renewal_failing",
                            "1 if the renewal has failed or is overdue",
                            "host",
                            "tls")
                    .add(failing ? 1 : 0, route.getHost(), tls);
        }
    }
}
