package dev.muster.manager.node.usage;

import dev.muster.api.Ids;
import dev.muster.api.RouteTraffic;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The requests a second on one node between its last two heartbeats. A window of fixed length has one heartbeat more or
 * less at times, which autoscaling would take for a change of load. One thread at a time.
 */
final class RequestRates {
    /** Nodes count every two seconds. With a shorter period some heartbeats are empty, and the others must make up for it. */
    private static final Duration MIN_PERIOD_FOR_SPANS = Duration.ofSeconds(3);

    /** By {@link Ids#number}. Arrays, because thousands of nodes may each report hundreds of services. */
    private long[] services = {};

    private double[] rates = {};
    private long lastNanos;

    /** @param continued whether the previous heartbeat came here too; if not, the requests cover an unknown time */
    void report(long nanos, Duration period, boolean continued, List<RouteTraffic> reports) {
        double seconds = Math.max(nanos - lastNanos, period.toNanos() / 2) / 1e9;
        lastNanos = nanos;
        int count = continued ? Math.min(reports.size(), TrafficWindow.MAX_SERVICES) : 0;
        services = new long[count];
        rates = new double[count];
        for (int i = 0; i < count; i++) {
            services[i] = Ids.number(reports.get(i).getServiceId());
            int spanMillis = period.compareTo(MIN_PERIOD_FOR_SPANS) < 0
                    ? 0
                    : reports.get(i).getSpanMs();
            rates[i] = Math.max(0, reports.get(i).getRequests()) / (spanMillis > 0 ? spanMillis / 1e3 : seconds);
        }
    }

    /** Adds to the sums of those services that the map has. */
    void addTo(Map<Long, Double> sums) {
        for (int i = 0; i < services.length; i++) {
            double rate = rates[i];
            sums.computeIfPresent(services[i], (_, sum) -> sum + rate);
        }
    }
}
