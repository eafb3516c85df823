package dev.muster.manager.dashboard.view;

import dev.muster.api.JobRuns;
import dev.muster.api.Replicas;
import dev.muster.api.Service;
import dev.muster.manager.placement.RebalanceRule;
import dev.muster.stack.label.AutoscaleSpec;
import dev.muster.stack.label.FollowSpec;
import dev.muster.stack.label.PlacementLabels;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the managers do to a service by themselves. Pure.
 *
 * @param standby whether old tasks are kept for a rollback
 * @param mayRebalance whether a user can begin a rebalancing now
 */
public record Automation(
        List<Facts.Fact> facts, boolean autoscaled, boolean scheduled, boolean standby, boolean mayRebalance) {
    static Automation of(PageModel model, Service service) {
        var spec = service.getSpec();
        var range = AutoscaleSpec.LABEL.of(spec);
        var facts = new Facts()
                .add(
                        "Last update",
                        UpdateView.message(
                                        model.state(), service.getUpdateStatus().getRollbackCause())
                                .replaceFirst("^update ", ""))
                .add(
                        "Next run",
                        JobRuns.next(service)
                                .map(at -> new Age(at, model.now()))
                                .map(next -> next.clock() + " UTC, in " + next.ahead())
                                .orElse(""))
                .add("Autoscaling", range.map(Automation::range).orElse(""))
                .add(
                        "Follows",
                        FollowSpec.LABEL
                                .of(spec)
                                .map(follow -> Images.name(
                                                spec.getTask().getContainer().getImage()) + ", checked every "
                                        + Words.duration(follow.interval()))
                                .orElse(""))
                .add("Rebalancing", rebalancing(model, service));
        return new Automation(
                facts.list(),
                range.isPresent(),
                JobRuns.isScheduled(service),
                service.getCanary().hasKeepUntil(),
                Replicas.slots(spec) > 1
                        && model.state().nodes().size() > 1
                        && !RebalanceRule.isOpen(service)
                        && RebalanceRule.refusal(model.state(), service).isEmpty());
    }

    private static String range(AutoscaleSpec range) {
        var aims = Stream.of(
                range.cpu().map(cores -> number(cores) + (cores == 1 ? " core" : " cores")),
                range.requests().map(rate -> number(rate) + " requests a second"));
        return range.min() + " to " + range.max() + " tasks, aiming at "
                + Words.list(aims.flatMap(Optional::stream).toList()) + " for each";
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
