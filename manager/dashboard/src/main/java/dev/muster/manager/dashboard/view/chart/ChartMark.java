package dev.muster.manager.dashboard.view.chart;

import dev.muster.api.DeployRecord;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Age;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A change that may explain what the charts show. Pure.
 *
 * @param until the end of its shade, which is the time of a trial or of a failed update; the same as {@code at} without one
 * @param label stands in the chart
 * @param text follows the label below the charts
 */
public record ChartMark(Instant at, Instant until, Mark mark, String label, String link, String text) {

    /** One without a shade. */
    private ChartMark(Instant at, Mark mark, String label, String link, String text) {
        this(at, at, mark, label, link, text);
    }

    /** The revisions of a service that are still kept, and its rollbacks. */
    static List<ChartMark> ofService(PageModel model, Service service, TimeAxis axis) {
        var marks = new ArrayList<ChartMark>();
        String link = "/services/" + Names.of(service) + "/releases";
        for (var revision : model.state().revisions(service.getId()).values()) {
            marks.add(of(model, service, revision, axis, "rev " + revision.getRevision(), link));
        }
        for (var rejected : service.getRejectedList()) {
            if (model.state().revision(service.getId(), rejected.getRevision()).isEmpty()) {
                var at = Timestamps.instant(rejected.getAt());
                marks.add(new ChartMark(
                        at, Mark.WARN, "rev " + rejected.getRevision(), link, "rolled back at " + clock(model, at)));
            }
        }
        var update = service.getUpdateStatus();
        var began = Timestamps.instant(update.getStartedAt());
        // The end of a rejected revision has its mark already.
        if (UpdateMessages.isRollback(update)
                && marks.stream()
                        .noneMatch(
                                one -> Duration.between(one.until, began).abs().toSeconds() < 2)) {
            marks.add(new ChartMark(
                    began,
                    Mark.WARN,
                    "rollback",
                    link,
                    "to revision " + service.getRevision() + " at " + clock(model, began)));
        }
        return marks;
    }

    private static ChartMark of(
            PageModel model, Service service, ServiceRevision revision, TimeAxis axis, String label, String link) {
        var at = Timestamps.instant(revision.getMeta().getCreatedAt());
        String version =
                "(version " + Images.version(revision.getTask().getContainer().getImage()) + "): ";
        String since = clock(model, at);
        for (var rejected : service.getRejectedList().reversed()) {
            if (rejected.getRevision() == revision.getRevision()) {
                var end = Timestamps.instant(rejected.getAt());
                return new ChartMark(
                        at,
                        end,
                        Mark.WARN,
                        label,
                        link,
                        version + "deployed at " + since + ", rolled back at " + clock(model, end));
            }
        }
        boolean current = revision.getRevision() == service.getRevision();
        if (current && Canaries.isOpen(service)) {
            return new ChartMark(
                    at,
                    axis.edge().isAfter(at) ? axis.edge() : at,
                    Mark.RUN,
                    label,
                    link,
                    version + "on trial since " + since);
        }
        if (service.getCanary().hasPromotedAt() && service.getCanary().getRun() == revision.getRevision()) {
            var end = Timestamps.instant(service.getCanary().getPromotedAt());
            return new ChartMark(
                    at,
                    end,
                    Mark.OK,
                    label,
                    link,
                    version + "on trial from " + since + ", promoted at " + clock(model, end));
        }
        String text = version + "deployed at " + since;
        if (Canaries.isOpen(service) && revision.getRevision() == service.getPreviousRevision()) {
            return new ChartMark(at, Mark.OK, label, link, text + ", stable");
        }
        // Of an earlier revision, it is not known whether it reached all tasks.
        return !current
                ? new ChartMark(at, Mark.OFF, label, link, text)
                : switch (service.getUpdateStatus().getState()) {
                    case UPDATING -> new ChartMark(at, Mark.RUN, label, link, text + ", in progress");
                    case PAUSED -> new ChartMark(at, Mark.WARN, label, link, text + ", paused");
                    default -> new ChartMark(at, Mark.OK, label, link, text);
                };
    }

    /** The deploys of stacks, the last updates of routed services without a stack, and the nodes that are down. */
    static List<ChartMark> ofCluster(PageModel model, TimeAxis axis) {
        var state = model.state();
        var marks = new ArrayList<ChartMark>();
        for (var object : state.objects(Kind.KIND_DEPLOY).values()) {
            if (object instanceof DeployRecord deploy
                    && Timestamps.instant(deploy.getMeta().getCreatedAt()).isAfter(axis.start())) {
                marks.add(of(model, deploy));
            }
        }
        for (var service : state.services().values()) {
            if (Timestamps.instant(service.getUpdateStatus().getStartedAt()).isAfter(axis.start())
                    && StackDeploys.stackOf(service).isEmpty()
                    && !state.routes().ofService(service.getId()).isEmpty()) {
                String name = Names.of(service);
                ofService(model, service, axis)
                        .forEach(one ->
                                marks.add(new ChartMark(one.at, one.mark, name + " " + one.label, one.link, one.text)));
            }
        }
        for (var node : state.nodes().values()) {
            if (node.getStatus().getState() == NodeState.NODE_DOWN) {
                var at = Timestamps.instant(node.getStatus().getSince());
                marks.add(new ChartMark(
                        at,
                        Mark.BAD,
                        node.getDescription().getHostname(),
                        "/nodes/" + node.getId(),
                        "down since " + clock(model, at)));
            }
        }
        return marks;
    }

    private static ChartMark of(PageModel model, DeployRecord deploy) {
        var at = Timestamps.instant(deploy.getMeta().getCreatedAt());
        return new ChartMark(
                at,
                markOf(deploy),
                deploy.getStack() + " #" + deploy.getNumber(),
                "/stacks/" + deploy.getStack(),
                "at " + clock(model, at) + ": " + ReleaseText.result(deploy));
    }

    private static String clock(PageModel model, Instant at) {
        return new Age(at, model.now()).minute();
    }

    public static Mark markOf(DeployRecord deploy) {
        return switch (deploy.getResult()) {
            case SUCCEEDED -> Mark.OK;
            case IN_PROGRESS -> Mark.RUN;
            case ROLLED_BACK -> Mark.WARN;
            case FAILED -> Mark.BAD;
            case REPLACED, UNRECOGNIZED -> Mark.OFF;
        };
    }
}
