package dev.muster.worker.usage;

import dev.muster.api.HeartbeatRequest;
import dev.muster.api.NodeUsage;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Tracks which usage one session has reported and which it must report next. One thread measures, which may take long.
 * Another thread sends the heartbeats, which must not wait for a measurement.
 */
public final class UsageReport {
    private record Numbers(int cpuPercent, long memoryKib) {
        static final Numbers ENDED = new Numbers(0, 0);
    }

    private final Supplier<NodeUsage> meter;
    private volatile NodeUsage measured = NodeUsage.getDefaultInstance();
    private NodeUsage sent = NodeUsage.getDefaultInstance();

    public UsageReport(Supplier<NodeUsage> meter) {
        this.meter = meter;
    }

    /** May block. */
    public void measure() {
        measured = meter.get();
    }

    /** Adds the changes since the last call. The heartbeat must then be sent, unless the session ends. */
    public void addTo(HeartbeatRequest.Builder heartbeat) {
        var now = measured;
        if (now.equals(sent)) {
            return;
        }
        boolean first = sent.equals(NodeUsage.getDefaultInstance());
        heartbeat.setUsage(first ? now : changed(sent, now)).setWholeUsage(first);
        sent = now;
    }

    private static NodeUsage changed(NodeUsage before, NodeUsage now) {
        var left = numbers(before);
        var change = now.toBuilder().clearTasks().clearTaskCpuPercent().clearTaskMemoryKib();
        numbers(now).forEach((task, numbers) -> {
            if (!numbers.equals(left.remove(task))) {
                add(change, task, numbers);
            }
        });
        left.keySet().forEach(ended -> add(change, ended, Numbers.ENDED));
        return change.build();
    }

    private static void add(NodeUsage.Builder usage, long task, Numbers numbers) {
        usage.addTasks(task).addTaskCpuPercent(numbers.cpuPercent()).addTaskMemoryKib(numbers.memoryKib());
    }

    private static Map<Long, Numbers> numbers(NodeUsage usage) {
        var numbers = new HashMap<Long, Numbers>();
        for (int i = 0; i < usage.getTasksCount(); i++) {
            numbers.put(usage.getTasks(i), new Numbers(usage.getTaskCpuPercent(i), usage.getTaskMemoryKib(i)));
        }
        return numbers;
    }
}
