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
import dev.muster.manager.dashboard.view.ProblemGroup;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.chart.TimeAxis;
import dev.muster.manager.dashboard.view.service.UpdateView;
import dev.muster.manager.dashboard.view.stack.DeployRow;
import dev.muster.manager.monitoring.health.Mark;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The overview page: whether everything is in the desired state and, if not, where the problems are. Pure.
 *
 * @param severities how many failures and warnings there are
 * @param moreProblems the number of problems that are not listed
 * @param groups the keys by which nodes can be grouped
 * @param unknown query parameters that this page does not know
 * @param steps empty once there is a service
 */
public record Overview(
        Summary summary,
        List<Problem> problems,
        String severities,
        long moreProblems,
        List<Update> updates,
        Optional<TaskGrid> taskGrid,
        Optional<NodeColumns> nodeColumns,
        List<String> groups,
        String nodes,
        Query query,
        List<String> unknown,
        List<SetupStep> steps,
        List<DeployRow> deploys)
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
        var down = down(model);
        var problems = problems(model, down);
        var grouping = new Grouping(query.text("group"));
        boolean small =
                state.nodes().size() <= TaskGrid.MAX_NODES && grouping.by().isEmpty();
        long ready = Nodes.ready(state).size();
        List<String> unknown = new ArrayList<>(query.unknownTo(KNOWN));
        if (!grouping.isKnown()) {
            unknown.add("group=" + grouping.by());
        }
        String highlighted = query.text("service");
        int merged = down.size() > MAX_NODES_APART ? down.size() - 1 : 0;
        return new Overview(
                new Headline(model).summary(down),
                problems,
                severities(model.groups()),
                model.groups().size() - problems.size() - merged,
                updates(model),
                small
                        ? Optional.of(TaskGrid.of(
                                model, highlighted, !query.text("all").isEmpty()))
                        : Optional.empty(),
                small ? Optional.empty() : Optional.of(NodeColumns.of(model, grouping, highlighted)),
                small ? List.of() : Grouping.useful(state.nodes().values()),
                ready + " of " + Words.count(state.nodes().size(), "node ready", "nodes ready"),
                query,
                unknown,
                model.services().isEmpty() ? SetupStep.all(state) : List.of(),
                DeployRow.recent(model));
    }

    public boolean isEmpty() {
        return !steps.isEmpty();
    }

    private static String severities(List<ProblemGroup> groups) {
        long failures =
                groups.stream().filter(group -> group.mark() == Mark.BAD).count();
        long warnings = groups.size() - failures;
        return Words.list(Stream.of(
                                failures == 0 ? "" : Words.count(failures, "failure", "failures"),
                                warnings == 0 ? "" : Words.count(warnings, "warning", "warnings"))
                        .filter(part -> !part.isEmpty())
                        .toList())
                + (groups.size() > 1 ? ", worst first" : "");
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

    private static List<Problem> problems(PageModel model, List<Node> down) {
        boolean merges = down.size() > MAX_NODES_APART;
        var problems = model.groups().stream()
                .filter(group -> !merges || !isDown(group.cause()))
                .limit(PageModel.MAX_PROBLEMS)
                .map(group -> Problem.of(model, group))
                .collect(Collectors.toCollection(ArrayList::new));
        if (merges) {
            problems.addFirst(merged(model, down)
                    .withEffects(
                            model,
                            model.groups().stream()
                                    .filter(group -> isDown(group.cause()))
                                    .flatMap(group -> group.effects().stream())
                                    .sorted(Comparator.comparing(effect -> !Problems.isFailing(effect)))
                                    .toList()));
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
                    Service service = model.service(health);
                    return UpdateView.of(model, service).stream()
                            .map(view -> new Update(health.name(), change(service), view));
                })
                .toList();
    }

    /** {@code 2.13.4 → 2.14.0}. */
    private static String change(Service service) {
        String before = service.getPreviousSpec().getTask().getContainer().getImage();
        String after = service.getSpec().getTask().getContainer().getImage();
        return before.isEmpty() || Images.name(before).equals(Images.name(after))
                ? ""
                : Images.beside(before, after) + " → " + Images.beside(after, before);
    }
}
