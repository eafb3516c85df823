package dev.muster.manager.route;

import dev.muster.api.Reason;
import dev.muster.api.Route;
import dev.muster.api.RouteFailure;
import dev.muster.api.RouteStatus;
import dev.muster.api.ServiceTraffic;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What requests show about routes whose tasks are ready. Each node judges each route. The sum for a whole service also
 * covers quiet sites. Pure.
 *
 * @param byService the requests of the last minute
 */
public record RouteFailures(ClusterState state, Map<String, ServiceTraffic> byService, Instant now) {
    /** Three in a minute. A single error on a quiet site is not an outage. */
    private static final double MIN_ERRORS_PER_SECOND = 0.05;

    /** Until then, the latest errors that were counted are the proxy's own, from before the first task was ready. */
    private static final Duration COUNTED_AFTER = Duration.ofSeconds(20);

    /** Whether some route of the service may have a problem. */
    public static boolean anyIn(ServiceTraffic traffic) {
        return mostlyFails(traffic) || traffic.getFailuresCount() > 0;
    }

    private static boolean mostlyFails(ServiceTraffic traffic) {
        return 2 * traffic.getErrorsPerSecond() > traffic.getRequestsPerSecond() && !traffic.getRecovered();
    }

    public RouteStatus addTo(RouteStatus status) {
        var route = status.getRoute();
        if (!status.getWorks() || !route.getRedirect().isEmpty() || route.getPreview()) {
            return status;
        }
        return problem(route)
                .map(problem -> status.toBuilder()
                        .setWorks(false)
                        .clearProblems()
                        .addProblems(problem)
                        .addAllProblems(status.getProblemsList())
                        .setReason(Reason.newBuilder().setCode(Reason.Code.REQUESTS_FAIL))
                        .build())
                .orElse(status);
    }

    private Optional<String> problem(Route route) {
        var failure = failure(route);
        if (failure.getConfirmed() && hadTask(route, now.minusSeconds(failure.getLastSeconds()))) {
            return Optional.of("most requests through " + nodes(failure)
                    + (failure.getHangs()
                            ? " get no answer in time: check the service, what it depends on, and the network to its tasks"
                            : " fail: check the service's logs, the route's protocol, and the network to its tasks"));
        }
        var traffic = traffic(route);
        boolean onlyOthersFail = failure.getNodes() == 0 && traffic.getFailuresCount() > 0;
        if (mostlyFails(traffic)
                && traffic.getErrorsPerSecond() >= MIN_ERRORS_PER_SECOND
                && !onlyOthersFail
                && hadTask(route, now)) {
            return Optional.of(
                    "most requests to its service failed in the last minute: check its logs, and the route's protocol");
        }
        return Optional.empty();
    }

    /** When its requests began to fail; now if no node says so. */
    public Instant since(Route route) {
        return now.minusSeconds(failure(route).getFirstSeconds());
    }

    /** Whether its service has answered requests, and no node has doubts about this route. */
    public boolean isAnswering(Route route) {
        return traffic(route).getRequestsPerSecond() > 0 && !isInDoubt(route);
    }

    /** Whether requests have failed, even if they are too few or too old for a problem. */
    public boolean isInDoubt(Route route) {
        return failure(route).getNodes() > 0
                || (mostlyFails(traffic(route)) && traffic(route).getFailuresCount() == 0);
    }

    private ServiceTraffic traffic(Route route) {
        return byService.getOrDefault(route.getServiceId(), ServiceTraffic.getDefaultInstance());
    }

    private RouteFailure failure(Route route) {
        return traffic(route).getFailuresList().stream()
                .filter(one -> one.getRoute().equals(route.getHost() + route.getPath() + "/"))
                .findFirst()
                .orElse(RouteFailure.getDefaultInstance());
    }

    private boolean hadTask(Route route, Instant then) {
        return state.tasksByService(route.getServiceId()).stream()
                .filter(TaskStates::up)
                .anyMatch(task -> !then.isBefore(
                        Timestamps.instant(task.getStatus().getAppliedAt()).plus(COUNTED_AFTER)));
    }

    private String nodes(RouteFailure failure) {
        var names = failure.getNodeIdsList().stream()
                .map(id -> NodeName.of(state, id))
                .sorted()
                .toList();
        return failure.getNodes() > names.size() ? failure.getNodes() + " nodes" : Words.list(names);
    }
}
