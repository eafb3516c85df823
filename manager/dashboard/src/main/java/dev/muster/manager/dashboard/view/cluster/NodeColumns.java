package dev.muster.manager.dashboard.view.cluster;

import dev.muster.api.Node;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.Meter;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.task.TaskMark;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The overview of a large cluster: a column for each node, a dot for each task, problems on the left.
 *
 * @param zones a single unnamed zone if nodes are not grouped
 * @param tasksPerDot how many healthy tasks one dot stands for; a problem always has its own dot
 * @param more nodes that have no column
 * @param names service names, indexed by the dots' numbers; empty if a dot stands for several tasks
 * @param highlighted the highlighted service and its number of tasks; empty if there is none
 */
public record NodeColumns(List<Zone> zones, int tasksPerDot, int more, List<String> names, String highlighted) {
    private static final int MAX_NODES = 400;
    private static final int MAX_DOTS = 3500;
    private static final int MAX_HEIGHT = 40;

    public record Zone(String name, String trouble, String description, List<NodeColumn> columns) {}

    /**
     * A node as a column.
     *
     * @param healthy dots for tasks that run
     */
    public record NodeColumn(String node, Mark mark, String title, List<Dot> troubled, List<Dot> healthy) {}

    /**
     * A task, or several that run.
     *
     * @param service the index in the list of names; -1 if the dot stands for tasks of several services
     * @param same whether the dot belongs to the highlighted service
     */
    public record Dot(Mark mark, int service, boolean same) {
        /** The service's index as an attribute's value; null leaves the attribute out. */
        public @Nullable String index() {
            return service < 0 ? null : Integer.toString(service);
        }
    }

    /** Sorts nodes without a lookup for each comparison: those in trouble first, then those with many tasks. */
    private record Ranked(Node node, boolean troubled, int tasks, String name) implements Comparable<Ranked> {
        @Override
        public int compareTo(Ranked other) {
            if (troubled != other.troubled) {
                return troubled ? -1 : 1;
            }
            return tasks != other.tasks ? Integer.compare(other.tasks, tasks) : name.compareTo(other.name);
        }
    }

    /** One thread, for one page. */
    private record Layout(PageModel model, int tasksPerDot, String highlighted, Map<String, Integer> numbers) {
        int number(Task task) {
            return tasksPerDot > 1 ? -1 : numbers.computeIfAbsent(task.getServiceName(), _ -> numbers.size());
        }
    }

    /** @param highlighted the name of a service to highlight; empty for none */
    static NodeColumns of(PageModel model, Grouping grouping, String highlighted) {
        ClusterState state = model.state();
        Collection<Node> nodes = state.nodes().values();
        List<Node> shown = nodes.stream()
                .map(node -> new Ranked(
                        node,
                        Nodes.mark(node).isTrouble(),
                        state.load(node.getId()).activeTasks(),
                        Nodes.name(node)))
                .sorted()
                .limit(MAX_NODES)
                .map(Ranked::node)
                .toList();
        int tasks = shown.stream()
                .mapToInt(node -> state.load(node.getId()).activeTasks())
                .sum();
        var layout = new Layout(model, tasks > MAX_DOTS ? 10 : 1, highlighted, new HashMap<>());
        var groups = new TreeMap<>(shown.stream().collect(Collectors.groupingBy(grouping::of)));
        Map<String, List<Node>> all = nodes.stream().collect(Collectors.groupingBy(grouping::of));
        List<Zone> zones = groups.entrySet().stream()
                .map(group -> zone(
                        layout,
                        grouping.name(group.getKey()),
                        group.getValue(),
                        all.getOrDefault(group.getKey(), List.of())))
                .toList();
        String[] names = new String[layout.numbers().size()];
        layout.numbers().forEach((name, number) -> names[number] = name);
        return new NodeColumns(
                zones,
                layout.tasksPerDot(),
                nodes.size() - shown.size(),
                List.of(names),
                highlightText(model, highlighted));
    }

    private static String highlightText(PageModel model, String highlighted) {
        return model.services().stream()
                .filter(service -> service.name().equals(highlighted))
                .map(service -> highlighted + ": " + Words.count(service.running(), "task", "tasks"))
                .findFirst()
                .orElse("");
    }

    private static Zone zone(Layout layout, String name, List<Node> shown, List<Node> all) {
        ClusterState state = layout.model().state();
        long down = all.stream()
                .filter(node -> Nodes.mark(node).isTrouble() && !Nodes.isFailing(node))
                .count();
        int tasks = all.stream()
                .mapToInt(node -> state.load(node.getId()).activeTasks())
                .sum();
        return new Zone(
                name,
                down == 0 ? "" : down + " of " + all.size() + " down",
                Words.count(tasks, "task", "tasks") + use(layout.model(), all),
                shown.stream().map(node -> column(layout, node)).toList());
    }

    private static String use(PageModel model, List<Node> nodes) {
        Meter.Host total = Meter.total(model.usage(), nodes);
        return total.memory().known()
                ? ", CPU " + total.cpu().used() + "%, memory " + total.memory().used() + "%"
                : "";
    }

    private static NodeColumn column(Layout layout, Node node) {
        ClusterState state = layout.model().state();
        List<Dot> troubled = new ArrayList<>();
        List<Dot> healthy = new ArrayList<>();
        int others = 0;
        for (Task task : state.tasksByNode(node.getId()).values()) {
            if (!TaskStates.active(task)) {
                continue;
            }
            boolean same = task.getServiceName().equals(layout.highlighted());
            Mark mark = TaskMark.of(task).mark();
            if (mark != Mark.OK) {
                troubled.add(new Dot(mark, layout.number(task), same));
            } else if (same || layout.tasksPerDot() == 1) {
                healthy.add(new Dot(mark, layout.number(task), same));
            } else {
                others++;
            }
        }
        int running = healthy.size() + others;
        healthy.addAll(Collections.nCopies(Math.ceilDiv(others, layout.tasksPerDot()), new Dot(Mark.OK, -1, false)));
        String name = Nodes.name(node);
        return new NodeColumn(
                name,
                Nodes.mark(node),
                name + " is " + Nodes.status(node) + ", " + Words.count(running, "task runs", "tasks run"),
                troubled.stream().limit(MAX_HEIGHT).toList(),
                healthy.stream()
                        .sorted(Comparator.comparing(dot -> !dot.same()))
                        .limit(MAX_HEIGHT)
                        .toList());
    }
}
