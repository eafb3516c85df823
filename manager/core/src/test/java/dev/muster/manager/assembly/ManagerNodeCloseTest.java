package dev.muster.manager.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what a former leader leaves behind in its process when it is closed. */
@Timeout(120)
class ManagerNodeCloseTest {
    private static final Pattern THREAD = Pattern.compile("(?m)^#(\\d+) \"([^\"]*)\"");

    /** Threads that the whole process shares: they stay, idle, for the next manager. */
    private static final Pattern OF_THE_PROCESS = Pattern.compile(
            "ForkJoinPool-.*|VirtualThread-unparker.*|VirtualThread-unblocker|grpc-default-executor-.*|grpc-shared-destroyer-.*|grpc-timer-.*|globalEventExecutor-.*|Common-Cleaner|Cleaner-.*|process"
                    + " reaper.*|junit-.*|Attach Listener|.*JvmPauseMonitor.*|TimeoutScheduler.*|C[12] CompilerThread.*");

    @TempDir
    private Path directory;

    private int dumps;

    /** NUMBER NAME of every thread of the process, virtual ones too, except those of the process itself. */
    private Set<String> threads() {
        try {
            var file = directory.resolve("threads-" + dumps++);
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .dumpThreads(file.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
            var found = new TreeSet<String>();
            var threads = THREAD.matcher(Files.readString(file));
            while (threads.find()) {
                if (!OF_THE_PROCESS.matcher(threads.group(2)).matches()) {
                    found.add(threads.group(1) + " " + threads.group(2));
                }
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void noThreadIsLeftOfAManagerThatLed() {
        var before = threads();
        try (var managers = new TestNodes(directory)) {
            var manager = managers.found();
            TestNodes.createConfig(manager, "written");
            assertThat(threads())
                    .as("while it leads")
                    .anyMatch(thread -> thread.endsWith(" raft-leadership"))
                    .anyMatch(thread -> thread.endsWith(" lock-watch"))
                    .anyMatch(thread -> thread.endsWith(" membership"));
        }
        TestNodes.await("none is left", () -> {
            var left = threads();
            left.removeAll(before);
            return left.isEmpty();
        });
    }
}
