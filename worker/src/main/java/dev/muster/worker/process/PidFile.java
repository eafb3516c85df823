package dev.muster.worker.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.host.AtomicFiles;
import dev.muster.host.Sleep;
import dev.muster.worker.kernel.KernelFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Finds the processes of a server that outlives the daemon. Process ids are reused, so the file's id counts only with
 * the start time that follows it. A server that writes the file itself is known by its arguments. Any thread.
 *
 * @param arguments consecutive arguments that only the processes of this server have
 */
public record PidFile(Path file, List<String> arguments) {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

    /** The process that the file names, if it runs. */
    public Optional<Long> current() {
        var words = KernelFiles.words(KernelFiles.text(file));
        if (words.length == 0) {
            return Optional.empty();
        }
        long pid = KernelFiles.number(words[0]);
        boolean runs = words.length == 1
                ? hasArguments(pid)
                : ProcessStat.startTime(pid).equals(Optional.of(words[1]));
        return runs ? Optional.of(pid) : Optional.empty();
    }

    public void write(long pid) throws IOException {
        var line = pid + " " + ProcessStat.startTime(pid).orElse("gone") + "\n";
        AtomicFiles.replaceWithoutSync(file, line.getBytes(UTF_8));
    }

    private boolean hasArguments(long pid) {
        try {
            return new String(Files.readAllBytes(Path.of("/proc/" + pid + "/cmdline")), UTF_8)
                    .contains("\0" + String.join("\0", arguments) + "\0");
        } catch (IOException e) {
            return false;
        }
    }

    /** All processes of the server, the newest first. */
    public List<ProcessHandle> all() {
        long current = current().orElse(0L);
        return ProcessHandle.allProcesses()
                .filter(process -> process.pid() == current || hasArguments(process.pid()))
                .sorted(Comparator.comparing(
                        process -> process.info().startInstant().orElse(Instant.MIN), Comparator.reverseOrder()))
                .toList();
    }

    /** Asks all processes to end, and kills them after the grace period. */
    public void stop(Duration grace) {
        if (!end(ProcessHandle::destroy, grace)) {
            kill();
        }
    }

    public void kill() {
        end(ProcessHandle::destroyForcibly, KILL_TIMEOUT);
    }

    /** An interrupt does not shorten the wait: a server would be killed in the middle of its orderly end. */
    private boolean end(Consumer<ProcessHandle> signal, Duration atMost) {
        var all = all();
        all.forEach(signal);
        for (long left = atMost.dividedBy(POLL); all.stream().anyMatch(PidFile::runs); left--) {
            if (left == 0) {
                return false;
            }
            Sleep.despiteInterrupt(POLL);
        }
        return true;
    }

    private static boolean runs(ProcessHandle process) {
        return ProcessStat.startTime(process.pid()).isPresent();
    }

    /** Polls for a change in another process. Only the pauses count as time, so a busy host gets longer. An interrupt ends it. */
    public static boolean await(BooleanSupplier condition, Duration atMost) {
        for (long left = atMost.dividedBy(POLL); !condition.getAsBoolean(); left--) {
            if (left == 0 || !Sleep.trySleep(POLL)) {
                return false;
            }
        }
        return true;
    }
}
