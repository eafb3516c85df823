package dev.muster.manager.dashboard.view;

import dev.muster.api.Node;
import dev.muster.api.NodeUsage;
import dev.muster.api.Task;
import dev.muster.api.TaskStates;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The overview of a large cluster: a column for each node, a dot for each task, problems on the left.
 *
 * @param zones a single unnamed zone if nodes are not grouped
 * @param tasksInADot how many healthy tasks one dot stands for; a problem always has its own dot
 * @param more nodes that have no column
 * @param names service names, indexed by the dots' numbers; empty if a dot stands for several tasks
 * @param lit the highlighted service and its number of tasks; empty if there is none
 */
public record NodeColumns(List<Zone> zones, int tasksInADot, int more, List<String> names, String lit) {
    private static final int MAX_NODES = 400;
    private static final int MAX_DOTS = 3500;
    private static final int HIGHEST = 40;

    public record Zone(String name, String trouble, String says, List<NodeColumn> towers) {}

    /**
     * A node as a column.
     *
     * @param well dots for tasks that run
     */
    public record NodeColumn(String node, Mark mark, String title, List<Dot> troubled, List<Dot> well) {}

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

    /** One thread, for one page. */
    private record Making(PageModel moment, int inADot, String lit, Map<String, Integer> numbers) {
        int number(Task task) {
            return inADot > 1 ? -1 : numbers.computeIfAbsent(task.getServiceName(), _ -> numbers.size());
        }
    }

    /** @param lit the name of a service to highlight; empty for none */
    static NodeColumns of(PageModel moment, Grouping grouping, String lit) {
        ClusterState state = moment.state();
        List<Node> nodes = state.nodes().values().stream()
                .sorted(Comparator.comparing((Node node) -> !Nodes.mark(node).isTrouble())
                        .thenComparingInt(node -> -state.load(node.getId()).activeTasks())
                        .thenComparing(node -> node.getDescription().getHostname()))
                .toList();
        List<Node> shown = nodes.stream().limit(MAX_NODES).toList();
        int tasks = shown.stream()
                .mapToInt(node -> state.load(node.getId()).activeTasks())
                .sum();
        var making = new Making(moment, tasks > MAX_DOTS ? 10 : 1, lit, new HashMap<>());
        Map<String, List<Node>> groups = new TreeMap<>();
        shown.forEach(node -> groups.computeIfAbsent(grouping.of(node), _ -> new ArrayList<>())
                .add(node));
        Map<String, List<Node>> all = new HashMap<>();
        nodes.forEach(node ->
                all.computeIfAbsent(grouping.of(node), _ -> new ArrayList<>()).add(node));
        List<Zone> zones = groups.entrySet().stream()
                .map(group -> zone(
                        making,
                        grouping.name(group.getKey()),
                        group.getValue(),
                        all.getOrDefault(group.getKey(), List.of())))
                .toList();
        String[] names = new String[making.numbers().size()];
        making.numbers().forEach((name, number) -> names[number] = name);
        return new NodeColumns(
                zones, making.inADot(), nodes.size() - shown.size(), List.of(names), litSays(moment, lit));
    }

    private static String litSays(PageModel moment, String lit) {
        return moment.services().stream()
                .filter(service -> service.name().equals(lit))
                .map(service -> lit + ": " + Words.count(service.running(), "task", "tasks"))
                .findFirst()
                .orElse("");
    }

    private static Zone zone(Making making, String name, List<Node> shown, List<Node> all) {
        ClusterState state = making.moment().state();
        long down = all.stream().filter(node -> Nodes.mark(node).isTrouble()).count();
        int tasks = all.stream()
                .mapToInt(node -> state.load(node.getId()).activeTasks())
                .sum();
        return new Zone(
                name,
                down == 0 ? "" : down + " of " + all.size() + " down",
                Words.count(tasks, "task", "tasks") + use(making.moment(), all),
                shown.stream().map(node -> tower(making, node)).toList());
    }

    private static String use(PageModel moment, List<Node> nodes) {
        long cpu = 0;
        long cpus = 0;
        long memory = 0;
        long memories = 0;
        for (Node node : nodes) {
            NodeUsage uses = moment.usage().node(node.getId()).orElse(NodeUsage.getDefaultInstance());
            if (uses.getMemoryKib() > 0) {
                cpu += uses.getCpuPercent() * 10_000_000L;
                cpus += node.getDescription().getResources().getNanoCpus();
                memory += uses.getMemoryKib() * 1024;
                memories += node.getDescription().getResources().getMemoryBytes();
            }
        }
        return memories == 0
                ? ""
                : ", CPU " + Meter.percent(cpu, cpus) + " %, memory " + Meter.percent(memory, memories) + " %";
    }

    private static NodeColumn tower(Making making, Node node) {
        ClusterState state = making.moment().state();
        List<Dot> troubled = new ArrayList<>();
        List<Dot> well = new ArrayList<>();
        int others = 0;
        for (Task task : state.tasksByNode(node.getId()).values()) {
            if (!TaskStates.active(task)) {
                continue;
            }
            boolean same = task.getServiceName().equals(making.lit());
            Mark mark = TaskGrid.dot(task).mark();
            if (mark != Mark.OK) {
                troubled.add(new Dot(mark, making.number(task), same));
            } else if (same || making.inADot() == 1) {
                well.add(new Dot(mark, making.number(task), same));
            } else {
                others++;
            }
        }
        for (int dot = 0; dot < (others + making.inADot() - 1) / making.inADot(); dot++) {
            well.add(new Dot(Mark.OK, -1, false));
        }
        String name = node.getDescription().getHostname();
        int running = well.size() - (others + making.inADot() - 1) / making.inADot() + others;
        return new NodeColumn(
                name,
                Nodes.mark(node),
                name + " is " + Nodes.says(node) + ", " + Words.count(running, "task runs", "tasks run"),
                troubled.stream().limit(HIGHEST).toList(),
                well.stream()
                        .sorted(Comparator.comparing(dot -> !dot.same()))
                        .limit(HIGHEST)
                        .toList());
    }
}
