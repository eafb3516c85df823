package dev.muster.manager.dashboard.view.cluster;

import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.manager.dashboard.view.Images;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Problem;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.chart.TimeAxis;
import dev.muster.manager.dashboard.view.node.FailureTolerance;
import dev.muster.manager.dashboard.view.service.ServiceSummaries;
import dev.muster.manager.dashboard.view.service.UpdateView;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The overview page: whether everything is in the desired state and, if not, where the problems are. Pure.
 *
 * @param moreProblems the number of problems that are not listed
 * @param groups the keys by which nodes can be grouped
 * @param unknown query parameters that this page does not know
 * @param isEmpty whether there are no services yet
 */
public record Overview(
        Summary summary,
        List<Problem> problems,
        long moreProblems,
        List<Update> updates,
        Optional<TaskGrid> taskGrid,
        Optional<NodeColumns> nodeColumns,
        List<String> groups,
        String tasks,
        String managers,
        String tolerance,
        Query query,
        List<String> unknown,
        boolean isEmpty)
        implements PageView {

    private static final Set<String> KNOWN = Set.of("service", "group", "all", TimeAxis.PARAMETER);

    private static final int MAX_UPDATES = 20;

    /** Each line is a request to a node, and takes one of the browser's six connections until the node answers. */
    private static final int MAX_LAST_LINES = 3;

    /** If more nodes than this are down, they are shown as one problem. */
    private static final int MAX_NODES_APART = 3;

    /** A rolling update. */
    public record Update(String service, String version, UpdateView view) {}

    public static Overview of(PageModel model, Query query) {
        ClusterState state = model.state();
        var problems = problems(model);
        var grouping = new Grouping(query.text("group"));
        boolean small =
                state.nodes().size() <= TaskGrid.MAX_NODES && grouping.by().isEmpty();
        long running =
                model.services().stream().mapToLong(ServiceHealth::running).sum();
        long desired =
                model.services().stream().mapToLong(ServiceHealth::desired).sum();
        long ready = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node) == Mark.OK)
                .count();
        List<String> unknown = new ArrayList<>(query.unknownTo(KNOWN));
        if (!grouping.isKnown()) {
            unknown.add("group=" + grouping.by());
        }
        String highlighted = query.text("service");
        int down = down(model).size();
        int more = model.health().problems().size() - problems.size() - (down > MAX_NODES_APART ? down - 1 : 0);
        return new Overview(
                summary(model, problems, more),
                problems,
                more,
                updates(model),
                small
                        ? Optional.of(TaskGrid.of(
                                model, highlighted, !query.text("all").isEmpty()))
                        : Optional.empty(),
                small ? Optional.empty() : Optional.of(NodeColumns.of(model, grouping, highlighted)),
                small ? List.of() : Grouping.useful(state.nodes().values()),
                running + " of " + desired + " running, " + ready + " of "
                        + Words.count(state.nodes().size(), "node ready", "nodes ready"),
                managers(state),
                tolerance(state),
                query,
                unknown,
                model.services().isEmpty());
    }

    private static Summary summary(PageModel model, List<Problem> problems, long more) {
        var state = model.state();
        if (!problems.isEmpty()) {
            var worst = problems.getFirst();
            var down = down(model);
            long covered = down.size() > 1 && down.size() <= MAX_NODES_APART ? down.size() : 1;
            var where = SharedLabel.of(down, state.nodes().values())
                    .map(label -> ", all of them " + label.where())
                    .orElse("");
            return new Summary(
                    worst.mark(),
                    down.size() > 1
                            ? down.size() + " of " + state.nodes().size() + " nodes are down" + where + "."
                            : worst.name() + " " + worst.text() + ".",
                    (Summary.further(problems.size() - covered + more) + " "
                                    + (down.isEmpty()
                                            ? ""
                                            : FailureTolerance.of(state).text(true)))
                            .strip(),
                    Words.count(problems.size() + more, "problem", "problems"));
        }
        if (model.services().isEmpty()) {
            return new Summary(
                    Mark.OK,
                    "The cluster is ready. Nothing runs on it yet.",
                    "It has " + Words.count(state.nodes().size(), "node", "nodes") + ".",
                    "ready");
        }
        var summary = ServiceSummaries.unsettled(model.services())
                .orElse(new Summary(Mark.OK, "All services are healthy.", "", "healthy"));
        return summary.mark() == Mark.OK
                ? new Summary(
                        Mark.OK,
                        summary.sentence(),
                        (summary.more() + " " + FailureTolerance.of(state).text(false)).strip(),
                        summary.title())
                : summary;
    }

    private static boolean isDown(HealthProblem problem) {
        return problem.getTopic() == Topic.NODE && Problems.isFailing(problem);
    }

    private static List<Node> down(PageModel model) {
        return model.health().problems().stream()
                .filter(Overview::isDown)
                .flatMap(problem -> model.state().node(problem.getId()).stream())
                .sorted(Comparator.comparing(Nodes::name))
                .toList();
    }

    private static List<Problem> problems(PageModel model) {
        var down = down(model);
        boolean merges = down.size() > MAX_NODES_APART;
        var problems = new ArrayList<>(model.problems(problem -> !merges || !isDown(problem)));
        if (merges) {
            problems.addFirst(merged(model, down));
        }
        int lines = 0;
        for (int i = 0; i < problems.size(); i++) {
            if (!problems.get(i).task().isEmpty() && ++lines > MAX_LAST_LINES) {
                problems.set(i, problems.get(i).withoutLine());
            }
        }
        return problems;
    }

    private static Problem merged(PageModel model, List<Node> down) {
        Instant first = down.stream()
                .map(node -> Timestamps.instant(node.getStatus().getSince()))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        var since = new Age(first, model.now());
        List<String> names = Nodes.names(down);
        return new Problem(
                since,
                Mark.BAD,
                names.getFirst() + " and " + (down.size() - 1) + " more nodes",
                "/nodes?q=down",
                "are down",
                "The first one since " + since.clock() + ". "
                        + SharedLabel.of(down, model.state().nodes().values())
                                .map(SharedLabel::text)
                                .orElse(""));
    }

    private static List<Update> updates(PageModel model) {
        return model.services().stream()
                .filter(ServiceHealth::updating)
                .limit(MAX_UPDATES)
                .flatMap(health -> {
                    Service service = model.state().service(health.id()).orElseThrow();
                    return UpdateView.of(model, service).stream()
                            .map(view -> new Update(health.name(), change(service), view));
                })
                .toList();
    }

    /** {@code 2.13.4 → 2.14.0}. */
    private static String change(Service service) {
        String before = Images.version(
                service.getPreviousSpec().getTask().getContainer().getImage());
        String after = Images.version(service.getSpec().getTask().getContainer().getImage());
        return before.isEmpty() || before.equals(after) ? "" : before + " → " + after;
    }

    private static String managers(ClusterState state) {
        int all = state.managers().size();
        long answering = NodeHealth.answeringManagers(state);
        int majority = all / 2 + 1;
        String answers = answering + " of " + all + (all == 1 ? " answers" : " answer");
        long mayFail = answering - majority;
        return mayFail > 0
                ? answers + ", so " + (mayFail == 1 ? "one may fail." : mayFail + " may fail.")
                : answers + ". If one more fails, nothing can be changed until it is back.";
    }

    private static String tolerance(ClusterState state) {
        return state.managers().values().stream()
                .filter(node -> node.getManagerStatus().getLeader())
                .map(node -> Nodes.name(node) + " leads.")
                .findFirst()
                .orElse("");
    }
}
