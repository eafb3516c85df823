package dev.muster.worker.metrics;

import dev.muster.metrics.Families;
import dev.muster.worker.kernel.Cgroup;
import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.task.TaskNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The resource use of containers, as cAdvisor reports it, and of the whole host under the id {@code /}. Unlike
 * cAdvisor, it has one series for all processors, and only swarm's container labels. Any thread.
 */
public final class ContainerMetrics {
    private static final List<String> LABELS = List.of(
            "com.docker.swarm.node.id",
            "com.docker.swarm.service.id",
            "com.docker.swarm.service.name",
            TaskNames.TASK_LABEL,
            TaskNames.NAME_LABEL,
            "com.docker.stack.namespace");

    private static final List<String> COUNTED = List.of("bytes", "packets", "errors", "packets_dropped");

    /** The maximum number of processes examined in one container. Further ones have the same states. */
    private static final int MAX_PROCESSES = 500;

    private static final int START_TIME = 19;
    private static final double MILLIS = 1000;

    private final ContainerRuntime runtime;
    private final WrittenBytes written;
    private final Path proc;
    private final Path cgroups;
    private final DeviceMetrics devices;
    private final InstantSource clock;
    private final List<String> labels;

    /**
     * Creates the metrics for all containers of a runtime.
     *
     * @param cgroups where cgroups are mounted
     * @param more further container labels to report
     */
    public ContainerMetrics(
            ContainerRuntime runtime,
            WrittenBytes written,
            DeviceMetrics devices,
            Path cgroups,
            InstantSource clock,
            List<String> more) {
        this.runtime = runtime;
        this.written = written;
        this.proc = devices.proc();
        this.cgroups = cgroups;
        this.devices = devices;
        this.clock = clock;
        this.labels = Stream.concat(LABELS.stream(), more.stream()).distinct().toList();
    }

    public void add(Families to) {
        var containers =
                runtime.list().stream().filter(container -> container.pid() > 0).toList();
        var sizes = written.of(containers.stream().map(ContainerSummary::id).toList());
        long boot = KernelFiles.fields(proc.resolve("stat")).of("btime");
        containers.forEach(container -> add(container, sizes, boot, to));
        addHost(to);
        to.gauge("machine_cpu_cores", "Number of logical CPU cores.")
                .add(KernelFiles.words(proc.resolve("stat"))
                        .filter(words -> words[0].matches("cpu\\d+"))
                        .count());
        to.gauge("machine_memory_bytes", "Amount of memory installed on the machine.")
                .add(memory("MemTotal"));
    }

    private void add(ContainerSummary container, Map<String, Long> sizes, long boot, Families to) {
        var process = proc.resolve("" + container.pid());
        var cgroup = Cgroup.of(process.resolve("cgroup"), cgroups);
        if (!cgroup.exists()) {
            // The container has ended meanwhile.
            return;
        }
        var samples = new ContainerSamples(to, labels, container);
        var processor = cgroup.processor();
        samples.processor(seconds(processor.usage()), seconds(processor.user()), seconds(processor.system()));
        addLimits(cgroup, samples);
        addMemory(cgroup, samples);
        cgroup.disks().forEach((numbers, disk) -> addDisk(samples, device(numbers), disk));
        if (!sharesHostsNetwork(process)) {
            DeviceMetrics.Link.of(process.resolve("net/dev")).forEach(link -> addLink(samples, link));
        }
        if (sizes.containsKey(container.id())) {
            samples.gauge("container_fs_usage_bytes", "Bytes written by the container", sizes.get(container.id()));
        }
        samples.gauge("container_start_time_seconds", "Start time since epoch", boot + startedAfterBoot(process));
        addSeen(samples);
        states(cgroup)
                .forEach((state, count) -> samples.labelled(
                        "container_tasks_state", "Number of tasks in given state", "state", state, count));
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }

    private void addSeen(ContainerSamples samples) {
        samples.gauge("container_last_seen", "Last time it was seen by the exporter", clock.millis() / MILLIS);
    }

    private static void addLimits(Cgroup cgroup, ContainerSamples samples) {
        var throttling = cgroup.throttling();
        samples.counter("container_cpu_cfs_periods_total", "Elapsed enforcement periods", throttling.periods());
        samples.counter("container_cpu_cfs_throttled_periods_total", "Throttled periods", throttling.throttled());
        samples.counter(
                "container_cpu_cfs_throttled_seconds_total", "Total time throttled", seconds(throttling.time()));
        if (throttling.quotaMicros() > 0) {
            samples.gauge("container_spec_cpu_quota", "CPU quota", throttling.quotaMicros());
        }
        samples.gauge("container_spec_cpu_period", "CPU period", throttling.periodMicros());
    }

    private static void addMemory(Cgroup cgroup, ContainerSamples samples) {
        var memory = cgroup.memory();
        samples.memory(memory.usage(), memory.workingSet());
        samples.gauge("container_memory_rss", "Size of RSS in bytes", memory.rss());
        samples.gauge("container_memory_cache", "Number of bytes of page cache memory", memory.cache());
        samples.gauge("container_memory_swap", "Container swap usage in bytes", memory.swap());
        samples.gauge("container_spec_memory_limit_bytes", "Memory limit; 0 if there is none", memory.limit());
        samples.counter("container_oom_events_total", "Count of out of memory events", memory.oomKills());
    }

    private static void addDisk(ContainerSamples samples, String device, Cgroup.Disk disk) {
        samples.disk("reads_bytes", device, disk.readBytes());
        samples.disk("writes_bytes", device, disk.writtenBytes());
        samples.disk("reads", device, disk.reads());
        samples.disk("writes", device, disk.writes());
    }

    private static void addLink(ContainerSamples samples, DeviceMetrics.Link link) {
        for (int i = 0; i < COUNTED.size(); i++) {
            samples.network("receive", COUNTED.get(i), link.name(), link.received(i));
            samples.network("transmit", COUNTED.get(i), link.name(), link.sent(i));
        }
    }

    private boolean sharesHostsNetwork(Path process) {
        try {
            return Files.readSymbolicLink(process.resolve("ns/net"))
                    .equals(Files.readSymbolicLink(proc.resolve("self/ns/net")));
        } catch (IOException e) {
            return false;
        }
    }

    /** The path of a disk, which cgroup files name by its device number. */
    private static String device(String numbers) {
        try {
            return "/dev/"
                    + Files.readSymbolicLink(Path.of("/sys/dev/block", numbers)).getFileName();
        } catch (IOException e) {
            return numbers;
        }
    }

    /** The fields of {@code stat} after the program's name, which is in parentheses and may contain anything. */
    private static String[] status(Path process) {
        var stat = KernelFiles.text(process.resolve("stat"));
        return stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
    }

    private static double startedAfterBoot(Path process) {
        var status = status(process);
        return status.length <= START_TIME ? 0 : KernelFiles.number(status[START_TIME]) / KernelFiles.TICKS_PER_SECOND;
    }

    private Map<String, Integer> states(Cgroup cgroup) {
        var states = new TreeMap<String, Integer>();
        for (var state : List.of("iowaiting", "running", "sleeping", "stopped", "uninterruptible")) {
            states.put(state, 0);
        }
        cgroup.processes().stream().limit(MAX_PROCESSES).forEach(id -> {
            switch (status(proc.resolve(id))[0]) {
                case "R" -> states.merge("running", 1, Integer::sum);
                case "D" -> states.merge("uninterruptible", 1, Integer::sum);
                case "T", "t" -> states.merge("stopped", 1, Integer::sum);
                case "S", "I" -> states.merge("sleeping", 1, Integer::sum);
                default -> {}
            }
        });
        return states;
    }

    private void addHost(Families to) {
        var samples = new ContainerSamples(to, labels, "/");
        KernelFiles.words(proc.resolve("stat"))
                .filter(words -> words[0].equals("cpu"))
                .forEach(words -> {
                    double[] seconds = new double[8];
                    for (int i = 0; i < seconds.length && i + 1 < words.length; i++) {
                        seconds[i] = KernelFiles.number(words[i + 1]) / KernelFiles.TICKS_PER_SECOND;
                    }
                    double user = seconds[0] + seconds[1];
                    double system = seconds[2] + seconds[5] + seconds[6];
                    samples.processor(user + system, user, system);
                });
        samples.memory(memory("MemTotal") - memory("MemFree"), memory("MemTotal") - memory("MemAvailable"));
        devices.links().forEach(link -> addLink(samples, link));
        addSeen(samples);
    }

    private long memory(String key) {
        return KernelFiles.words(proc.resolve("meminfo"))
                .filter(words -> words.length > 1 && words[0].equals(key + ":"))
                .mapToLong(words -> KernelFiles.number(words[1]) * 1024)
                .findFirst()
                .orElse(0);
    }
}
