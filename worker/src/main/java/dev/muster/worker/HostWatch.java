package dev.muster.worker;

import dev.muster.api.HostReport;
import dev.muster.api.NodeRole;
import dev.muster.host.SearchPath;
import dev.muster.host.Tool;
import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.runtime.containerd.CgroupFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Keeps the report of what this host lacks up to date, without delaying a heartbeat. Thread-safe. */
public final class HostWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /** Code of an installed file, in the format of proc(5). Netty deletes its own library from /tmp after loading it. */
    private static final Pattern INSTALLED_CODE = Pattern.compile("\\S+ r-xp \\S+ \\S+ \\d+ +/(usr|opt|lib|lib64)/.*");

    private final SearchPath path;
    private final LongSupplier nanoTime;
    private final AtomicBoolean reading = new AtomicBoolean();

    /** A program that works is not run again until its file changes. */
    private final Map<Tool, String> workingFiles = new EnumMap<>(Tool.class);

    private volatile long dueAtNanos;
    private volatile HostReport report = HostReport.newBuilder()
            .addAllMissingControllers(CgroupFiles.missingControllers())
            .build();

    HostWatch(SearchPath path, LongSupplier nanoTime) {
        this.path = path;
        this.nanoTime = nanoTime;
        this.dueAtNanos = nanoTime.getAsLong();
    }

    /** The last report. Begins the next one if it is due. */
    HostReport report(NodeRole role) {
        if (nanoTime.getAsLong() - dueAtNanos >= 0 && reading.compareAndSet(false, true)) {
            dueAtNanos = nanoTime.getAsLong() + INTERVAL.toNanos();
            Thread.ofVirtual().name("host-watch").start(() -> {
                try {
                    report = read(role == NodeRole.ROLE_MANAGER);
                } finally {
                    reading.set(false);
                }
            });
        }
        return report;
    }

    HostReport read(boolean manager) {
        var next = report.toBuilder().clearUnusablePrograms().setRestartDue(isRestartDue());
        if (manager) {
            for (var tool : Tool.OF_MANAGERS) {
                obstacle(tool).ifPresent(text -> next.putUnusablePrograms(tool.program(), text));
            }
        }
        return next.build();
    }

    private Optional<String> obstacle(Tool tool) {
        var stamp = path.find(tool.program())
                .map(Path::toFile)
                .map(file -> file + " " + file.lastModified() + " " + file.length())
                .orElse("");
        if (stamp.equals(workingFiles.get(tool))) {
            return Optional.empty();
        }
        var found = tool.find(path);
        // The words of a failure may differ each time, and each new report is a write of the managers.
        var obstacle = tool.problem(found)
                .or(() -> found.flatMap(Tool.Installed::failure).map(_ -> tool.program() + " does not run"));
        if (obstacle.isEmpty()) {
            workingFiles.put(tool, stamp);
        }
        return obstacle;
    }

    /** Whether an update has replaced a library that this process uses. */
    public static boolean isRestartDue() {
        return KernelFiles.lines(Path.of("/proc/self/maps")).stream().anyMatch(HostWatch::isReplacedCode);
    }

    static boolean isReplacedCode(String mapping) {
        return mapping.endsWith(" (deleted)") && INSTALLED_CODE.matcher(mapping).matches();
    }
}
