package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Service;
import dev.muster.api.ServiceTraffic;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.label.FollowSpec;
import dev.muster.api.label.PlacementLabels;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.host.DurationText;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.node.usage.ServiceLoad;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.placement.RebalanceRule;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the managers do to a service by themselves. Pure.
 *
 * @param undone the warning that a commit undoes changes; empty if its stack follows no repository
 * @param mayRebalance whether a user can begin a rebalancing now
 * @param maySpread whether its members can move with their volumes instead
 */
public record Automation(
        List<Facts.Fact> facts,
        boolean autoscaled,
        boolean scheduled,
        String undone,
        boolean mayRebalance,
        boolean maySpread) {
    static Automation of(PageModel model, Service service) {
        var spec = service.getSpec();
        var range = AutoscaleSpec.LABEL.of(spec);
        var facts = new Facts()
                .add(
                        "Next run",
                        JobRuns.next(service)
                                .map(at -> new Age(at, model.now()))
                                .map(next -> next.clock() + ", in " + next.ahead())
                                .orElse(""))
                .add("Autoscaling", range.map(Automation::range).orElse(""))
                .add("Load now", range.map(aims -> load(model, service, aims)).orElse(""))
                .add(
                        "Follows",
                        FollowSpec.of(spec)
                                .map(follow -> Images.name(
                                                spec.getTask().getContainer().getImage()) + ", checked every "
                                        + DurationText.exact(follow.interval()))
                                .orElse(""))
                .add("Rebalancing", rebalancing(model, service));
        return new Automation(
                facts.list(),
                range.isPresent(),
                JobRuns.isScheduled(service),
                Stacks.undone(model.state(), Stacks.of(spec.getAnnotations())),
                Replicas.slots(spec) > 1
                        && model.state().nodes().size() > 1
                        && !RebalanceRule.isOpen(service)
                        && RebalanceRule.refusal(model.state(), service).isEmpty(),
                model.state().nodes().size() > 1 && Members.haveLocalVolumes(service));
    }

    private static String range(AutoscaleSpec range) {
        return range.min() + " to " + range.max() + " tasks, target " + each(range.cpu(), range.requests());
    }

    /** In the units of the aims; empty while the tasks are not measured. */
    private static String load(PageModel model, Service service, AutoscaleSpec aims) {
        double requests = model.usage()
                .traffic()
                .getOrDefault(service.getId(), ServiceTraffic.getDefaultInstance())
                .getRequestsPerSecond();
        var load = ServiceLoad.of(model.state(), service, model.usage(), requests, model.now());
        long tasks = Math.max(1, Replicas.of(service.getSpec()));
        return !load.complete()
                ? ""
                : each(
                        aims.cpu().map(_ -> Math.round(100 * load.cores() / tasks) / 100.0),
                        aims.requests().map(_ -> Math.round(10 * requests / tasks) / 10.0));
    }

    private static String each(Optional<Double> cpu, Optional<Double> requests) {
        var parts = Stream.of(
                cpu.map(cores -> number(cores) + (cores == 1 ? " core" : " cores")),
                requests.map(rate -> number(rate) + " requests per second"));
        return Words.list(parts.flatMap(Optional::stream).toList()) + " for each";
    }

    private static String number(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    private static String rebalancing(PageModel model, Service service) {
        if (!service.hasRebalance()) {
            return PlacementLabels.REBALANCE.of(service.getSpec()).orElse(false) ? "when a node is added" : "";
        }
        var last = service.getRebalance();
        return Words.count(last.getMoved(), "task", "tasks") + " moved"
                + (last.hasEndedAt()
                        ? ", ended at " + model.age(last.getEndedAt()).clock()
                        : " so far") + (last.getErr().isEmpty() ? "" : ": " + last.getErr());
    }
}
