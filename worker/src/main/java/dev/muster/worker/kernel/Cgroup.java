package dev.muster.worker.kernel;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files of a process's cgroup, in either version: v1 has one hierarchy per controller, and v2 has one for all. Any
 * thread.
 *
 * @param directories by controller; the key for v2 is the empty string
 */
public record Cgroup(Map<String, Path> directories) {
    private static final double NANOS = 1e9;
    private static final double MICROS = 1e6;
    private static final Path NOWHERE = Path.of("/nonexistent");

    /** Seconds of processor time since the cgroup was created. */
    public record Processor(double usage, double user, double system) {}

    /** How often, and for how long, the cgroup was throttled by its limit. */
    public record Throttling(long periods, long throttled, double seconds, long quotaMicros, long periodMicros) {}

    /**
     * Memory use in bytes, and the number of OOM kills.
     *
     * @param limit 0 if there is no limit
     */
    public record Memory(long usage, long inactiveFile, long rss, long cache, long swap, long limit, long oomKills) {
        public long workingSet() {
            return Math.max(0, usage - inactiveFile);
        }
    }

    /** The read and write counters of one disk. */
    public record Disk(long readBytes, long writtenBytes, long reads, long writes) {
        static final Disk NOTHING = new Disk(0, 0, 0, 0);
    }

    /**
     * Finds the cgroup of a process.
     *
     * @param memberships its {@code /proc/PID/cgroup}
     * @param root where cgroups are mounted
     */
    public static Cgroup of(Path memberships, Path root) {
        Map<String, Path> directories = new HashMap<>();
        for (var line : KernelFiles.lines(memberships)) {
            var parts = line.split(":", 3);
            if (parts.length == 3) {
                var path = parts[2].substring(parts[2].startsWith("/") ? 1 : 0);
                for (var controller : parts[1].split(",", -1)) {
                    directories.put(controller, root.resolve(controller).resolve(path));
                }
            }
        }
        return new Cgroup(directories);
    }

    private boolean unified() {
        return !directories.containsKey("memory");
    }

    private Path file(String controller, String name) {
        return directories.getOrDefault(unified() ? "" : controller, NOWHERE).resolve(name);
    }

    public boolean exists() {
        return Files.isDirectory(file("memory", ""));
    }

    public Processor processor() {
        if (unified()) {
            var stat = KernelFiles.fields(file("cpu", "cpu.stat"));
            return new Processor(
                    stat.of("usage_usec") / MICROS, stat.of("user_usec") / MICROS, stat.of("system_usec") / MICROS);
        }
        var stat = KernelFiles.fields(file("cpuacct", "cpuacct.stat"));
        return new Processor(
                KernelFiles.number(file("cpuacct", "cpuacct.usage")) / NANOS,
                stat.of("user") / KernelFiles.TICKS_PER_SECOND,
                stat.of("system") / KernelFiles.TICKS_PER_SECOND);
    }

    public Throttling throttling() {
        var stat = KernelFiles.fields(file("cpu", "cpu.stat"));
        long periods = stat.of("nr_periods");
        long throttled = stat.of("nr_throttled");
        if (unified()) {
            var limit = KernelFiles.text(file("cpu", "cpu.max")).split(" ", 2);
            return new Throttling(
                    periods,
                    throttled,
                    stat.of("throttled_usec") / MICROS,
                    KernelFiles.number(limit[0]),
                    limit.length < 2 ? 0 : KernelFiles.number(limit[1]));
        }
        return new Throttling(
                periods,
                throttled,
                stat.of("throttled_time") / NANOS,
                Math.max(0, KernelFiles.number(file("cpu", "cpu.cfs_quota_us"))),
                KernelFiles.number(file("cpu", "cpu.cfs_period_us")));
    }

    public Memory memory() {
        var stat = KernelFiles.fields(file("memory", "memory.stat"));
        if (unified()) {
            return new Memory(
                    KernelFiles.number(file("memory", "memory.current")),
                    stat.of("inactive_file"),
                    stat.of("anon"),
                    stat.of("file"),
                    KernelFiles.number(file("memory", "memory.swap.current")),
                    KernelFiles.number(file("memory", "memory.max")),
                    KernelFiles.fields(file("memory", "memory.events")).of("oom_kill"));
        }
        return new Memory(
                KernelFiles.number(file("memory", "memory.usage_in_bytes")),
                stat.of("total_inactive_file"),
                stat.of("total_rss"),
                stat.of("total_cache"),
                stat.of("total_swap"),
                KernelFiles.number(file("memory", "memory.limit_in_bytes")),
                KernelFiles.fields(file("memory", "memory.oom_control")).of("oom_kill"));
    }

    /** The I/O counters by device number, such as {@code 8:0}. */
    public Map<String, Disk> disks() {
        Map<String, Disk> disks = new TreeMap<>();
        if (unified()) {
            KernelFiles.words(file("io", "io.stat"))
                    .filter(words -> words.length > 1)
                    .forEach(words -> {
                        Map<String, Long> values = new HashMap<>();
                        for (var word : words) {
                            var pair = word.split("=", 2);
                            values.put(pair[0], pair.length < 2 ? 0 : KernelFiles.number(pair[1]));
                        }
                        disks.put(
                                words[0],
                                new Disk(
                                        values.getOrDefault("rbytes", 0L),
                                        values.getOrDefault("wbytes", 0L),
                                        values.getOrDefault("rios", 0L),
                                        values.getOrDefault("wios", 0L)));
                    });
            return disks;
        }
        addThrottled(disks, "blkio.throttle.io_service_bytes_recursive", true);
        addThrottled(disks, "blkio.throttle.io_serviced_recursive", false);
        return disks;
    }

    /** Lines like {@code 8:0 Read 4096}. */
    private void addThrottled(Map<String, Disk> disks, String file, boolean bytes) {
        KernelFiles.words(file("blkio", file))
                .filter(words -> words.length == 3)
                .forEach(words -> {
                    long value = KernelFiles.number(words[2]);
                    var known = disks.getOrDefault(words[0], Disk.NOTHING);
                    if (words[1].equals("Read")) {
                        disks.put(
                                words[0],
                                bytes
                                        ? new Disk(value, known.writtenBytes(), known.reads(), known.writes())
                                        : new Disk(known.readBytes(), known.writtenBytes(), value, known.writes()));
                    } else if (words[1].equals("Write")) {
                        disks.put(
                                words[0],
                                bytes
                                        ? new Disk(known.readBytes(), value, known.reads(), known.writes())
                                        : new Disk(known.readBytes(), known.writtenBytes(), known.reads(), value));
                    }
                });
    }

    /** Ids of its processes, without those of cgroups below it. */
    public List<String> processes() {
        return KernelFiles.lines(file("memory", "cgroup.procs"));
    }
}
