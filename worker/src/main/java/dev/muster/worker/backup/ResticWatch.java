package dev.muster.worker.backup;

import dev.muster.worker.storage.WorkFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Ends a run of restic that gets nowhere: by itself it retries a request for up to 15 minutes, and may wait for an answer
 * for ever. Called once a second, by one thread.
 */
final class ResticWatch implements BiConsumer<ProcessHandle, String> {
    /** More than status lines, locks and failed requests amount to within a limit. */
    private static final long PROGRESS_BYTES = 128 * 1024;

    private static final Pattern RETRY = Pattern.compile("retrying after (\\d{1,9}m)?(\\d{1,9})[.0-9]*s");

    /**
     * When to give up.
     *
     * @param retryDelay restic's pause before a retry, which grows with each failure of a request
     * @param idle the time without reading or writing
     */
    record Limits(Duration retryDelay, Duration idle) {}

    private final Limits limits;
    private final Function<String, WorkFailure> failure;
    private long moved;
    private Duration idle = Duration.ZERO;

    /** @param failure makes the failure from restic's last errors */
    ResticWatch(Limits limits, Function<String, WorkFailure> failure) {
        this.limits = limits;
        this.failure = failure;
    }

    @Override
    public void accept(ProcessHandle process, String errors) {
        long now = moved(process);
        if (now - moved >= PROGRESS_BYTES) {
            moved = now;
            idle = Duration.ZERO;
        }
        idle = idle.plusSeconds(1);
        if (RETRY.matcher(errors)
                .results()
                .anyMatch(retry -> retry.group(1) != null
                        || Long.parseLong(retry.group(2)) >= limits.retryDelay().toSeconds())) {
            throw failure.apply(errors);
        }
        if (idle.compareTo(limits.idle()) > 0) {
            throw failure.apply((errors.isEmpty() ? "" : errors + "; ") + "timed out after "
                    + limits.idle().toSeconds() + " s without progress");
        }
    }

    /** The bytes that it has read and written, in files and sockets. A kernel that does not count them gives no idle limit. */
    private long moved(ProcessHandle process) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "io")).stream()
                    .filter(line -> line.startsWith("char: ", 1))
                    .mapToLong(line -> Long.parseLong(line.substring("rchar: ".length())))
                    .sum();
        } catch (IOException _) {
            return moved + PROGRESS_BYTES;
        }
    }
}
