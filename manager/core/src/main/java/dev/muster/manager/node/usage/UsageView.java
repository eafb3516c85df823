package dev.muster.manager.node.usage;

import dev.muster.api.Ids;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.NodeUsage;
import dev.muster.api.ServiceTraffic;
import dev.muster.api.Task;
import java.util.Map;
import java.util.Optional;

/**
 * The resource usage of nodes and their running tasks at one moment, rounded to within 2 %. Immutable.
 *
 * @param nodes by node id; without nodes that are silent
 * @param tasks the reports in which the tasks of these nodes are found
 * @param traffic the requests through routes in the last minute, by service id; without services that had none
 */
public record UsageView(
        Map<String, NodeUsage> nodes, Map<String, NodeUsage> tasks, Map<String, ServiceTraffic> traffic) {
    /** The view without any reports. */
    public static final UsageView NOTHING = new UsageView(Map.of(), Map.of(), Map.of());

    private static final int BYTES_PER_KIB = 1024;

    /**
     * The resource usage of a task.
     *
     * @param cpuPercent CPU usage, in percent of one processor
     */
    public record TaskUsage(int cpuPercent, long memoryBytes) {}

    static UsageView of(LatestUsageResponse latest) {
        return new UsageView(latest.getNodesMap(), latest.getNodesMap(), latest.getTrafficMap());
    }

    public Optional<NodeUsage> node(String nodeId) {
        return Optional.ofNullable(nodes.get(nodeId));
    }

    /** Empty if the task does not run, or has only begun to. */
    public Optional<TaskUsage> task(Task task) {
        long number = Ids.number(task.getId());
        // Nodes have tens of tasks, and pages show a hundred, so no index of all tasks is needed.
        var node = tasks.getOrDefault(task.getNodeId(), NodeUsage.getDefaultInstance());
        for (int i = 0; i < node.getTasksCount(); i++) {
            if (node.getTasks(i) == number) {
                return Optional.of(new TaskUsage(node.getTaskCpuPercent(i), node.getTaskMemoryKib(i) * BYTES_PER_KIB));
            }
        }
        return Optional.empty();
    }
}
