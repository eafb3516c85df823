package dev.muster.manager.dashboard.view.node;

import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.image.Architectures;
import dev.muster.manager.dashboard.view.Meter;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** The list of nodes, which shows the hosts that have problems. Pure. */
public record NodesView(Summary summary, Page<Row> nodes) implements PageView {

    /**
     * A node.
     *
     * @param more secondary text after its state
     * @param role with the architecture, if the nodes differ in it
     * @param drains whether it can be drained, that is, it is not drained yet
     */
    public record Row(
            String id,
            String name,
            Mark mark,
            String status,
            String more,
            String role,
            Meter.Host use,
            int tasks,
            String labels,
            boolean drains) {}

    public static NodesView of(PageModel model, Query query) {
        List<Node> nodes = model.state().nodes().values().stream()
                .sorted(Comparator.comparing((Node node) -> !Nodes.mark(node).isTrouble())
                        .thenComparing(Nodes::name))
                .toList();
        boolean mixed = Architectures.differ(nodes);
        List<Row> rows = nodes.stream().map(node -> row(model, node, mixed)).toList();
        return new NodesView(
                summary(nodes, model.now()),
                Page.of(
                        rows,
                        row -> String.join(" ", row.name(), row.status(), row.more(), row.role(), row.labels()),
                        query));
    }

    private static Row row(PageModel model, Node node, boolean mixed) {
        ClusterState state = model.state();
        boolean leads = node.getManagerStatus().getLeader();
        String architecture = mixed ? Architectures.of(node) : "";
        return new Row(
                node.getId(),
                Nodes.name(node),
                Nodes.mark(node),
                Nodes.status(node) + (leads ? ", leads" : ""),
                more(state, node, model.now()),
                (node.hasManagerStatus() ? "manager" : "worker") + (architecture.isEmpty() ? "" : ", " + architecture),
                Meter.of(state, model.usage(), node),
                state.load(node.getId()).activeTasks(),
                String.join(", ", Nodes.labels(node)),
                node.getSpec().getAvailability() != Availability.AVAILABILITY_DRAIN);
    }

    private static String more(ClusterState state, Node node, Instant now) {
        if (Nodes.mark(node).isTrouble()) {
            return "for " + Nodes.since(node, now).text();
        }
        int left = state.load(node.getId()).activeTasks();
        if (node.getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN && left > 0) {
            return Words.count(left, "task left", "tasks left");
        }
        return Nodes.certificateEnd(node, now)
                .filter(end -> Nodes.endsSoon(state, end))
                .map(end -> "certificate " + end.ends())
                .orElse("");
    }

    private static Summary summary(List<Node> nodes, Instant now) {
        List<Node> down =
                nodes.stream().filter(node -> Nodes.mark(node).isTrouble()).toList();
        List<Node> off =
                nodes.stream().filter(node -> Nodes.mark(node) == Mark.OFF).toList();
        int all = nodes.size();
        if (down.isEmpty()) {
            String ready = all == 1 ? "The node is ready." : "All " + all + " nodes are ready.";
            return new Summary(
                    Mark.OK,
                    ready,
                    off.isEmpty() ? "" : names(off) + (off.size() == 1 ? " takes" : " take") + " no new tasks.",
                    "nodes");
        }
        String ready = (all - down.size()) + " of " + Words.count(all, "node is", "nodes are") + " ready.";
        if (down.stream().anyMatch(Nodes::isFailing)) {
            return new Summary(
                    Mark.BAD,
                    ready,
                    names(down) + " cannot take tasks.",
                    Words.count(down.size(), "node failing", "nodes failing"));
        }
        Node first = down.getFirst();
        return new Summary(
                Mark.BAD,
                down.size() == 1
                        ? ready + " " + Nodes.name(first) + " is " + Nodes.status(first) + " since "
                                + Nodes.since(first, now).dateTime() + "."
                        : ready,
                down.size() == 1 ? Nodes.reason(first, now) : names(down) + " do not answer.",
                Words.count(down.size(), "node down", "nodes down"));
    }

    private static String names(List<Node> nodes) {
        return Words.few(Nodes.names(nodes));
    }
}
