package dev.muster.manager.dashboard.view.cluster;

import dev.muster.api.Explained;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.Reason.Code;
import dev.muster.api.label.CanarySpec;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.ProblemGroup;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.node.FailureTolerance;
import dev.muster.manager.dashboard.view.service.ServiceSummaries;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.manager.text.Words;
import java.util.List;

/** The overview's summary: the worst problem with its cause, and then what works. Pure. */
record Headline(PageModel model) {
    /** @param down the nodes that are down */
    Summary summary(List<Node> down) {
        var groups = model.groups();
        if (!groups.isEmpty()) {
            var worst = groups.getFirst();
            var sentence = down.size() > 1 && worst.cause().getTopic() == Topic.NODE ? several(down) : sentence(worst);
            return new Summary(
                    worst.mark(), sentence + ".", counts(), Words.count(groups.size(), "problem", "problems"));
        }
        if (model.services().isEmpty()) {
            return new Summary(
                    Mark.OK,
                    "The cluster is ready. Nothing runs on it yet.",
                    "It has " + Words.count(model.state().nodes().size(), "node", "nodes") + ".",
                    "ready");
        }
        var summary = ServiceSummaries.unsettled(model.services())
                .orElse(new Summary(Mark.OK, "All services are healthy.", "", "healthy"));
        var tolerance = summary.mark() == Mark.OK
                ? FailureTolerance.of(model.state(), model.now()).text()
                : "";
        return new Summary(
                summary.mark(),
                summary.sentence(),
                String.join(" ", summary.more(), counts(), tolerance).strip(),
                summary.title());
    }

    private String several(List<Node> down) {
        var all = model.state().nodes().values();
        return down.size() + " of " + all.size() + " nodes are down"
                + SharedLabel.of(down, all)
                        .map(label -> ", all of them " + label.where())
                        .orElse("");
    }

    private String sentence(ProblemGroup group) {
        var cause = group.cause();
        var services = group.effects().stream()
                .filter(effect ->
                        effect.getTopic() == Topic.SERVICE && effect.getReason().getCode() != Code.NODE_CHECK_FAILED)
                .toList();
        if (services.isEmpty()) {
            var reason = Cause.of(new Explained(cause.getReason(), ""));
            // The text of a service already says that its port is closed, and that of a volume is its cause.
            boolean known = !reason.brief().isEmpty()
                    && cause.getTopic() != Topic.VOLUME
                    && !(cause.getTopic() == Topic.SERVICE && reason.is(Code.PORT_CLOSED));
            return cause.getName() + " " + (isDown(cause) ? "is down" : cause.getText())
                    + (known ? ": " + reason.brief() : "");
        }
        var down = services.stream().filter(this::isDown).toList();
        var affected = down.isEmpty() ? services : down;
        var first = affected.getFirst();
        var name = model.state().routes().ofService(first.getId()).stream()
                .filter(route -> !down.isEmpty() && route.getRedirect().isEmpty() && !route.getPreview())
                .map(route -> route.getHost() + route.getPath())
                .findFirst()
                .orElse(first.getName());
        return (affected.size() == 1 ? name + " is" : affected.size() + " services are")
                + (down.isEmpty() ? " missing tasks" : " down") + " because " + cause.getName() + " stopped responding";
    }

    private boolean isDown(HealthProblem problem) {
        return problem.getTopic() == Topic.SERVICE
                && Problems.isFailing(problem)
                && !Mode.of(model.state().service(problem.getId()).orElseThrow())
                        .job()
                && model.health().service(problem.getId()).orElseThrow().running() == 0;
    }

    private String counts() {
        var routes = model.routes().stream()
                .filter(route -> route.mark() != Mark.OFF)
                .toList();
        long working =
                routes.stream().filter(route -> route.status().getWorks()).count();
        // The count of a job includes the tasks that have completed.
        var lasting = model.services().stream()
                .filter(one -> !Mode.of(model.service(one)).job())
                .toList();
        long running = lasting.stream()
                .mapToLong(one -> Math.min(one.running(), one.desired()))
                .sum();
        long desired = lasting.stream().mapToLong(ServiceHealth::desired).sum();
        // A route to a failing canary answers, but it does not work.
        var failing = model.state().services().values().stream()
                .flatMap(service -> CanarySpec.failing(service).stream()
                        .map(text -> "In " + Names.of(service) + ", " + text + ". "))
                .findFirst();
        return (failing.orElse(count(working, routes.size(), "route works", "routes work"))
                        + count(running, desired, "task is running", "tasks are running")
                        + count(
                                NodeHealth.answeringManagers(model.state()),
                                model.state().managers().size(),
                                "manager responds",
                                "managers respond"))
                .strip();
    }

    private static String count(long some, long all, String one, String many) {
        if (all == 0) {
            return "";
        }
        return (some < all
                        ? some + " of " + Words.count(all, one, many)
                        : all == 1 ? "The " + one : "All " + all + " " + many)
                + ". ";
    }
}
