package dev.muster.manager.node.usage;

import dev.muster.api.RouteTraffic;
import dev.muster.api.ServiceUsageRequest;
import dev.muster.api.ServiceUsageResponse;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The histories of all services. Steps follow the leader's wall clock, so that they are the same on all managers and match
 * the times of deploys. A step in which this manager did not hear the nodes throughout is a gap. Thread-safe.
 */
final class ServiceRecords {
    /** Further services get no history until others are removed. */
    static final int MAX_SERVICES = 10_000;

    /** What a page of the histories may exceed by one service, as {@link UsageCopier#TASKS_PER_CALL}. */
    private static final int PAGE_BYTES = 300_000;

    private static final long STEP_MILLIS = ServiceRecord.STEP_SECONDS * 1000L;

    /** A request is reported after the proxy's next count, with the node's next heartbeat. This is added to its period. */
    private static final long LATE_MILLIS = 5000;

    /** With slower heartbeats, too many steps would be open. Requests then have no history. */
    private static final Duration MAX_PERIOD = Duration.ofSeconds(25);

    /** No proxy answers this many between two heartbeats. */
    private static final long MAX_REPORTED = 1_000_000_000;

    private final NavigableMap<String, ServiceRecord> services = new TreeMap<>();
    private final ServiceRecord all = new ServiceRecord();

    /** From the monotonic clock to the wall clock. */
    private long offsetMillis;

    private boolean ticked;
    private boolean hearing;
    private long heardMillis;
    private Duration period = Duration.ZERO;
    private long firstOpen;
    private long measured;
    private long untilSecond;

    ServiceRecords() {
        services.put(ServiceUsage.ALL_ROUTES, all);
    }

    /**
     * Takes every heartbeat. A report is spread over the time in which it was counted, or a steady load would look uneven.
     *
     * @param millis on the monotonic clock
     */
    synchronized void report(long millis, Duration period, List<RouteTraffic> reports) {
        if (!ticked) {
            return;
        }
        long now = millis + offsetMillis;
        this.period = period;
        heardMillis = millis;
        if (!hearing) {
            hearing = true;
            firstOpen = now / STEP_MILLIS + 1;
        }
        for (var report : reports) {
            var record = services.get(report.getServiceId());
            if (!isPlausible(report) || period.compareTo(MAX_PERIOD) > 0) {
                continue;
            }
            long end = now - Math.max(0, report.getAgeMs());
            long span = report.getSpanMs() > 0 ? report.getSpanMs() : Math.max(1, period.toMillis());
            for (long step = Math.max(firstOpen, (end - span) / STEP_MILLIS); step * STEP_MILLIS < end; step++) {
                long within = Math.min(end, (step + 1) * STEP_MILLIS) - Math.max(end - span, step * STEP_MILLIS);
                all.addWhole(step, report, (double) within / span);
                if (record != null) {
                    record.add(step, report, (double) within / span);
                }
            }
            if (record != null && report.hasCanary()) {
                record.addToTrial(report);
            }
        }
    }

    private static boolean isPlausible(RouteTraffic report) {
        var trial = report.getCanary().getCounts();
        return !report.getServiceId().equals(ServiceUsage.ALL_ROUTES)
                && isPlausible(report.getRequests(), report.getErrors())
                && isPlausible(trial.getRequests(), trial.getErrors())
                && isPlausible(trial.getStableRequests(), trial.getStableErrors());
    }

    private static boolean isPlausible(long requests, long errors) {
        return 0 <= errors && errors <= requests && requests <= MAX_REPORTED;
    }

    /**
     * Follows the services of the state, and records the steps that have ended. One thread, every few seconds.
     *
     * @param tasks is asked once in a step, and without the lock, for which heartbeats wait
     */
    void tick(ClusterState state, Instant now, long millis, boolean leads, Supplier<Map<String, TaskSums>> tasks) {
        long ended = now.toEpochMilli() / STEP_MILLIS - 1;
        if (advance(state, now.toEpochMilli(), millis, leads) && ended != measured) {
            measured = ended;
            tasks.get().forEach((id, sums) -> put(id, ended, sums));
        }
    }

    private synchronized void put(String id, long step, TaskSums sums) {
        var record = services.get(id);
        if (record != null) {
            sums.putInto(record, step);
        }
    }

    /** Whether the nodes report here. */
    private synchronized boolean advance(ClusterState state, long now, long millis, boolean leads) {
        boolean jumped = Math.abs(now - millis - offsetMillis) > LATE_MILLIS;
        offsetMillis = now - millis;
        ticked = true;
        services.keySet()
                .removeIf(id ->
                        !id.equals(ServiceUsage.ALL_ROUTES) && state.service(id).isEmpty());
        // The others keep the services that the leader has chosen.
        for (String id : leads ? state.services().keySet() : List.<String>of()) {
            if (!isFull()) {
                services.computeIfAbsent(id, _ -> new ServiceRecord());
            }
        }
        long delay = period.toMillis() + LATE_MILLIS;
        if (!leads || jumped || millis - heardMillis > delay) {
            hearing = false;
            services.values().forEach(ServiceRecord::abandon);
        }
        for (; hearing && (firstOpen + 1) * STEP_MILLIS + delay <= now; firstOpen++) {
            if (period.compareTo(MAX_PERIOD) <= 0) {
                services.forEach((id, record) -> record.close(
                        firstOpen,
                        id.equals(ServiceUsage.ALL_ROUTES)
                                || !state.routes().ofService(id).isEmpty()));
            }
            untilSecond = (firstOpen + 1) * ServiceRecord.STEP_SECONDS;
        }
        return hearing;
    }

    private boolean isFull() {
        return services.size() > MAX_SERVICES;
    }

    synchronized ServiceUsageResponse read(ServiceUsageRequest request) {
        var response = ServiceUsageResponse.newBuilder().setUntil(untilSecond).setFull(isFull());
        boolean paged = request.getServiceIdsCount() == 0;
        int bytes = 0;
        for (String id : paged ? services.tailMap(request.getAfterId(), false).keySet() : request.getServiceIdsList()) {
            var record = services.get(id);
            if (record != null) {
                var steps = record.since(request.getSince());
                response.putServices(id, steps);
                bytes += id.length() + steps.getSerializedSize();
            }
            if (paged && bytes > PAGE_BYTES) {
                return response.setLastId(id).build();
            }
        }
        return response.build();
    }

    /** Takes the leader's steps. */
    synchronized void fill(ServiceUsageResponse response) {
        untilSecond = response.getUntil();
        response.getServicesMap().forEach((id, steps) -> {
            if (!isFull() || services.containsKey(id)) {
                services.computeIfAbsent(id, _ -> new ServiceRecord()).fill(steps);
            }
        });
    }
}
