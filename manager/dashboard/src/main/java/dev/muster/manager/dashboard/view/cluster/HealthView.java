package dev.muster.manager.dashboard.view.cluster;

import dev.muster.api.Cluster;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Node;
import dev.muster.host.DurationText;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.dashboard.view.Meter;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.StateBounds;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import dev.muster.pki.Pem;
import dev.muster.pki.PkiFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The health page: whether the cluster will survive the next failure. Pure.
 *
 * @param size of the state, and how large it may become
 * @param leader the dashboard of the leader, if another manager leads: only it knows how far the others are behind
 * @param certificates the root and node certificates that expire first
 */
public record HealthView(
        Summary summary,
        List<Manager> managers,
        Optional<Freshness.Peer> leader,
        Size size,
        BackupView backup,
        List<Problem> problems,
        List<Certificate> certificates,
        String saved,
        String lifetime)
        implements PageView {
    private static final int MAX_CERTIFICATES = 4;

    /** The page warns when less than this fraction of the state's limit is left for users. */
    private static final int NEARLY_FULL = 10;

    /** A manager, and the disk that its log needs. */
    public record Manager(
            String id, String name, Mark mark, String status, String lag, String address, String version, Meter disk) {}

    public record Size(Mark mark, String text) {}

    public record Certificate(String name, Mark mark, Age end) {}

    public static HealthView of(PageModel model, Freshness freshness) {
        ClusterState state = model.state();
        List<Manager> managers = state.managers().values().stream()
                .sorted(Comparator.comparing((Node node) -> NodeHealth.answers(node))
                        .thenComparing(node -> !node.getManagerStatus().getLeader())
                        .thenComparing(Nodes::name))
                .map(node -> manager(model, node, freshness))
                .toList();
        Cluster cluster = state.cluster().orElse(Cluster.getDefaultInstance());
        var problems = model.problems(problem -> !Set.of(
                        Topic.NODE,
                        Topic.SERVICE,
                        Topic.FAILOVER,
                        Topic.FAILED_OVER,
                        Topic.UPDATE,
                        Topic.DEPLOY,
                        Topic.STACK)
                .contains(problem.getTopic()));
        return new HealthView(
                summary(state).with(problems),
                managers,
                state.managers().values().stream()
                        .filter(node -> node.getManagerStatus().getLeader() && !freshness.readOnly())
                        .flatMap(node -> freshness.others().stream()
                                .filter(peer -> peer.name().equals(Nodes.name(node))))
                        .findFirst(),
                size(state),
                BackupView.of(model, cluster),
                problems,
                certificates(model, cluster),
                saved(model, cluster),
                DurationText.exact(ClusterSettings.certificateLifetime(cluster.getSpec())));
    }

    private static Manager manager(PageModel model, Node node, Freshness freshness) {
        String member = node.getManagerStatus().getRaftMemberId();
        // Without a majority, nobody can store that a manager has stopped answering.
        boolean answers = freshness.readOnly()
                ? freshness.contact().answering() > 0
                        && !freshness.contact().silent().contains(member)
                : NodeHealth.answers(node);
        String status = freshness.readOnly()
                ? "responds, without a leader"
                : node.getManagerStatus().getLeader() ? "leader" : "follower";
        return new Manager(
                node.getId(),
                Nodes.name(node),
                !answers ? Mark.BAD : freshness.readOnly() ? Mark.WARN : Mark.OK,
                answers ? status : "does not respond",
                lag(freshness.contact().lags().get(member)),
                node.getManagerStatus().getAddress(),
                node.getDescription().getEngineVersion(),
                Meter.of(model.state(), model.usage(), node).disk());
    }

    private static String lag(@Nullable Long entries) {
        if (entries == null) {
            return "";
        }
        return entries == 0 ? "up to date" : Words.count(entries, "entry behind", "entries behind");
    }

    private static Size size(ClusterState state) {
        String takes = "The state uses " + SizeText.of(state.heapBytes());
        var limit = StateBounds.limit(state);
        if (limit.isEmpty()) {
            return new Size(Mark.OK, takes + ".");
        }
        String text = takes + " of the " + SizeText.of(limit.getAsLong()) + " that the managers can hold.";
        return StateBounds.room(state) > limit.getAsLong() / NEARLY_FULL
                ? new Size(Mark.OK, text)
                : new Size(
                        Mark.WARN,
                        text + " Remove configs, secrets or services, or give the managers a larger MUSTER_HEAP.");
    }

    private static List<Certificate> certificates(PageModel model, Cluster cluster) {
        List<Certificate> certificates = new ArrayList<>();
        root(model, cluster).ifPresent(certificates::add);
        model.state().nodes().values().stream()
                .flatMap(node -> Nodes.certificateEnd(node, model.now()).stream()
                        .map(end -> new Certificate(
                                Nodes.name(node), Nodes.endsSoon(model.state(), end) ? Mark.WARN : Mark.OK, end)))
                .sorted(Comparator.comparing(certificate -> certificate.end().at()))
                .limit(MAX_CERTIFICATES)
                .forEach(certificates::add);
        return certificates;
    }

    private static Optional<Certificate> root(PageModel model, Cluster cluster) {
        try {
            return Pem.readCertificates(cluster.getRootCa().getCertificatePem().toByteArray()).stream()
                    .findFirst()
                    .map(root -> new Certificate(
                            "root CA of the cluster",
                            cluster.getRootCa().hasRotation() ? Mark.RUN : Mark.OK,
                            new Age(root.getNotAfter().toInstant(), model.now())));
        } catch (PkiFailure _) {
            // A cluster that is still being created has none.
            return Optional.empty();
        }
    }

    private static Summary summary(ClusterState state) {
        int all = state.managers().size();
        long answering = NodeHealth.answeringManagers(state);
        long mayFail = answering - (all / 2 + 1);
        String managers = Words.count(all, "manager", "managers");
        if (answering < all) {
            return new Summary(
                    mayFail < 0 ? Mark.BAD : Mark.WARN,
                    answering + " of " + managers + (answering == 1 ? " responds." : " respond."),
                    mayFail > 0
                            ? mayFail + " more may fail."
                            : "If one more fails, nothing can be changed until it is back. Containers keep running.",
                    "managers");
        }
        return mayFail > 0
                ? new Summary(Mark.OK, managers + ": " + (mayFail == 1 ? "one" : mayFail) + " may fail.", "", "health")
                : new Summary(
                        Mark.WARN,
                        managers + ": none may fail.",
                        "With 3 managers, one may fail. Without a manager, containers keep running, but nothing can be"
                                + " changed.",
                        "health");
    }

    private static String saved(PageModel model, Cluster cluster) {
        List<String> copies = cluster.getSavedStatesMap().entrySet().stream()
                .filter(saved -> model.state().managers().containsKey(saved.getKey())
                        && saved.getValue().hasAt())
                .map(saved -> "on " + saved.getValue().getManager() + " "
                        + model.age(saved.getValue().getAt()).text() + " ago")
                .sorted()
                .toList();
        return copies.isEmpty()
                ? "No manager has saved a copy yet."
                : "Copies were saved " + String.join(", ", copies) + ".";
    }
}
