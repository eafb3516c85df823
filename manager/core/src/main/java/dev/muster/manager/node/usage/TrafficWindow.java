package dev.muster.manager.node.usage;

import dev.muster.api.RouteTraffic;
import dev.muster.api.ServiceTraffic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The requests that all nodes have reported for each service in the last minute. Thread-safe. */
final class TrafficWindow {
    /** The default period of heartbeats, so that a step has about one report of each node. */
    private static final int STEP_SECONDS = 5;

    private static final int STEPS = 12;

    /** With the limit on ids, this keeps a broken agent from filling the leader's memory. */
    static final int MAX_SERVICES = 10_000;

    private static final int MAX_ID_LENGTH = 64;

    /** @param millis the latency of all requests together */
    private record Sum(double requests, double errors, double millis) {
        static Sum of(RouteTraffic report) {
            double requests = (double) report.getRequests();
            return new Sum(
                    requests,
                    Math.clamp((double) report.getErrors(), 0, requests),
                    requests * Math.max(0, report.getLatencyMs()));
        }

        Sum plus(Sum other) {
            return new Sum(requests + other.requests, errors + other.errors, millis + other.millis);
        }

        boolean mostlyFails() {
            return 2 * errors > requests;
        }

        ServiceTraffic.Builder over(int seconds) {
            return ServiceTraffic.newBuilder()
                    .setRequestsPerSecond(requests / seconds)
                    .setErrorsPerSecond(errors / seconds)
                    .setLatencyMs(millis / requests);
        }
    }

    private final NavigableMap<Integer, Map<String, Sum>> steps = new TreeMap<>();

    /** The first whole step since heartbeats began to arrive. A new leader must not count earlier time as idle. */
    private int firstStep;

    private int freshUntil = -1;

    /**
     * Takes every heartbeat, also one without traffic.
     *
     * @param freshUntil if no heartbeat arrives by this second, the nodes report to another manager
     */
    synchronized void report(int second, int freshUntil, List<RouteTraffic> reports) {
        int step = second / STEP_SECONDS;
        if (second > this.freshUntil) {
            firstStep = step + 1;
        }
        this.freshUntil = freshUntil;
        steps.headMap(step - STEPS).clear();
        for (var report : reports) {
            var sums = steps.computeIfAbsent(step, _ -> new HashMap<>());
            if (report.getRequests() > 0 && report.getServiceId().length() <= MAX_ID_LENGTH) {
                add(sums, report.getServiceId(), Sum.of(report));
            }
        }
    }

    /** The rates over the whole steps before this second, by service id. */
    synchronized Map<String, ServiceTraffic> rates(int second) {
        int end = second / STEP_SECONDS;
        int begin = Math.max(firstStep, end - STEPS);
        if (second > freshUntil || begin >= end) {
            return Map.of();
        }
        var sums = new HashMap<String, Sum>();
        steps.subMap(begin, end).values().forEach(step -> step.forEach((id, sum) -> add(sums, id, sum)));
        var rates = new HashMap<String, ServiceTraffic>();
        sums.forEach((id, sum) -> rates.put(
                id,
                sum.over((end - begin) * STEP_SECONDS)
                        .setRecovered(
                                sum.mostlyFails() && !latest(id, begin, end).mostlyFails())
                        .build()));
        return rates;
    }

    /** The last two steps in which the service had requests. */
    private Sum latest(String id, int begin, int end) {
        return steps.subMap(begin, true, end, false).descendingMap().values().stream()
                .flatMap(step -> Stream.ofNullable(step.get(id)))
                .limit(2)
                .reduce(new Sum(0, 0, 0), Sum::plus);
    }

    private static void add(Map<String, Sum> sums, String id, Sum sum) {
        if (sums.size() < MAX_SERVICES || sums.containsKey(id)) {
            sums.merge(id, sum, Sum::plus);
        }
    }
}
