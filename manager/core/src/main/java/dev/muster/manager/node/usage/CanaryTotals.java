package dev.muster.manager.node.usage;

import dev.muster.api.CanaryCounts;
import dev.muster.api.CanaryTraffic;
import dev.muster.api.RouteTraffic;
import dev.muster.api.Service;
import dev.muster.api.service.Canaries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The sums of what all proxies have reported about each trial, since it was first asked for. Thread-safe. */
public final class CanaryTotals {
    /** Beyond this, the trial that has not been asked for the longest is forgotten. */
    static final int MAX_SERVICES = 10_000;

    /** No proxy answers this many between two heartbeats. A broken agent must not make a sum overflow. */
    private static final long MAX_REPORTED = 1_000_000_000;

    private final SequencedMap<String, CanaryTraffic.Builder> byService = new LinkedHashMap<>();

    /** The first call for a trial begins its count, with what an earlier leader has stored. */
    public synchronized CanaryCounts of(Service service) {
        long run = service.getCanary().getRun();
        var total = byService.get(service.getId());
        if (total == null || total.getRun() != run) {
            total = CanaryTraffic.newBuilder()
                    .setRun(run)
                    .setCounts(service.getCanary().getCounts());
        }
        byService.putLast(service.getId(), total);
        if (byService.size() > MAX_SERVICES) {
            byService.pollFirstEntry();
        }
        return total.getCounts();
    }

    synchronized void report(List<RouteTraffic> reports) {
        for (var report : reports) {
            var total = byService.get(report.getServiceId());
            var added = report.getCanary().getCounts();
            if (total != null
                    && total.getRun() == report.getCanary().getRun()
                    && isPlausible(added.getRequests(), added.getErrors())
                    && isPlausible(added.getStableRequests(), added.getStableErrors())) {
                total.setCounts(Canaries.sum(total.getCounts(), added));
            }
        }
    }

    private static boolean isPlausible(long requests, long errors) {
        return 0 <= errors && errors <= requests && requests <= MAX_REPORTED;
    }
}
