package dev.muster.node.metrics;

import dev.muster.metrics.Families;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The kernel's metrics for this process, and the memory of its JVM, under the names that Prometheus' own clients give
 * them.
 */
final class ProcessMetrics {
    private static final Path SELF = Path.of("/proc/self");
    private static final double TICKS_PER_SECOND = 100;

    // Field indexes in /proc/self/stat, counted from after the process name.
    private static final int USER = 11;
    private static final int SYSTEM = 12;
    private static final int THREADS = 17;
    private static final int START = 19;
    private static final int VIRTUAL = 20;

    private ProcessMetrics() {}

    static void add(Families to) {
        try (var files = Files.list(SELF.resolve("fd"))) {
            var stat = Files.readString(SELF.resolve("stat"));
            var status = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
            to.counter("process_cpu_seconds_total", "Total user and system CPU time spent in seconds.")
                    .add((Double.parseDouble(status[USER]) + Double.parseDouble(status[SYSTEM])) / TICKS_PER_SECOND);
            to.gauge("process_start_time_seconds", "Start time of the process since unix epoch in seconds.")
                    .add(value(Path.of("/proc/stat"), "btime ") + Double.parseDouble(status[START]) / TICKS_PER_SECOND);
            to.gauge("process_virtual_memory_bytes", "Virtual memory size in bytes.")
                    .add(Double.parseDouble(status[VIRTUAL]));
            to.gauge("process_resident_memory_bytes", "Resident memory size in bytes.")
                    .add(value(SELF.resolve("status"), "VmRSS:") * 1024);
            to.gauge("process_open_fds", "Number of open file descriptors.").add(files.count());
            to.gauge("process_max_fds", "Maximum number of open file descriptors.")
                    .add(value(SELF.resolve("limits"), "Max open files "));
            to.gauge("jvm_threads_current", "Current thread count of a JVM, without virtual threads")
                    .add(Double.parseDouble(status[THREADS]));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the kernel's statistics for this process", e);
        }
        var java = Runtime.getRuntime();
        to.gauge("jvm_memory_used_bytes", "Used bytes of a given JVM memory area.", "area")
                .add(java.totalMemory() - java.freeMemory(), "heap");
        to.gauge("jvm_memory_committed_bytes", "Committed bytes of a given JVM memory area.", "area")
                .add(java.totalMemory(), "heap");
        to.gauge("jvm_memory_max_bytes", "Max bytes of a given JVM memory area.", "area")
                .add(java.maxMemory(), "heap");
    }

    /** The first number on the line that begins with these words. */
    private static double value(Path file, String words) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(words))
                .map(line -> line.substring(words.length()).strip().split("\\s+", -1)[0])
                .filter(value -> value.matches("\\d+"))
                .mapToDouble(Double::parseDouble)
                .findFirst()
                .orElse(0);
    }
}
