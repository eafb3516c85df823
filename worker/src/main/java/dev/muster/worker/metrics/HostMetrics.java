package dev.muster.worker.metrics;

import dev.muster.metrics.Families;
import dev.muster.worker.kernel.KernelFiles;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Metrics of this host's processors, memory and kernel, as node-exporter reports them. Any thread.
 *
 * @param proc where proc(5) is mounted
 */
public record HostMetrics(Path proc, InstantSource clock) {

    private static final double MICROS = 1e6;
    private static final double MILLIS = 1e3;
    private static final int KIB = 1024;

    /** The columns of proc(5) that are reported. Guest time is included in the first two. */
    private static final List<String> MODES =
            List.of("user", "nice", "system", "idle", "iowait", "irq", "softirq", "steal");

    /** Keys of {@code /proc/stat} that are one number. */
    private static final Map<String, String> COUNTS = Map.of(
            "ctxt", "node_context_switches_total",
            "intr", "node_intr_total",
            "processes", "node_forks_total");

    public void add(Families to) {
        addProcessors(to);
        addLoad(to);
        addMemory(to);
        addPressure(to);
        to.gauge("node_time_seconds", "System time in seconds since epoch (1970).")
                .add(clock.millis() / MILLIS);
        var kernel = proc.resolve("sys/kernel");
        to.gauge(
                        "node_uname_info",
                        "Labeled system information as provided by the uname system call.",
                        "domainname",
                        "machine",
                        "nodename",
                        "release",
                        "sysname",
                        "version")
                .add(
                        1,
                        KernelFiles.text(kernel.resolve("domainname")),
                        System.getProperty("os.arch").equals("amd64") ? "x86_64" : System.getProperty("os.arch"),
                        KernelFiles.text(kernel.resolve("hostname")),
                        KernelFiles.text(kernel.resolve("osrelease")),
                        KernelFiles.text(kernel.resolve("ostype")),
                        KernelFiles.text(kernel.resolve("version")));
    }

    private void addProcessors(Families to) {
        var times = to.counter("node_cpu_seconds_total", "Seconds the CPUs spent in each mode.", "cpu", "mode");
        KernelFiles.words(proc.resolve("stat")).forEach(words -> {
            if (words[0].matches("cpu\\d+")) {
                for (int i = 0; i < MODES.size() && i + 1 < words.length; i++) {
                    times.add(
                            KernelFiles.number(words[i + 1]) / KernelFiles.TICKS_PER_SECOND,
                            words[0].substring(3),
                            MODES.get(i));
                }
            } else if (COUNTS.containsKey(words[0])) {
                to.counter(COUNTS.get(words[0]), "From /proc/stat.").add(KernelFiles.number(words[1]));
            } else if (words[0].equals("btime")) {
                to.gauge("node_boot_time_seconds", "Node boot time, in unixtime.")
                        .add(KernelFiles.number(words[1]));
            } else if (words[0].startsWith("procs_")) {
                to.gauge("node_" + words[0], "From /proc/stat.").add(KernelFiles.number(words[1]));
            }
        });
    }

    private void addLoad(Families to) {
        KernelFiles.words(proc.resolve("loadavg")).forEach(words -> {
            int column = 0;
            for (int minutes : new int[] {1, 5, 15}) {
                to.gauge("node_load" + minutes, minutes + "m load average.").add(Double.parseDouble(words[column++]));
            }
        });
    }

    /** {@code Active(anon): 12 kB} is {@code node_memory_Active_anon_bytes}; lines without a unit are numbers of pages. */
    private void addMemory(Families to) {
        KernelFiles.words(proc.resolve("meminfo"))
                .filter(words -> words.length > 1)
                .forEach(words -> {
                    boolean bytes = words.length > 2;
                    var name = words[0].replace(":", "").replace("(", "_").replace(")", "");
                    to.gauge("node_memory_" + name + (bytes ? "_bytes" : ""), "From /proc/meminfo.")
                            .add((double) KernelFiles.number(words[1]) * (bytes ? KIB : 1));
                });
    }

    /** Pressure stall information: how long some programs, or all at the same time, waited for a resource. */
    private void addPressure(Families to) {
        for (var resource : List.of("cpu", "io", "memory")) {
            KernelFiles.words(proc.resolve("pressure").resolve(resource)).forEach(words -> {
                boolean all = words[0].equals("full");
                if (all && resource.equals("cpu")) {
                    return;
                }
                Stream.of(words)
                        .filter(word -> word.startsWith("total="))
                        .forEach(total -> to.counter(
                                        "node_pressure_" + resource + (all ? "_stalled" : "_waiting")
                                                + "_seconds_total",
                                        "Time that " + (all ? "all" : "some") + " programs waited for " + resource)
                                .add(KernelFiles.number(total.substring("total=".length())) / MICROS));
            });
        }
    }
}
