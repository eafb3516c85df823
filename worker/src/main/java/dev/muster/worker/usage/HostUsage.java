package dev.muster.worker.usage;

import dev.muster.worker.kernel.KernelFiles;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads the resource usage of the whole host. Any thread.
 *
 * @param proc the directory with the kernel's {@code stat} and {@code meminfo}
 * @param disk a directory on the file system to report
 */
public record HostUsage(Path proc, Path disk) {
    /**
     * Columns of {@code /proc/stat}, proc(5): user, nice, system, idle, iowait, irq, softirq, steal. The later columns
     * are included in user.
     */
    private static final int COLUMNS = 8;

    /** The tick length on all architectures, regardless of the kernel's internal tick rate. */
    private static final Duration TICK = Duration.ofMillis(10);

    private static final long KIB = 1024;
    private static final int IDLE = 3;
    private static final int IOWAIT = 4;

    /** The time of all processors since boot, in the kernel's ticks. */
    record Ticks(long busy, long total, int processors) {}

    /** The memory that is not available to programs. Page cache counts as available. */
    record Memory(long usedKib) {}

    /** Disk usage as df(1) counts it: the space reserved for root is in neither the used size nor the total. */
    record Disk(long usedBytes, long sizeBytes) {}

    /**
     * The host's processors.
     *
     * @param time their total time since boot, busy or idle
     */
    public record Processors(Duration time, int number) {}

    /** Zeros if the kernel gives no values. */
    public Processors processors() {
        return ticks().map(ticks -> new Processors(TICK.multipliedBy(ticks.total()), ticks.processors()))
                .orElse(new Processors(Duration.ZERO, 0));
    }

    /** The host's total memory; 0 if the kernel gives no value. */
    public long memoryBytes() {
        return field(lines("meminfo"), "MemTotal:") * KIB;
    }

    Optional<Ticks> ticks() {
        return ticks(lines("stat"));
    }

    static Optional<Ticks> ticks(List<String> stat) {
        var all = stat.stream().filter(line -> line.startsWith("cpu ")).findFirst();
        int processors =
                (int) stat.stream().filter(line -> line.matches("cpu\\d+ .*")).count();
        if (all.isEmpty()) {
            return Optional.empty();
        }
        long total = 0;
        long idle = 0;
        var columns = all.get().strip().split(" +", -1);
        for (int i = 0; i < COLUMNS && i + 1 < columns.length; i++) {
            long ticks = Long.parseLong(columns[i + 1]);
            total += ticks;
            idle += i == IDLE || i == IOWAIT ? ticks : 0;
        }
        return Optional.of(new Ticks(total - idle, total, processors));
    }

    Optional<Memory> memory() {
        return memory(lines("meminfo"));
    }

    static Optional<Memory> memory(List<String> meminfo) {
        long total = field(meminfo, "MemTotal:");
        long available = field(meminfo, "MemAvailable:");
        return total == 0 ? Optional.empty() : Optional.of(new Memory(total - available));
    }

    private static long field(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(name.length()).replace("kB", "").strip())
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(0);
    }

    Optional<Disk> fileSystem() {
        return fileSystem(disk);
    }

    static Optional<Disk> fileSystem(Path disk) {
        try {
            FileStore store = Files.getFileStore(disk);
            long used = store.getTotalSpace() - store.getUnallocatedSpace();
            return Optional.of(new Disk(used, used + store.getUsableSpace()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private List<String> lines(String file) {
        return KernelFiles.lines(proc.resolve(file));
    }
}
