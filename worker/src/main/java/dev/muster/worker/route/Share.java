package dev.muster.worker.route;

import java.util.List;

/** A service's part of the requests for one host and path. Pure. */
record Share(Backend backend, int weight) {
    /**
     * A route's value in backends.map: a backend's name, or {@code TOTAL:BACKEND:LIMIT:BACKEND:LIMIT…}. A request draws
     * a number below the total, and goes to the first backend with a higher limit.
     */
    static String text(List<Share> all, ReadyTasks tasks) {
        if (all.size() == 1 && all.getFirst().weight > 0) {
            return all.getFirst().backend.name();
        }
        var weighted = all.stream().filter(share -> share.weight > 0).toList();
        var ready = weighted.stream()
                .filter(share -> tasks.healthy().contains(share.backend.serviceId()))
                .toList();
        if (ready.isEmpty()) {
            ready = weighted.stream()
                    .filter(share -> !share.backend.servers(tasks).isEmpty())
                    .toList();
        }
        if (ready.size() < 2) {
            return weighted.isEmpty()
                    ? "unavailable"
                    : (ready.isEmpty() ? weighted : ready).getFirst().backend.name();
        }
        int total = 0;
        var text = new StringBuilder();
        for (var share : ready) {
            total += share.weight;
            text.append(":" + share.backend.name() + ":" + total);
        }
        return total + text.toString();
    }
}
