package dev.muster.manager.dashboard.view;

import dev.muster.api.Node;
import dev.muster.api.Reachability;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The overview page: whether everything is in the desired state and, if not, where the problems are. Pure.
 *
 * @param moreProblems the number of services in trouble that are not listed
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

    private static final Set<String> KNOWN = Set.of("service", "group", "all");
    private static final int MAX_PROBLEMS = 50;
    private static final int MAX_UPDATES = 20;

    /** Each line is a request to a node, and takes one of the browser's six connections until the node answers. */
    private static final int MAX_LAST_LINES = 3;

    /** If more nodes than this are down, they are shown as one problem. */
    private static final int MAX_NODES_APART = 3;

    /** A rolling update. */
    public record Update(String service, String version, UpdateView view) {}

    public static Overview of(PageModel model, Query query) {
        ClusterState state = model.state();
        List<Problem> storage = StorageProblems.of(model);
        List<Problem> routes = routes(model);
        List<Problem> stacks = Repository.problems(model);
        List<Problem> images = ImagesView.problems(model);
        List<Problem> problems = problems(model, List.of(storage, routes, stacks, images));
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
        Summary cluster = ClusterHealth.of(model).summary();
        // The summary of a cluster in trouble already says whether its routes work.
        Summary summary = StorageProblems.added(
                        cluster.mark().isTrouble() ? cluster : cluster.with(routes, RouteHealth.SEVERAL), storage)
                .with(NotifyHealth.problems(model), "");
        summary = ImagesView.added(Repository.added(summary, stacks), images);
        // A service that restarts over and over is down, although some of its tasks run at times.
        boolean bad = problems.stream().anyMatch(problem -> problem.mark() == Mark.BAD)
                || model.services().stream().anyMatch(service -> service.mark() == Mark.BAD);
        long troubled = model.services().stream()
                .filter(service -> service.mark().isTrouble())
                .count();
        return new Overview(
                bad ? new Summary(Mark.BAD, summary.sentence(), summary.more(), summary.title()) : summary,
                problems,
                Math.max(0, troubled - MAX_PROBLEMS),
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

    /** The problems of routes, except those that a service's problem covers: its worst route, or its missing tasks. */
    private static List<Problem> routes(PageModel model) {
        var troubled = model.services().stream()
                .filter(service -> service.mark().isTrouble())
                .collect(Collectors.toMap(ServiceHealth::id, service -> service));
        var seen = new HashSet<String>();
        var others = new ArrayList<RouteHealth>();
        for (var route : model.routes()) {
            var service = troubled.get(route.route().getServiceId());
            boolean lacksTasks =
                    route.status().getDesiredTasks() > 0 && route.status().getReadyTasks() == 0;
            if (service == null || !(service.isRouteTrouble() ? seen.add(service.id()) : lacksTasks)) {
                others.add(route);
            }
        }
        return RouteHealth.problems(others.stream(), model.now());
    }

    private static List<Problem> problems(PageModel model, List<List<Problem>> others) {
        List<Problem> problems = new ArrayList<>(nodes(model));
        problems.addAll(NotifyHealth.problems(model));
        others.forEach(problems::addAll);
        model.services().stream()
                .filter(service -> service.mark().isTrouble())
                .sorted(Comparator.comparing(ServiceHealth::since))
                .limit(MAX_PROBLEMS)
                .map(service -> service(model, service))
                .forEach(problems::add);
        problems.sort(Comparator.comparing(problem -> problem.since().at()));
        int lines = 0;
        for (int i = 0; i < problems.size(); i++) {
            if (!problems.get(i).task().isEmpty() && ++lines > MAX_LAST_LINES) {
                problems.set(i, problems.get(i).withoutLine());
            }
        }
        return problems;
    }

    private static Problem service(PageModel model, ServiceHealth health) {
        ClusterState state = model.state();
        Service service = state.service(health.id()).orElseThrow();
        Optional<SlotHealth> slot = ServiceHealth.failing(ServiceHealth.slots(state, service, model.now()));
        Optional<Task> failed = Diagnosis.failed(state, service, health, slot);
        Cause cause = failed.map(task -> ExitTexts.cause(state, task)).orElse(health.cause());
        List<Fix> fixes = new ArrayList<>(Fix.of(state, service, slot, cause));
        // A rollback that only changes the number of tasks mends no failure.
        if (service.hasPreviousSpec()
                && service.getPreviousRevision() != service.getRevision()
                && failed.filter(task -> task.getRevision() == service.getRevision())
                        .isPresent()) {
            fixes.addFirst(Fix.rollBack(health.name()));
        }
        Optional<Task> logged = failed.filter(Diagnosis::hasRun);
        logged.ifPresent(_ -> fixes.add(Fix.logs(health.name())));
        boolean said = health.cause().text().equals(cause.text());
        return new Problem(
                new Age(health.since(), model.now()),
                health.mark(),
                health.name(),
                "/services/" + health.name(),
                health.predicate(),
                health.reason() + (said ? "" : " " + Words.sentence(cause.text())),
                fixes,
                logged.filter(_ -> cause.kind() == Cause.Kind.EXIT)
                        .map(Task::getId)
                        .orElse(""));
    }

    private static List<Problem> nodes(PageModel model) {
        ClusterState state = model.state();
        Instant now = model.now();
        List<Problem> problems = new ArrayList<>();
        List<Node> down = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node).isTrouble())
                .sorted(Comparator.comparing(Nodes::name))
                .toList();
        if (down.size() > MAX_NODES_APART) {
            problems.add(merged(model, down));
        } else {
            down.forEach(node -> problems.add(NodeTrouble.of(state, node, now)));
        }
        for (Node node : Nodes.failing(state)) {
            problems.add(problem(
                    model.age(node.getMeta().getUpdatedAt()), Mark.WARN, node, Nodes.FAILING, Nodes.problems(node)));
        }
        for (Node node : silentManagers(state)) {
            Age since = model.age(node.getMeta().getUpdatedAt());
            String reason = "If its host is down, its tasks move when its heartbeats are overdue.";
            problems.add(problem(since, Mark.WARN, node, "does not answer as a manager", reason));
        }
        return problems;
    }

    private static Problem problem(Age since, Mark mark, Node node, String text, String reason) {
        return new Problem(since, mark, Nodes.name(node), "/nodes/" + node.getId(), text, reason, List.of(), "");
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
                                .orElse(""),
                List.of(),
                "");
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
        long answering = answering(state);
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

    /** The managers that do not answer, except those that are known to be down. */
    static List<Node> silentManagers(ClusterState state) {
        return state.managers().values().stream()
                .filter(node -> !Nodes.mark(node).isTrouble()
                        && node.getManagerStatus().getReachability() == Reachability.REACHABILITY_UNREACHABLE)
                .toList();
    }

    static long answering(ClusterState state) {
        return state.managers().values().stream()
                .filter(node -> node.getManagerStatus().getReachability() == Reachability.REACHABILITY_REACHABLE)
                .count();
    }
}
