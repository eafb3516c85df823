package dev.muster.bench.fleet;

import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A manager's daemon on this machine. Its JVM logs safepoints and collections, and prints a histogram of its heap on SIGQUIT.
 *
 * @param directory has its sockets and its log
 */
record RealManager(String address, Path directory, ProcessHandle process) {
    private static final Pattern PAUSE = Pattern.compile("Total: (\\d+) ns");
    private static final Pattern SILENT = Pattern.compile("node (\\w+) is silent");
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");
    private static final Pattern COMPILER = Pattern.compile("CompilerThre\\)(?: \\S+){11} (\\d+) (\\d+)");
    private static final Pattern LIVE = Pattern.compile("Total\\s+\\d+\\s+(\\d+)");

    private static final Pattern COLLECTION = Pattern.compile(" (\\d+)M->(\\d+)M");

    /** From {@code ADDRESS,DIRECTORY,PID}. */
    static RealManager parse(String text) {
        var parts = text.split(",", -1);
        return new RealManager(
                parts[0],
                Path.of(parts[1]),
                ProcessHandle.of(Long.parseLong(parts[2])).orElseThrow());
    }

    UnixHttp api() {
        return new UnixHttp(directory.resolve("muster.sock"));
    }

    UnixHttp docker() {
        return new UnixHttp(directory.resolve("docker.sock"));
    }

    Duration processorTime() {
        return process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new IllegalStateException(
                        "the manager at " + address + " has ended: see " + directory.resolve("log")));
    }

    /** The part of {@link #processorTime} that the JVM's compilers have taken. A new daemon compiles for minutes. */
    Duration compilerTime() {
        long ticks = 0;
        try (var threads = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/task"))) {
            for (var thread : threads) {
                try {
                    var stat = COMPILER.matcher(Files.readString(thread.resolve("stat")));
                    ticks += stat.find() ? Long.parseLong(stat.group(1)) + Long.parseLong(stat.group(2)) : 0;
                } catch (IOException e) {
                    if (Files.exists(thread)) {
                        throw e;
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Duration.ofMillis(10 * ticks);
    }

    long residentBytes() throws IOException {
        return 1024 * largest(RESIDENT, Files.readString(Path.of("/proc/" + process.pid() + "/status")));
    }

    /** Makes the JVM collect all garbage and count what is left. This pauses the daemon. */
    void countObjects() {
        shell("kill -QUIT $0");
    }

    /** Stops the daemon for four fifths of the time, but never for long enough to cause an election by itself. */
    void starve(Duration time) {
        shell("while ((SECONDS < " + time.toSeconds()
                + ")); do kill -STOP $0; sleep 0.32; kill -CONT $0; sleep 0.08; done");
    }

    private void shell(String script) {
        try {
            new ProcessBuilder("bash", "-c", script, "" + process.pid())
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the JVM has allocated until its last collection. */
    long allocatedBytes() throws IOException {
        long mib = 0;
        long left = 0;
        for (var collection : COLLECTION.matcher(log()).results().toList()) {
            mib += Long.parseLong(collection.group(1)) - left;
            left = Long.parseLong(collection.group(2));
        }
        return mib << 20;
    }

    /** The result of {@link #countObjects}; 0 until there is one. */
    long liveHeapBytes() throws IOException {
        return largest(LIVE, log());
    }

    /** The longest time for which the JVM has stopped all threads. */
    Duration longestPause() throws IOException {
        return Duration.ofNanos(largest(PAUSE, log()));
    }

    /** The nodes that this manager has called down. */
    List<String> calledDown() throws IOException {
        return SILENT.matcher(log()).results().map(found -> found.group(1)).toList();
    }

    private static long largest(Pattern number, String text) {
        return number.matcher(text)
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .max()
                .orElse(0);
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("log"), StandardCharsets.ISO_8859_1);
    }
}
