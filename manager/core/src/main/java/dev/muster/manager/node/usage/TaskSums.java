package dev.muster.manager.node.usage;

import dev.muster.api.Ids;
import dev.muster.api.NodeUsage;
import dev.muster.api.Task;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterState;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;

/** What the tasks of one service use at one moment, in cores and bytes. Hooks and standby tasks are left out. */
record TaskSums(
        DoubleSummaryStatistics cpu,
        DoubleSummaryStatistics memory,
        DoubleSummaryStatistics canaryCpu,
        DoubleSummaryStatistics canaryMemory) {

    private TaskSums() {
        this(
                new DoubleSummaryStatistics(),
                new DoubleSummaryStatistics(),
                new DoubleSummaryStatistics(),
                new DoubleSummaryStatistics());
    }

    /** By service id, from the reports by node id. */
    static Map<String, TaskSums> of(ClusterState state, Map<String, NodeUsage> reports) {
        var services = new HashMap<String, TaskSums>();
        reports.forEach((nodeId, usage) -> {
            var places = new HashMap<Long, Integer>();
            for (int i = 0; i < usage.getTasksCount(); i++) {
                places.put(usage.getTasks(i), i);
            }
            for (Task task : state.tasksByNode(nodeId).values()) {
                boolean canary = task.getPurpose() == Task.Purpose.CANARY;
                Integer place = TaskStates.up(task) ? places.get(Ids.number(task.getId())) : null;
                if (place != null && (canary || !TaskStates.extra(task))) {
                    var sums = services.computeIfAbsent(task.getServiceId(), _ -> new TaskSums());
                    (canary ? sums.canaryCpu : sums.cpu).accept(usage.getTaskCpuPercent(place) / 100.0);
                    (canary ? sums.canaryMemory : sums.memory).accept(usage.getTaskMemoryKib(place) * 1024.0);
                }
            }
        });
        return services;
    }

    void putInto(ServiceRecord record, long step) {
        if (cpu.getCount() > 0) {
            record.put(Measure.CPU, step, cpu.getAverage());
            record.put(Measure.MAX_CPU, step, cpu.getMax());
            record.put(Measure.MEMORY, step, memory.getAverage());
            record.put(Measure.MAX_MEMORY, step, memory.getMax());
        }
        if (canaryCpu.getCount() > 0) {
            record.put(Measure.CANARY_CPU, step, canaryCpu.getAverage());
            record.put(Measure.CANARY_MEMORY, step, canaryMemory.getAverage());
        }
    }
}
