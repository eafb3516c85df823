package dev.muster.manager.dashboard.view.service;

import dev.muster.api.CanaryStatus;
import dev.muster.api.Explained;
import dev.muster.api.Service;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Replicas;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.chart.ServiceCharts;
import dev.muster.manager.dashboard.view.chart.Unit;
import dev.muster.manager.monitoring.health.UpdateTexts;
import dev.muster.manager.node.usage.ServiceUsage;
import dev.muster.manager.state.query.Counts;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The canaries of a service beside its stable tasks, and what ends their trial. Pure.
 *
 * @param rows only the tasks, if the service has no route
 * @param heading what happens next
 * @param clock empty if no time is set for the promotion
 * @param rule when the trial ends, in sentences
 * @param preview the address that reaches only the canaries; empty if there is none
 */
public record CanaryComparison(
        String stableVersion,
        String canaryVersion,
        List<Row> rows,
        String heading,
        Optional<Progress> clock,
        String rule,
        String preview) {
    /** Where the limit stands on its gauge, in percent. */
    public static final int LIMIT_AT = 80;

    public record Cell(String value, String detail) {}

    /** A row. {@code gauge} is how much of its gauge is filled, in percent; -1 if it has none. */
    public record Row(String name, Cell stable, Cell canary, String verdict, long gauge) {}

    public record Progress(String start, String end, long percent) {}

    /** Empty if no trial is open. */
    public static Optional<CanaryComparison> of(PageModel model, Service service, ServiceUsage usage) {
        if (!Canaries.isOpen(service) || service.hasStopped()) {
            return Optional.empty();
        }
        var trial = service.getCanary();
        boolean routed = !model.state().routes().ofService(service.getId()).isEmpty();
        var traffic = traffic(model, service);
        return Optional.of(new CanaryComparison(
                version(Canaries.stable(service)),
                version(service),
                routed
                        ? List.of(traffic, errors(service), latency(trial, usage, 50), latency(trial, usage, 95))
                        : List.of(traffic),
                heading(model, service),
                trial.hasPromotesAt() && CanarySpec.failing(service).isEmpty()
                        ? Optional.of(progress(model, trial))
                        : Optional.empty(),
                state(model, service)
                        + (routed ? rule(service) : "Requests are not counted: the service has no route."),
                model.routes(service).stream()
                        .filter(one -> one.route().getPreview())
                        .map(one -> one.status().getUrl())
                        .findFirst()
                        .orElse("")));
    }

    private static String version(Service service) {
        return Images.version(service.getSpec().getTask().getContainer().getImage()) + ", rev " + service.getRevision();
    }

    /** The measured shares, or the planned ones until requests have been counted. */
    private static Row traffic(PageModel model, Service service) {
        var trial = service.getCanary();
        long replicas = Replicas.of(service.getSpec());
        long planned = trial.hasTrafficPercent()
                ? trial.getTrafficPercent()
                : Math.round(100.0 * trial.getTasks() / Math.max(1, replicas + trial.getTasks()));
        long requests = trial.getCounts().getRequests() + trial.getCounts().getStableRequests();
        long share =
                requests == 0 ? planned : Math.round(100.0 * trial.getCounts().getRequests() / requests);
        return new Row(
                requests == 0 ? "Planned traffic" : "Traffic",
                new Cell(
                        (100 - share) + "%",
                        tasks(Counts.of(model.state(), service).getRunning(), replicas)),
                new Cell(share + "%", tasks(CanaryView.running(model.state(), service), trial.getTasks())),
                requests == 0 ? "" : share == planned ? "As planned" : planned + "% planned",
                -1);
    }

    private static String tasks(long running, long desired) {
        return (running == desired ? "" : running + " of ") + Words.count(desired, "task", "tasks");
    }

    private static Row errors(Service service) {
        var counts = service.getCanary().getCounts();
        // The stable tasks serve requests before the trial begins to count them.
        String none = counts.getRequests() + counts.getStableRequests() == 0 ? "not counted yet" : "no requests";
        double limit = ServiceCharts.errorLimit(service);
        double rate = 100.0 * counts.getErrors() / Math.max(1, counts.getRequests());
        return new Row(
                "Error rate",
                errors(counts.getStableErrors(), counts.getStableRequests(), none),
                errors(counts.getErrors(), counts.getRequests(), none),
                "Limit " + Unit.PERCENT.text(limit),
                Math.min(100, Math.round(LIMIT_AT * rate / limit)));
    }

    private static Cell errors(long errors, long requests, String none) {
        return new Cell(
                Unit.PERCENT.text(100.0 * errors / requests),
                requests == 0 ? none : String.format(Locale.ROOT, "%,d of %,d", errors, requests));
    }

    private static Row latency(CanaryStatus trial, ServiceUsage usage, int percent) {
        double stable = usage.trialLatency(trial.getRun(), false, percent);
        double canary = usage.trialLatency(trial.getRun(), true, percent);
        double difference = (double) Math.abs(Math.round(canary) - Math.round(stable));
        // Neighbouring buckets of the histogram are up to an eighth apart.
        String verdict = Double.isNaN(canary - stable)
                ? ""
                : difference <= Math.max(1, Math.max(stable, canary) / 8)
                        ? "About the same"
                        : Unit.MILLIS.withWord(difference) + (canary < stable ? " faster" : " slower");
        return new Row(
                "Latency p" + percent,
                new Cell(Unit.MILLIS.withWord(stable), ""),
                new Cell(Unit.MILLIS.withWord(canary), ""),
                verdict,
                -1);
    }

    private static Progress progress(PageModel model, CanaryStatus trial) {
        Age start = model.age(trial.getRunningSince());
        Age end = model.age(trial.getPromotesAt());
        long whole = Math.max(1, Duration.between(start.at(), end.at()).toSeconds());
        return new Progress(
                start.minute(),
                end.minute(),
                Math.clamp(100 * Duration.between(start.at(), model.now()).toSeconds() / whole, 0, 100));
    }

    private static String heading(PageModel model, Service service) {
        var trial = service.getCanary();
        if (CanarySpec.failing(service).isPresent()) {
            return "Too many errors so far";
        }
        return trial.hasPromotesAt()
                ? "Automatic promotion in " + model.age(trial.getPromotesAt()).ahead()
                : trial.hasRunningSince() ? "Waiting for promotion" : "The canaries are not ready";
    }

    /** What the heading does not say. */
    private static String state(PageModel model, Service service) {
        return service.getCanary().hasPromotesAt()
                        && CanarySpec.failing(service).isEmpty()
                ? ""
                : Words.sentence(UpdateTexts.message(model.state(), Explained.of(service.getUpdateStatus()))) + " ";
    }

    private static String rule(Service service) {
        double points = CanarySpec.ofTrial(service.getSpec()).errorsPercent();
        return "The canaries are rolled back if their error rate passes "
                + Unit.PERCENT.text(ServiceCharts.errorLimit(service))
                + ": the stable rate plus "
                + Unit.PERCENT.text(points).replace("%", points == 1 ? " point." : " points.")
                + (service.getCanary().getCounts().getRequests() < Canaries.MIN_REQUESTS
                        ? " Errors count as a share of at least " + Canaries.MIN_REQUESTS + " requests."
                        : "");
    }
}
