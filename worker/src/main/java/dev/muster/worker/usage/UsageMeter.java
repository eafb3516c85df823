package dev.muster.worker.usage;

import dev.muster.api.Ids;
import dev.muster.api.NodeUsage;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ContainerStats;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Measures the resource usage of the node and its running tasks. Processor time is measured since the previous call, so
 * the first call reports none; call it at regular intervals. Thread-safe; one measurement at a time.
 */
public final class UsageMeter implements Supplier<NodeUsage> {
    private static final int PERCENT = 100;
    private static final long KIB = 1024;
    private static final long MIB = 1024 * KIB;

    private final HostUsage host;
    private final ContainerRuntime runtime;
    private final Supplier<Map<String, String>> running;
    private final LongSupplier nanoTime;
    private final LowDisks disks;
    private Optional<HostUsage.Ticks> lastTicks = Optional.empty();
    private Map<String, Duration> lastTimes = Map.of();
    private long lastNanos;

    /** @param running container ids of running tasks, by task id */
    public UsageMeter(
            HostUsage host,
            InstantSource clock,
            ContainerRuntime runtime,
            Supplier<Map<String, String>> running,
            LongSupplier nanoTime) {
        this.host = host;
        this.disks = new LowDisks(host.disk(), clock);
        this.runtime = runtime;
        this.running = running;
        this.nanoTime = nanoTime;
    }

    @Override
    public synchronized NodeUsage get() {
        var usage = NodeUsage.newBuilder();
        host.memory().ifPresent(memory -> usage.setMemoryKib(rounded(memory.usedKib())));
        host.fileSystem()
                .ifPresent(disk -> usage.setDiskMib(rounded(disk.usedBytes() / MIB))
                        .setDiskSizeMib(rounded(disk.sizeBytes() / MIB)));
        disks.fullest().ifPresent(usage::setLowDisk);
        var ticks = host.ticks();
        usage.setCpuPercent(percent(lastTicks, ticks));
        lastTicks = ticks;
        addTasks(usage);
        return usage.build();
    }

    private static int percent(Optional<HostUsage.Ticks> before, Optional<HostUsage.Ticks> now) {
        if (before.isEmpty() || now.isEmpty()) {
            return 0;
        }
        long total = now.get().total() - before.get().total();
        long busy = now.get().busy() - before.get().busy();
        return total <= 0 || busy <= 0
                ? 0
                : (int) rounded(busy * PERCENT * now.get().processors() / total);
    }

    private void addTasks(NodeUsage.Builder usage) {
        var stats = new TreeMap<String, ContainerStats>();
        running.get().forEach((task, container) -> runtime.stats(container).ifPresent(found -> stats.put(task, found)));
        long now = nanoTime.getAsLong();
        var times = new HashMap<String, Duration>();
        stats.forEach((task, found) -> {
            var before = lastTimes.getOrDefault(task, found.cpuTime());
            times.put(task, found.cpuTime());
            usage.addTasks(Ids.number(task))
                    .addTaskCpuPercent(percent(found.cpuTime().minus(before), now - lastNanos))
                    // Never 0, which would mean that the task has ended.
                    .addTaskMemoryKib(Math.max(1, rounded(found.memoryBytes() / KIB)));
        });
        lastTimes = times;
        lastNanos = now;
    }

    private static int percent(Duration used, long nanos) {
        return nanos <= 0 || used.isNegative() ? 0 : (int) rounded(used.toNanos() * PERCENT / nanos);
    }

    /** Rounds to the first five or six bits (within 2 %), so that a nearly constant value stays the same. */
    static long rounded(long number) {
        int low = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(number) - 6);
        return low == 0 ? number : (number + (1L << (low - 1))) >> low << low;
    }
}
