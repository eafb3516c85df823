package dev.muster.worker.route;

import dev.muster.api.CanaryCounts;
import dev.muster.api.RouteTraffic;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.LatencyHistogram;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Passes on what the counters of one HAProxy process have gained. Requests for previews are left out. One thread. */
final class RequestCounter {
    private final AdminSocket socket;
    private final RouteMetrics metrics;
    private final LatencySample sample = new LatencySample();
    private final WaitingRequests waiting;

    /** By BACKEND/ADDRESS. */
    private final Map<String, ServerCounts> servers = new HashMap<>();

    private Map<String, BackendCounts> backends = Map.of();

    RequestCounter(AdminSocket socket, RouteMetrics metrics) {
        this.socket = socket;
        this.metrics = metrics;
        this.waiting = new WaitingRequests(metrics.failing());
    }

    /** Leaves out the requests up to now. */
    void skip() throws IOException {
        backends = BackendCounts.parse(socket.ask(BackendCounts.COMMAND));
        servers.putAll(ServerCounts.parse(socket.ask(ServerCounts.command(ServerCounts.ALL_BACKENDS))));
        sample.read(socket.ask(LatencySample.COMMAND));
    }

    /** For a deleted server: the next one with its address begins at 0. */
    void forget(String server) {
        servers.remove(server);
    }

    /** @param tasks they must have had the same canaries since the last call */
    void count(Collection<Backend> all, ReadyTasks tasks) throws IOException {
        var now = BackendCounts.parse(socket.ask(BackendCounts.COMMAND));
        var byService = new HashMap<String, BackendCounts>();
        var table = socket.ask(WaitingRequests.COMMAND);
        var sampled = sample.read(now.equals(backends) && waiting.isEmpty() ? "" : socket.ask(LatencySample.COMMAND));
        waiting.update(
                table,
                sampled,
                all.stream()
                        .filter(backend -> !backend.preview())
                        .collect(Collectors.toMap(Backend::name, Backend::serviceId)));
        for (var backend : all) {
            var added = now.getOrDefault(backend.name(), BackendCounts.NONE)
                    .since(backends.getOrDefault(backend.name(), BackendCounts.NONE));
            // The rows of all servers would be megabytes in a large cluster.
            if (!backend.preview() && (added.requests() > 0 || tasks.runs().containsKey(backend.serviceId()))) {
                byService.merge(backend.serviceId(), added, BackendCounts::plus);
                metrics.report(withLatencies(
                        traffic(backend, added, tasks), sampled.getOrDefault(backend.name(), List.of()), tasks));
            }
        }
        byService.forEach(metrics::count);
        backends = now;
    }

    /** Backends and nodes sample at different rates, so each request of the sample stands for its share of all. */
    private static RouteTraffic withLatencies(
            RouteTraffic.Builder traffic, List<LatencySample.Request> logged, ReadyTasks tasks) {
        var sampled = logged.stream().filter(one -> !one.address().isEmpty()).toList();
        if (sampled.isEmpty()) {
            return traffic.build();
        }
        var canaries = tasks.canariesOf(traffic.getServiceId());
        var stable = new LatencyHistogram();
        var canary = new LatencyHistogram();
        double weight = Math.max(1, (double) traffic.getRequests() / sampled.size());
        sampled.forEach(one -> (canaries.containsKey(one.address()) ? canary : stable).add(one.millis(), weight));
        return traffic.setLatencies(stable.toMessage())
                .setCanaryLatencies(canary.toMessage())
                .build();
    }

    /** A backend's 3xx and 4xx include the proxy's own, so those of its servers take their place. */
    private RouteTraffic.Builder traffic(Backend backend, BackendCounts answers, ReadyTasks tasks) throws IOException {
        var service = backend.serviceId();
        var run = tasks.runs().get(service);
        long requests = answers.requests() - answers.redirectsAndRefusals();
        var trial = CanaryCounts.getDefaultInstance();
        for (var server : ServerCounts.parse(socket.ask(ServerCounts.command(backend.name())))
                .entrySet()) {
            var added = server.getValue().since(servers.getOrDefault(server.getKey(), ServerCounts.NONE));
            servers.put(server.getKey(), server.getValue());
            requests += added.redirectsAndRefusals();
            var address = server.getKey().substring(backend.name().length() + 1);
            // A task that has left may be a canary of an earlier trial.
            if (run != null && tasks.of(service).containsKey(address)) {
                trial = Canaries.sum(
                        trial, added.asTrial(tasks.canariesOf(service).containsKey(address)));
            }
        }
        var traffic = RouteTraffic.newBuilder()
                .setServiceId(service)
                .setRequests(requests)
                .setErrors(answers.errors())
                .setLatencyMs((int) Math.round(answers.latencyMillis()));
        if (run != null && trial.getRequests() + trial.getStableRequests() > 0) {
            traffic.getCanaryBuilder().setRun(run).setCounts(trial);
        }
        return traffic;
    }
}
