package dev.muster.manager.dashboard.view.settings;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterName;
import dev.muster.api.ClusterSpec;
import dev.muster.api.FollowedStack;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.host.DurationText;
import dev.muster.manager.dashboard.view.Facts;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ReceiverHealth;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The page of the cluster's settings. It has nothing that viewers may not read. Pure.
 *
 * @param followed the first stacks that follow a repository, the failing ones first
 * @param fields which version of the cluster was shown
 */
public record SettingsView(
        Summary summary,
        List<Problem> problems,
        CertificatesView issued,
        Group certificates,
        Group routes,
        TargetView target,
        ReceiversView notifications,
        Group heartbeat,
        TrustView trust,
        Status following,
        List<Followed> followed,
        Group general,
        Status joining,
        Map<String, String> fields)
        implements PageView {
    private static final int MAX_FOLLOWED = 20;
    private static final Set<String> ESSENTIAL = Set.of("certificates", "backups", "notifications");

    /** A group with a form. The browser keeps what is typed until {@code key} changes, as it does with each save. */
    public record Group(Status status, List<Facts.Fact> facts, SettingsForm form, String key) {}

    public record Followed(String stack, String source, Status status) {}

    public static SettingsView of(PageModel model) {
        var cluster = model.state().cluster().orElse(Cluster.getDefaultInstance());
        var spec = ClusterSettings.inForce(cluster);
        var acme = spec.getRoutes().getAcme();
        var problems = model.problems(Topic.SENT_STATE, Topic.PRUNING, Topic.NOTIFICATIONS, Topic.HEARTBEAT);
        var issued = CertificatesView.of(model, acme);
        var target = TargetView.of(model, cluster);
        var notifications = ReceiversView.of(model, cluster);
        var heartbeat = heartbeat(model, cluster);
        var trust = TrustView.of(model);
        var followed = FollowedStacks.all(model.state()).stream()
                .sorted(Comparator.comparing(stack -> !stack.hasFailure()))
                .map(stack -> followed(model, stack))
                .toList();
        var following = following(followed);
        var routes = routes(model, spec);
        var parts = new LinkedHashMap<String, Status>();
        parts.put("certificates", issued.status());
        parts.put("routes", routes.status());
        parts.put("backups", target.status());
        parts.put("notifications", notifications.status());
        parts.put("heartbeats", heartbeat.status());
        parts.put("signed images", trust.status());
        parts.put("repositories", following);
        return new SettingsView(
                summary(parts),
                problems,
                issued,
                group(
                        model,
                        issued.status(),
                        new Facts(),
                        SpecForms.certificates(spec),
                        acme.getDnsSecret(),
                        acme.getEabSecret()),
                routes,
                target,
                notifications,
                heartbeat,
                trust,
                following,
                followed.stream().limit(MAX_FOLLOWED).toList(),
                general(model, cluster, spec),
                cluster.getRootCa().hasRotation()
                        ? new Status(Mark.RUN, "The root certificate is being replaced")
                        : new Status(Mark.NEUTRAL, "Join tokens, and the root certificate of the nodes"),
                Map.of("version", Long.toString(cluster.getMeta().getVersion())));
    }

    public Map<String, String> with(String name, String value) {
        return FormFields.with(fields, name, value);
    }

    private static Summary summary(Map<String, Status> parts) {
        var troubled = parts.entrySet().stream()
                .filter(part -> part.getValue().mark().isTrouble())
                .map(Map.Entry::getKey)
                .toList();
        var missing = parts.entrySet().stream()
                .filter(part ->
                        ESSENTIAL.contains(part.getKey()) && part.getValue().mark() == Mark.OFF)
                .map(Map.Entry::getKey)
                .toList();
        var open = missing.isEmpty() ? "" : Words.capitalized(Words.list(missing)) + " are not set up.";
        if (!troubled.isEmpty()) {
            boolean bad = parts.values().stream().anyMatch(part -> part.mark() == Mark.BAD);
            return new Summary(
                    bad ? Mark.BAD : Mark.WARN,
                    Words.capitalized(Words.list(troubled)) + " need attention.",
                    open,
                    "settings");
        }
        return missing.isEmpty()
                ? new Summary(Mark.OK, "Certificates, backups and notifications are set up.", "", "settings")
                : new Summary(Mark.NEUTRAL, open, "", "settings");
    }

    private static Group group(PageModel model, Status status, Facts facts, SettingsForm form, String... secrets) {
        return new Group(status, facts.list(), form, form.action() + "-" + form.key(model.state(), List.of(secrets)));
    }

    private static Group routes(PageModel model, ClusterSpec spec) {
        var routes = RouteNodes.withDefaults(spec.getRoutes());
        int serving = RouteNodes.serving(model.state()).size();
        var text = "Ports " + routes.getHttpPort() + " and " + routes.getHttpsPort() + " on "
                + Words.count(serving, "node", "nodes")
                + (routes.getDashboard().isEmpty() ? "" : " · dashboard at " + routes.getDashboard());
        var mark = serving == 0 && !model.routes().isEmpty() ? Mark.BAD : Mark.NEUTRAL;
        return group(model, new Status(mark, text), new Facts(), SpecForms.routes(spec));
    }

    private static Group heartbeat(PageModel model, Cluster cluster) {
        var secret = cluster.getSpec().getNotifyHeartbeatSecret();
        var status = new Status(Mark.OK, "The leader calls the URL in the secret " + secret);
        if (secret.isEmpty()) {
            status = new Status(Mark.OFF, "No URL: nobody is told if all managers are lost");
        } else if (cluster.hasHeartbeatFailure()) {
            status = new Status(
                    Mark.WARN, "Not delivered: " + cluster.getHeartbeatFailure().getError());
        } else if (ReceiverHealth.hasUnreportedFailure(model.health())) {
            status = new Status(Mark.WARN, "Not called: something is failing, and no notification can report it");
        }
        return group(model, status, new Facts(), SpecForms.heartbeat(cluster.getSpec()), secret);
    }

    private static Followed followed(PageModel model, FollowedStack stack) {
        var status = stack.hasFailure()
                ? new Status(Mark.WARN, stack.getFailure().getError())
                : stack.hasDeployed()
                        ? new Status(
                                Mark.OK,
                                "deployed "
                                        + model.age(stack.getDeployed().getAt()).text() + " ago")
                        : new Status(Mark.RUN, "not deployed yet");
        return new Followed(
                stack.getId(),
                (stack.getSource().getUrl() + " " + stack.getSource().getBranch()).strip(),
                status);
    }

    private static Status following(List<Followed> all) {
        long failing =
                all.stream().filter(one -> one.status().mark().isTrouble()).count();
        return all.isEmpty()
                ? new Status(Mark.OFF, "No stack follows a repository")
                : new Status(
                        failing > 0 ? Mark.WARN : Mark.OK,
                        Words.count(all.size(), "stack follows", "stacks follow") + " a repository"
                                + (failing > 0 ? " · " + failing + " failing" : ""));
    }

    private static Group general(PageModel model, Cluster cluster, ClusterSpec spec) {
        var name = ClusterName.of(spec);
        long history = SpecForms.history(spec);
        var text = (name.isEmpty() ? "No name" : name) + " · heartbeat every "
                + DurationText.exact(ClusterSettings.heartbeatPeriod(spec)) + " · "
                + (history < 0
                        ? "all ended tasks are kept"
                        : Words.count(history, "ended task", "ended tasks") + " per slot");
        var facts = new Facts()
                .add("ID", cluster.getId())
                .add("Feature level", Integer.toString(cluster.getFeatureLevel()))
                .add(
                        "Managers locked",
                        spec.getAutolock() ? "yes: after a restart a manager needs the unlock key" : "no");
        return group(model, new Status(Mark.NEUTRAL, text), facts, SpecForms.general(spec));
    }
}
