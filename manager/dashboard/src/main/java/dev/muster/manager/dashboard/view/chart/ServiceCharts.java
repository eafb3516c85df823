package dev.muster.manager.dashboard.view.chart;

import dev.muster.api.Service;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.service.Canaries;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.node.usage.Measure;
import dev.muster.manager.node.usage.ServiceUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** The charts of a service, and those of all routes together. Pure. */
public final class ServiceCharts {
    private static final List<Duration> RANGES = List.of(TimeAxis.QUARTER, TimeAxis.HOUR, TimeAxis.DAY);
    private static final String FAILED = "5xx or no answer";

    private final ServiceUsage usage;
    private final TimeAxis axis;

    private ServiceCharts(PageModel model, Query query, ServiceUsage usage) {
        var range = TimeAxis.asked(query, RANGES).orElse(TimeAxis.HOUR);
        this.usage = usage;
        this.axis = TimeAxis.of(range, ServiceUsage.step(range), model.now());
    }

    /** Has charts of traffic only if the service has a route. */
    public static ChartPanel of(PageModel model, Service service, Query query, ServiceUsage usage) {
        var from = new ServiceCharts(model, query, usage);
        var marks = ChartMark.ofService(model, service, from.axis);
        var charts = new ArrayList<Chart>();
        if (!model.state().routes().ofService(service.getId()).isEmpty()) {
            charts.addAll(from.traffic(service, marks));
        }
        charts.addAll(from.resources(service, marks));
        String note = usage.dropped()
                ? String.format(
                        Locale.ROOT,
                        "This service has no history: %,d others have one, which is the limit.",
                        ServiceUsage.MAX_SERVICES)
                : "";
        return ChartPanel.of(from.axis, query, RANGES, charts, marks, note);
    }

    /** Empty in a cluster without routes. */
    public static Optional<ChartPanel> ofAllRoutes(
            PageModel model, Query query, Function<String, ServiceUsage> history) {
        if (model.routes().isEmpty()) {
            return Optional.empty();
        }
        var from = new ServiceCharts(model, query, history.apply(ServiceUsage.ALL_ROUTES));
        double[] requests = from.values(Measure.REQUESTS);
        double[] errors = from.values(Measure.ERRORS);
        double[] rate = from.percent(errors, requests);
        var charts = List.of(
                new Chart.Builder("Requests", Unit.RATE)
                        .line("All", "", requests)
                        .line("Failed", "bad", Chart.largest(errors) > 0 ? errors : new double[0])
                        .build(requests, ""),
                new Chart.Builder("Error rate", Unit.PERCENT)
                        .line("Failed", Chart.largest(errors) > 0 ? "bad" : "", rate)
                        .build(rate, FAILED),
                from.latency().build(from.values(Measure.P95), "at p95"));
        return Optional.of(ChartPanel.of(from.axis, query, RANGES, charts, ChartMark.ofCluster(model, from.axis), ""));
    }

    /** The error rate, in percent, above which the canaries of a service are rolled back at present. */
    public static double errorLimit(Service service) {
        var counts = service.getCanary().getCounts();
        return 100.0 * counts.getStableErrors() / Math.max(1, counts.getStableRequests())
                + CanarySpec.ofTrial(service.getSpec()).errorsPercent();
    }

    private List<Chart> traffic(Service service, List<ChartMark> marks) {
        double[] requests = values(Measure.REQUESTS);
        double[] errors = values(Measure.ERRORS);
        double[] canaryRequests = values(Measure.CANARY_REQUESTS);
        double[] canaryErrors = values(Measure.CANARY_ERRORS);
        double[] all = sum(requests, canaryRequests);
        String stable = Chart.largest(canaryRequests) > 0 ? "Stable" : "All";
        var rate = new Chart.Builder("Error rate", Unit.PERCENT).line(stable, "", percent(errors, requests));
        if (Canaries.isOpen(service)) {
            rate.level("Canary limit", "limit", errorLimit(service));
        }
        return List.of(
                withCanary(
                                new Chart.Builder("Requests", Unit.RATE).line(stable, "", requests),
                                canaryRequests,
                                marks,
                                "")
                        .build(all, ""),
                withCanary(rate, percent(canaryErrors, canaryRequests), marks, "")
                        .build(percent(sum(errors, canaryErrors), all), FAILED),
                withCanary(latency(), values(Measure.CANARY_P95), marks, " p95").build(values(Measure.P95), "at p95"));
    }

    private Chart.Builder latency() {
        return new Chart.Builder("Latency", Unit.MILLIS)
                .line("p95", "", values(Measure.P95))
                .line("p50", "soft", values(Measure.P50));
    }

    private List<Chart> resources(Service service, List<ChartMark> marks) {
        var limits = Canaries.stable(service).getSpec().getTask().getResources().getLimits();
        var next = service.getSpec().getTask().getResources().getLimits();
        var cpu = new Chart.Builder("CPU per task", Unit.CORES)
                .line("Average", "", values(Measure.CPU))
                .line("Busiest", "soft", values(Measure.MAX_CPU))
                .limit("Limit", limits.getNanoCpus() / 1e9)
                .limit("Canary limit", next.getNanoCpus() == limits.getNanoCpus() ? 0 : next.getNanoCpus() / 1e9);
        AutoscaleSpec.LABEL
                .of(service.getSpec())
                .flatMap(AutoscaleSpec::cpu)
                .ifPresent(target -> cpu.level("Target", "target", target));
        double[] largest = values(Measure.MAX_MEMORY);
        var memory = new Chart.Builder("Memory per task", Unit.bytes(Math.max(Chart.largest(largest), (double)
                        limits.getMemoryBytes())))
                .line("Average", "", values(Measure.MEMORY))
                .line("Largest", "soft", largest)
                .limit("Limit", (double) limits.getMemoryBytes())
                .limit(
                        "Canary limit",
                        next.getMemoryBytes() == limits.getMemoryBytes() ? 0 : (double) next.getMemoryBytes());
        return List.of(
                withCanary(cpu, values(Measure.CANARY_CPU), marks, "").build(values(Measure.CPU), "on average"),
                withCanary(memory, values(Measure.CANARY_MEMORY), marks, "")
                        .build(values(Measure.MEMORY), "on average"));
    }

    /** Canaries that were rolled back get a line of their own. A step belongs to the last trial that began before its end. */
    private Chart.Builder withCanary(Chart.Builder chart, double[] values, List<ChartMark> marks, String suffix) {
        var trials = marks.stream()
                .filter(one -> one.until().isAfter(one.at()) || one.mark() == Mark.RUN)
                .toList();
        boolean[] rejected = new boolean[values.length];
        for (int i = 0; i < values.length; i++) {
            Instant start = axis.startOf(i);
            rejected[i] = trials.stream()
                    .filter(one -> one.at().isBefore(start.plus(axis.step())))
                    .max(Comparator.comparing(ChartMark::at))
                    .filter(one -> one.mark() == Mark.WARN
                            && one.until().plus(axis.step()).isAfter(start))
                    .isPresent();
        }
        return chart.line("Canary" + suffix, "run", each(i -> rejected[i] ? Double.NaN : values[i]))
                .line("Rolled back" + suffix, "warn", each(i -> rejected[i] ? values[i] : Double.NaN));
    }

    private double[] values(Measure measure) {
        return usage.values(measure, axis.range(), axis.end());
    }

    static double[] sum(double[] stable, double[] canary) {
        return IntStream.range(0, stable.length)
                .mapToDouble(i -> stable[i] + (Double.isNaN(canary[i]) ? 0 : canary[i]))
                .toArray();
    }

    /** Without requests there is no rate. */
    private double[] percent(double[] errors, double[] requests) {
        return each(i -> 100 * errors[i] / requests[i]);
    }

    private double[] each(IntToDoubleFunction value) {
        return IntStream.range(0, axis.count()).mapToDouble(value).toArray();
    }
}
