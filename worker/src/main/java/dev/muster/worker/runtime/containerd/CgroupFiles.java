package dev.muster.worker.runtime.containerd;

import dev.muster.worker.runtime.ContainerStats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Reads the kernel's cgroup files, in either version of cgroups. In version 1, each controller has its own hierarchy.
 */
public final class CgroupFiles {

    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    /** Version 1 says "no limit" with a number near the largest, rounded to pages. */
    private static final long NO_LIMIT_FROM = 1L << 62;

    /** USER_HZ, the unit of version 1's times. */
    private static final Duration TICK = Duration.ofMillis(10);

    private CgroupFiles() {}

    static boolean unified() {
        return Files.exists(ROOT.resolve("cgroup.controllers"));
    }

    /** Whether version 2 has some controllers although containers use version 1. */
    static boolean inBothVersions() {
        try {
            return !unified()
                    && !Files.readString(ROOT.resolve("unified/cgroup.controllers"))
                            .isBlank();
        } catch (IOException e) {
            return false;
        }
    }

    static boolean swapAccounting() {
        if (!unified()) {
            return Files.exists(ROOT.resolve("memory/memory.memsw.limit_in_bytes"));
        }
        // The root has no such file; any child with the memory controller does.
        try (DirectoryStream<Path> children = Files.newDirectoryStream(ROOT, Files::isDirectory)) {
            for (Path child : children) {
                if (Files.exists(child.resolve("memory.swap.max"))) {
                    return true;
                }
            }
        } catch (IOException e) {
            return false;
        }
        return false;
    }

    /** The directory of a cgroup in version 2. */
    static Path directory(String cgroup) {
        return ROOT.resolve(cgroup.substring(1));
    }

    /** The directories of a cgroup in all hierarchies that have controllers or are systemd's. */
    public static List<Path> directories(String cgroup) {
        String relative = cgroup.substring(1);
        if (unified()) {
            return List.of(directory(cgroup));
        }
        List<Path> result = new ArrayList<>();
        try (DirectoryStream<Path> hierarchies = Files.newDirectoryStream(ROOT, Files::isDirectory)) {
            for (Path hierarchy : hierarchies) {
                // cpu and cpuacct may be two names of one directory; a symbolic link is the other name.
                if (!Files.isSymbolicLink(hierarchy) && Files.exists(hierarchy.resolve("cgroup.procs"))) {
                    result.add(hierarchy.resolve(relative));
                }
            }
        } catch (IOException e) {
            return List.of();
        }
        return result;
    }

    /** Whether the kernel killed a process of this cgroup because memory ran out. */
    static boolean oomKilled(String cgroup) {
        Path file = unified() ? path("", cgroup, "memory.events") : path("memory", cgroup, "memory.oom_control");
        return field(file, "oom_kill") > 0;
    }

    static Optional<ContainerStats> stats(String cgroup) {
        if (unified()) {
            Path directory = ROOT.resolve(cgroup.substring(1));
            if (!Files.isDirectory(directory)) {
                return Optional.empty();
            }
            long used = number(directory.resolve("memory.current"));
            var cpu = fields(directory.resolve("cpu.stat"));
            return Optional.of(new ContainerStats(
                    Duration.ofNanos(cpu.applyAsLong("usage_usec") * 1000),
                    new ContainerStats.CpuDetails(
                            Duration.ofNanos(cpu.applyAsLong("user_usec") * 1000),
                            Duration.ofNanos(cpu.applyAsLong("system_usec") * 1000),
                            cpu.applyAsLong("nr_periods"),
                            cpu.applyAsLong("nr_throttled"),
                            Duration.ofNanos(cpu.applyAsLong("throttled_usec") * 1000)),
                    Math.max(0, used - field(directory.resolve("memory.stat"), "inactive_file")),
                    number(directory.resolve("memory.max")),
                    number(directory.resolve("pids.current")),
                    number(directory.resolve("pids.max")),
                    DiskFiles.unified(directory.resolve("io.stat"))));
        }
        if (!Files.isDirectory(path("memory", cgroup, ""))) {
            return Optional.empty();
        }
        long used = number(path("memory", cgroup, "memory.usage_in_bytes"));
        long limit = number(path("memory", cgroup, "memory.limit_in_bytes"));
        var ticks = fields(path("cpuacct", cgroup, "cpuacct.stat"));
        var cpu = fields(path("cpu", cgroup, "cpu.stat"));
        return Optional.of(new ContainerStats(
                Duration.ofNanos(number(path("cpuacct", cgroup, "cpuacct.usage"))),
                new ContainerStats.CpuDetails(
                        TICK.multipliedBy(ticks.applyAsLong("user")),
                        TICK.multipliedBy(ticks.applyAsLong("system")),
                        cpu.applyAsLong("nr_periods"),
                        cpu.applyAsLong("nr_throttled"),
                        Duration.ofNanos(cpu.applyAsLong("throttled_time"))),
                Math.max(0, used - field(path("memory", cgroup, "memory.stat"), "total_inactive_file")),
                limit >= NO_LIMIT_FROM ? 0 : limit,
                number(path("pids", cgroup, "pids.current")),
                number(path("pids", cgroup, "pids.max")),
                DiskFiles.ofFirstVersion(path("blkio", cgroup, "blkio.throttle.io_service_bytes_recursive"))));
    }

    /** The processes of a cgroup, including those in child cgroups that the container has created. */
    static List<Integer> processes(String cgroup) {
        Path top = unified() ? directory(cgroup) : path("pids", cgroup, "");
        List<Integer> result = new ArrayList<>();
        try (Stream<Path> all = Files.walk(top)) {
            for (Path each : all.filter(Files::isDirectory).toList()) {
                for (String pid : Files.readAllLines(each.resolve("cgroup.procs"))) {
                    result.add(Integer.parseInt(pid));
                }
            }
        } catch (IOException | UncheckedIOException e) {
            // The cgroup is being removed: return the processes found so far.
            return List.copyOf(result);
        }
        return List.copyOf(result);
    }

    private static Path path(String controller, String cgroup, String file) {
        return ROOT.resolve(controller).resolve(cgroup.substring(1)).resolve(file);
    }

    /** The file's number; 0 for "max", and for a file that is not there. */
    private static long number(Path file) {
        try {
            String text = Files.readString(file).strip();
            return text.isEmpty() || text.equals("max") ? 0 : Long.parseLong(text);
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    /** The number after a key in a file of "key number" lines; 0 if absent. */
    private static long field(Path file, String key) {
        return fields(file).applyAsLong(key);
    }

    /** The same for several keys, with one read. */
    private static ToLongFunction<String> fields(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            return key -> lines.stream()
                    .filter(line -> line.startsWith(key + " "))
                    .mapToLong(line ->
                            Long.parseLong(line.substring(key.length() + 1).strip()))
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            return _ -> 0;
        }
    }
}
