package dev.muster.manager.dashboard.view.cluster;

import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.Meter;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.task.TaskMark;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The overview of a small cluster: a row for each service, a column for each node, and a mark for each task. Problems
 * come first.
 *
 * @param total the usage of all nodes
 * @param more services that have no row
 */
public record TaskGrid(List<Column> columns, List<Row> rows, Meter.Host total, int more) {
    /** With more nodes, {@link NodeColumns} are more useful. */
    static final int MAX_NODES = 12;

    private static final int MAX_ROWS = 25;

    /**
     * A node.
     *
     * @param gone since when the node is down, and what became of its tasks; empty if it is up
     */
    public record Column(String id, String name, String role, Mark mark, String status, String gone, Meter.Host use) {}

    /**
     * A service.
     *
     * @param highlighted whether the address highlights this service
     */
    public record Row(ServiceHealth service, List<List<Square>> cells, List<Square> waiting, boolean highlighted) {}

    /** A task in the table. */
    public record Square(String task, Mark mark, String word) {}

    /**
     * Builds the table.
     *
     * @param highlighted the name of a service to highlight; empty for none
     * @param ended whether ended tasks are shown too
     */
    static TaskGrid of(PageModel model, String highlighted, boolean ended) {
        ClusterState state = model.state();
        List<Node> nodes = state.nodes().values().stream()
                .sorted(Comparator.comparing((Node node) -> node.getStatus().getState() != NodeState.NODE_READY)
                        .thenComparing(node -> !node.getManagerStatus().getLeader())
                        .thenComparing(node -> !node.hasManagerStatus())
                        .thenComparing(Nodes::name))
                .toList();
        List<Row> rows = model.services().stream()
                .sorted(Comparator.comparing(service -> !service.name().equals(highlighted)))
                .limit(MAX_ROWS)
                .map(service -> row(state, service, nodes, highlighted, ended))
                .toList();
        return new TaskGrid(
                nodes.stream().map(node -> column(model, node)).toList(),
                rows,
                Meter.total(model.usage(), nodes),
                Math.max(0, model.services().size() - MAX_ROWS));
    }

    private static Row row(
            ClusterState state, ServiceHealth service, List<Node> nodes, String highlighted, boolean ended) {
        Map<String, List<Square>> byNode = new HashMap<>();
        for (var slot : state.slots(service.id()).values()) {
            for (Task task : slot.values()) {
                if (ended || TaskStates.active(task)) {
                    TaskMark dot =
                            TaskStates.active(task) ? TaskMark.inSlot(state, task, slot.values()) : TaskMark.of(task);
                    byNode.computeIfAbsent(task.getNodeId(), _ -> new ArrayList<>())
                            .add(new Square(task.getId(), dot.mark(), dot.word()));
                }
            }
        }
        return new Row(
                service,
                nodes.stream()
                        .map(node -> byNode.getOrDefault(node.getId(), List.of()))
                        .collect(Collectors.toUnmodifiableList()),
                byNode.getOrDefault("", List.of()),
                service.name().equals(highlighted));
    }

    private static Column column(PageModel model, Node node) {
        boolean down = node.getStatus().getState() == NodeState.NODE_DOWN;
        String since = model.age(node.getStatus().getSince()).minute();

        return new Column(
                node.getId(),
                Nodes.name(node),
                Nodes.role(node),
                Nodes.mark(node),
                Nodes.status(node),
                down ? "down since " + since + moved(model.state(), node) : "",
                Meter.of(model.state(), model.usage(), node));
    }

    /** What became of the tasks that were lost with a node, as far as they are still known. */
    private static String moved(ClusterState state, Node node) {
        Map<Boolean, Long> replaced = state.tasksByNode(node.getId()).values().stream()
                .filter(task -> task.getSlot() > 0 && task.getDesiredState() != TaskState.TASK_REMOVE)
                .filter(task -> !TaskStates.ended(task) || task.getStatus().getState() == TaskState.TASK_ORPHANED)
                .collect(Collectors.partitioningBy(
                        task -> state.tasksBySlot(task.getServiceId(), task.getSlot()).stream()
                                .anyMatch(other -> TaskStates.active(other)
                                        && other.getStatus().getState() == TaskState.TASK_RUNNING
                                        && !other.getNodeId().equals(node.getId())),
                        Collectors.counting()));
        long left = replaced.getOrDefault(false, 0L);
        if (left > 0) {
            return ", " + Words.count(left, "task has", "tasks have") + " not moved";
        }
        return replaced.getOrDefault(true, 0L) > 0 ? ", its tasks moved" : "";
    }
}
