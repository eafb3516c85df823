package dev.muster.worker.backup;

import dev.muster.host.DurationText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Ends a run of restic that gets nowhere: by itself it retries a request for up to 15 minutes, and may wait for an answer
 * for ever. Called once a second, by one thread.
 */
final class ResticWatch implements BiConsumer<ProcessHandle, String> {
    /** More than status lines, locks and failed requests amount to within a limit. */
    private static final long PROGRESS_BYTES = 128 * 1024;

    private static final Pattern RETRY = Pattern.compile("retrying after (\\d{1,9}m)?(\\d{1,9})[.0-9]*(m?)s");

    /** How long a request may take to fail again after its pause. */
    private static final Duration ATTEMPT = Duration.ofSeconds(35);

    /** restic's pause grows with each failure of one request, and is at least this part of the time since the first. */
    private static final int PAUSE_DIVISOR = 6;

    /**
     * When to give up.
     *
     * @param failing the time for which a request has failed again and again
     * @param idle the time without reading or writing
     */
    record Limits(Duration failing, Duration idle) {}

    /** Its message has restic's last errors. */
    static final class GivenUp extends RuntimeException {
        GivenUp(String errors) {
            super(errors, null, false, false);
        }
    }

    private final Limits limits;
    private final Predicate<String> permanent;
    private long moved;
    private Duration idle = Duration.ZERO;
    private String lastErrors = "";
    private Duration failing = Duration.ZERO;

    /** The time after which the last failed request must have succeeded, if nothing more is heard of it. */
    private Duration open = Duration.ZERO;

    /** @param permanent whether these errors stay, however often restic tries again */
    ResticWatch(Limits limits, Predicate<String> permanent) {
        this.limits = limits;
        this.permanent = permanent;
    }

    @Override
    public void accept(ProcessHandle process, String errors) {
        long now = moved(process);
        if (now - moved >= PROGRESS_BYTES) {
            moved = now;
            idle = Duration.ZERO;
        }
        idle = idle.plusSeconds(1);
        if (hasFailedForLong(errors)) {
            throw new GivenUp(errors);
        }
        if (idle.compareTo(limits.idle()) > 0) {
            throw new GivenUp((errors.isEmpty() ? "" : errors + "; ") + "timed out after "
                    + DurationText.exact(limits.idle()) + " without progress");
        }
    }

    /** The pauses differ between versions of restic, so the time is counted here. */
    private boolean hasFailedForLong(String errors) {
        failing = open.isPositive() ? failing.plusSeconds(1) : Duration.ZERO;
        open = open.minusSeconds(1);
        var pause = RETRY.matcher(errors.equals(lastErrors) ? "" : errors)
                .results()
                .map(retry -> retry.group(1) != null
                        ? Duration.ofMinutes(1)
                        : Duration.ofSeconds(retry.group(3).isEmpty() ? Long.parseLong(retry.group(2)) : 0))
                .reduce((_, last) -> last);
        lastErrors = errors;
        pause.ifPresent(next -> open = next.plus(ATTEMPT));
        return pause.filter(next -> permanent.test(errors)
                        || (failing.compareTo(limits.failing()) >= 0
                                && next.compareTo(limits.failing().dividedBy(PAUSE_DIVISOR)) >= 0))
                .isPresent();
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
