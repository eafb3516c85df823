package dev.muster.worker.runtime.containerd;

import dev.muster.worker.kernel.Cgroup;
import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.runtime.ContainerStats;
import dev.muster.worker.runtime.ContainerStats.DiskTraffic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the kernel's cgroup files, in either version of cgroups. In version 1, each controller has its own hierarchy.
 */
public final class CgroupFiles {

    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    private CgroupFiles() {}

    static boolean unified() {
        return Files.exists(ROOT.resolve("cgroup.controllers"));
    }

    /** Whether version 2 has some controllers although containers use version 1. */
    static boolean inBothVersions() {
        return !unified()
                && !KernelFiles.text(ROOT.resolve("unified/cgroup.controllers")).isEmpty();
    }

    /** The controllers for containers' limits that this host lacks, by their names in version 2. */
    public static List<String> missingControllers() {
        return missingControllers(ROOT);
    }

    static List<String> missingControllers(Path root) {
        var list = root.resolve("cgroup.controllers");
        var listed = List.of(KernelFiles.words(KernelFiles.text(list)));
        return Stream.of("memory", "cpu", "cpuset", "pids", "io")
                .filter(name -> Files.exists(list)
                        ? !listed.contains(name)
                        : !Files.exists(
                                root.resolve(name.equals("io") ? "blkio" : name).resolve("cgroup.procs")))
                .toList();
    }

    /** The missing controllers, and {@code swap} if that cannot be limited. */
    static Set<String> missingLimits() {
        var missing = new HashSet<>(missingControllers());
        if (!swapAccounting()) {
            missing.add("swap");
        }
        return missing;
    }

    private static boolean swapAccounting() {
        if (!unified()) {
            return Files.exists(ROOT.resolve("memory/memory.memsw.limit_in_bytes"));
        }
        // The root has no such file; any child with the memory controller does.
        try (Stream<Path> children = Files.list(ROOT)) {
            return children.anyMatch(child -> Files.exists(child.resolve("memory.swap.max")));
        } catch (IOException e) {
            return false;
        }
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
        return files(cgroup).oomKills() > 0;
    }

    static Optional<ContainerStats> stats(String cgroup) {
        return stats(files(cgroup));
    }

    static Optional<ContainerStats> stats(Cgroup files) {
        if (!files.exists()) {
            return Optional.empty();
        }
        var processor = files.processor();
        var throttling = files.throttling();
        var memory = files.memory();
        var cpu = new ContainerStats.CpuDetails(
                processor.user(), processor.system(), throttling.periods(), throttling.throttled(), throttling.time());
        var disks = new ArrayList<DiskTraffic>();
        files.disks().forEach((device, disk) -> {
            if (device.matches("[0-9]+:[0-9]+")) {
                var numbers = device.split(":", 2);
                disks.add(new DiskTraffic(
                        Integer.parseInt(numbers[0]),
                        Integer.parseInt(numbers[1]),
                        disk.readBytes(),
                        disk.writtenBytes()));
            }
        });
        return Optional.of(new ContainerStats(
                processor.usage(),
                cpu,
                memory.workingSet(),
                memory.limit(),
                files.number("pids", "pids.current"),
                files.number("pids", "pids.max"),
                disks));
    }

    private static Cgroup files(String cgroup) {
        var controllers = unified() ? Stream.of("") : Stream.of("memory", "cpu", "cpuacct", "pids", "blkio");
        return new Cgroup(controllers.collect(Collectors.toMap(name -> name, name -> directory(name, cgroup))));
    }

    static Path directory(String controller, String cgroup) {
        return ROOT.resolve(controller).resolve(cgroup.substring(1));
    }

    /** The processes of a cgroup, including those in child cgroups that the container has created. */
    static List<Integer> processes(String cgroup) {
        // No runtime works without this hierarchy.
        return processes(directory(unified() ? "" : "devices", cgroup));
    }

    static List<Integer> processes(Path top) {
        List<Integer> result = new ArrayList<>();
        try (Stream<Path> all = Files.walk(top)) {
            for (Path each : all.filter(Files::isDirectory).toList()) {
                for (String pid : Files.readAllLines(each.resolve("cgroup.procs"))) {
                    result.add(Integer.parseInt(pid));
                }
            }
        } catch (IOException | UncheckedIOException e) {
            // The cgroup is being removed: return the processes found so far.
        }
        return List.copyOf(result);
    }
}
