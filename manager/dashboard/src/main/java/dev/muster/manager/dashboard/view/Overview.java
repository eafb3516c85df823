package dev.muster.manager.dashboard.view;

import dev.muster.api.Node;
import dev.muster.api.Reachability;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The overview page: whether everything is in the desired state and, if not, where the problems are. Pure.
 *
 * @param groups the keys by which nodes can be grouped
 * @param unknown query parameters that this page does not know
 * @param isEmpty whether there are no services yet
 */
public record Overview(
        Summary say,
        List<Problem> problems,
        List<Update> updates,
        Optional<TaskGrid> roll,
        Optional<NodeColumns> towers,
        List<String> groups,
        String tasks,
        String managers,
        String standing,
        Query query,
        List<String> unknown,
        boolean isEmpty) {

    private static final Set<String> KNOWN = Set.of("service", "group", "all");
    private static final int MAX_PROBLEMS = 50;
    private static final int MAX_UPDATES = 20;

    /** If more nodes than this are down, they are shown as one problem. */
    private static final int MAX_NODES_APART = 3;

    /** A rolling update. */
    public record Update(String service, String version, UpdateView view) {}

    public static Overview of(PageModel moment, Query query) {
        ClusterState state = moment.state();
        List<Problem> problems = problems(moment);
        var grouping = new Grouping(query.text("group"));
        boolean small =
                state.nodes().size() <= TaskGrid.MAX_NODES && grouping.by().isEmpty();
        long running =
                moment.services().stream().mapToLong(ServiceHealth::running).sum();
        long desired =
                moment.services().stream().mapToLong(ServiceHealth::desired).sum();
        long ready = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node) == Mark.OK)
                .count();
        List<String> unknown = new ArrayList<>(query.unknownTo(KNOWN));
        if (!grouping.isKnown()) {
            unknown.add("group=" + grouping.by());
        }
        String lit = query.text("service");
        Summary say = ClusterHealth.of(moment).say();
        // A service that restarts over and over is down, although some of its tasks run at times.
        boolean bad = problems.stream().anyMatch(problem -> problem.mark() == Mark.BAD);
        return new Overview(
                bad ? new Summary(Mark.BAD, say.sentence(), say.more(), say.title()) : say,
                problems.stream().limit(MAX_PROBLEMS).toList(),
                updates(moment),
                small ? Optional.of(TaskGrid.of(moment, lit, !query.text("all").isEmpty())) : Optional.empty(),
                small ? Optional.empty() : Optional.of(NodeColumns.of(moment, grouping, lit)),
                small ? List.of() : Grouping.useful(state.nodes().values()),
                running + " of " + desired + " run, " + ready + " of "
                        + Words.count(state.nodes().size(), "node ready", "nodes ready"),
                managers(state),
                standing(state),
                query,
                unknown,
                moment.services().isEmpty());
    }

    private static List<Problem> problems(PageModel moment) {
        List<Problem> problems = new ArrayList<>(nodes(moment));
        moment.services().stream()
                .filter(service -> service.mark().isTrouble())
                .map(service -> service(moment, service))
                .forEach(problems::add);
        problems.sort(Comparator.comparing(problem -> problem.since().at()));
        return problems;
    }

    private static Problem service(PageModel moment, ServiceHealth health) {
        Service service = moment.state().service(health.id()).orElseThrow();
        boolean fails = service.hasPreviousSpec()
                && moment.state().tasksByService(health.id()).stream()
                        .anyMatch(task -> ExitTexts.isFailure(moment.state(), task)
                                && task.getRevision() == service.getRevision());
        return new Problem(
                new Age(health.since(), moment.now()),
                health.mark(),
                health.name(),
                "/services/" + health.name(),
                "has " + health.counts(),
                health.reason(),
                fails ? ServiceView.fields(service) : Map.of(),
                fails ? ServiceView.previous(service) : "");
    }

    private static List<Problem> nodes(PageModel moment) {
        ClusterState state = moment.state();
        Instant now = moment.now();
        List<Problem> problems = new ArrayList<>();
        List<Node> down = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node).isTrouble())
                .sorted(Comparator.comparing(node -> node.getDescription().getHostname()))
                .toList();
        if (down.size() > MAX_NODES_APART) {
            problems.add(together(moment, down));
        } else {
            down.forEach(node -> problems.add(down(node, now)));
        }
        for (Node node : Nodes.failing(state)) {
            problems.add(new Problem(
                    new Age(Timestamps.instant(node.getMeta().getUpdatedAt()), now),
                    Mark.WARN,
                    node.getDescription().getHostname(),
                    "/nodes/" + node.getId(),
                    Nodes.FAILING,
                    Nodes.problems(node)));
        }
        for (Node node : silentManagers(state)) {
            problems.add(new Problem(
                    new Age(Timestamps.instant(node.getMeta().getUpdatedAt()), now),
                    Mark.WARN,
                    node.getDescription().getHostname(),
                    "/nodes/" + node.getId(),
                    "does not answer as a manager",
                    "If its host is down, its tasks move when its heartbeats are overdue."));
        }
        return problems;
    }

    private static Problem down(Node node, Instant now) {
        var since = new Age(Timestamps.instant(node.getStatus().getSince()), now);
        return new Problem(
                since,
                Nodes.mark(node),
                node.getDescription().getHostname(),
                "/nodes/" + node.getId(),
                "is " + Nodes.says(node),
                Words.sentence(
                        node.getStatus().getMessage().isEmpty()
                                ? "no sign of life since " + since.clock()
                                : node.getStatus().getMessage()));
    }

    private static Problem together(PageModel moment, List<Node> down) {
        Instant first = down.stream()
                .map(node -> Timestamps.instant(node.getStatus().getSince()))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        var since = new Age(first, moment.now());
        List<String> names =
                down.stream().map(node -> node.getDescription().getHostname()).toList();
        return new Problem(
                since,
                Mark.BAD,
                names.getFirst() + " and " + (down.size() - 1) + " more nodes",
                "/nodes?q=down",
                "are down",
                "The first one since " + since.clock() + ". "
                        + SharedLabel.of(down, moment.state().nodes().values())
                                .map(SharedLabel::says)
                                .orElse(""));
    }

    private static List<Update> updates(PageModel moment) {
        return moment.services().stream()
                .filter(ServiceHealth::updating)
                .limit(MAX_UPDATES)
                .flatMap(health -> {
                    Service service = moment.state().service(health.id()).orElseThrow();
                    return UpdateView.of(moment, service).stream()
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

    private static String standing(ClusterState state) {
        return state.managers().values().stream()
                .filter(node -> node.getManagerStatus().getLeader())
                .map(node -> node.getDescription().getHostname() + " leads.")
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
