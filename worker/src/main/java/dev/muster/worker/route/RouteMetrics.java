package dev.muster.worker.route;

import dev.muster.api.Latencies;
import dev.muster.api.Route;
import dev.muster.api.RouteTraffic;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.LatencyHistogram;
import dev.muster.metrics.Families;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The requests of each routed service, for Prometheus and for the heartbeats. Keys are ids of services. Thread-safe. */
final class RouteMetrics {
    private final Map<String, BackendCounts> totals = new HashMap<>();
    private final Map<String, RouteTraffic> unreported = new HashMap<>();
    private final FailingRoutes failing = new FailingRoutes();
    private Map<String, Route> services = Map.of();
    private long unreportedNanos;
    private long countedNanos;

    FailingRoutes failing() {
        return failing;
    }

    /** Sets the services, and forgets all others. */
    synchronized void services(Map<String, Route> routed) {
        services = routed;
        totals.keySet().retainAll(services.keySet());
        unreported.keySet().retainAll(services.keySet());
    }

    /** Adds to the metrics. */
    synchronized void count(String serviceId, BackendCounts added) {
        if (added.requests() > 0 && services.containsKey(serviceId)) {
            totals.merge(
                    serviceId,
                    added,
                    (sum, last) -> new BackendCounts(sum.plus(last).byClass(), last.latencyMillis()));
        }
    }

    /** Adds to the next heartbeat. */
    synchronized void report(RouteTraffic added) {
        if ((added.getRequests() > 0 || added.hasCanary()) && services.containsKey(added.getServiceId())) {
            unreported.merge(added.getServiceId(), added, RouteMetrics::sum);
        }
    }

    /** Of two trials, only the later one is still of use. */
    private static RouteTraffic sum(RouteTraffic one, RouteTraffic other) {
        long requests = one.getRequests() + other.getRequests();
        double millis = (double) (one.getLatencyMs() * one.getRequests() + other.getLatencyMs() * other.getRequests());
        var sum = one.toBuilder()
                .setRequests(requests)
                .setErrors(one.getErrors() + other.getErrors())
                .setLatencyMs((int) Math.round(millis / Math.max(1, requests)))
                .setLatencies(sum(one.getLatencies(), other.getLatencies()))
                .setCanaryLatencies(sum(one.getCanaryLatencies(), other.getCanaryLatencies()));
        if (other.getCanary().getRun() > one.getCanary().getRun()) {
            sum.setCanary(other.getCanary());
        } else if (other.hasCanary()
                && other.getCanary().getRun() == one.getCanary().getRun()) {
            sum.getCanaryBuilder()
                    .setCounts(Canaries.sum(
                            one.getCanary().getCounts(), other.getCanary().getCounts()));
        }
        return sum.build();
    }

    private static Latencies sum(Latencies one, Latencies other) {
        return LatencyHistogram.of(one).add(other, 1).toMessage();
    }

    /** The reports also cover the time between these two. Counts and heartbeats each have their own pace. */
    synchronized void counted(long fromNanos, long toNanos) {
        unreportedNanos += toNanos - fromNanos;
        countedNanos = toNanos;
        failing.advance((toNanos - fromNanos) / 1_000_000);
    }

    synchronized List<RouteTraffic> take(long nowNanos) {
        int millis = Math.clamp(unreportedNanos / 1_000_000, 0, Integer.MAX_VALUE);
        int age = millis == 0 ? 0 : Math.clamp((nowNanos - countedNanos) / 1_000_000, 0, Integer.MAX_VALUE);
        var failures = failing.report();
        failures.keySet()
                .forEach(id -> unreported.putIfAbsent(
                        id, RouteTraffic.newBuilder().setServiceId(id).build()));
        var traffic = unreported.values().stream()
                .map(one -> one.toBuilder()
                        .setSpanMs(millis)
                        .setAgeMs(age)
                        .addAllFailures(failures.getOrDefault(one.getServiceId(), List.of()))
                        .build())
                .toList();
        unreportedNanos = 0;
        unreported.clear();
        return traffic;
    }

    synchronized void addTo(Families to) {
        var requests = to.counter(
                "muster_route_requests_total",
                "Requests for a service's routes, by status class",
                "stack",
                "service",
                "code");
        var latency = to.gauge(
                "muster_route_latency_seconds",
                "Mean time to the response headers, for recent requests",
                "stack",
                "service");
        services.forEach((id, route) -> {
            var counts = totals.getOrDefault(id, BackendCounts.NONE);
            var stack = route.getStack();
            var name = route.getServiceName();
            for (int i = 0; i < BackendCounts.CLASSES.size(); i++) {
                requests.add(counts.byClass().get(i), stack, name, BackendCounts.CLASSES.get(i));
            }
            if (counts.requests() > 0) {
                latency.add(counts.latencyMillis() / 1000, stack, name);
            }
        });
    }
}
