package dev.muster.cli.share;

import dev.muster.cli.console.Console;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.host.Sleep;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Repeats a step of a share while the connection breaks or the manager is unavailable. Used by one thread. */
final class Retries {

    /** Attempts without progress. The pauses between them add up to half a minute, enough for a daemon's restart. */
    private static final int MAX_ATTEMPTS = 9;

    private final LongSupplier nanos;
    private final ShareProgress progress;
    private int attempts;
    private long furthest;

    Retries(Console console, ShareProgress progress) {
        this.nanos = console.nanos();
        this.progress = progress;
    }

    <T> T run(Supplier<T> step) {
        while (true) {
            try {
                return step.get();
            } catch (UnreachableFailure failure) {
                pause(String.valueOf(failure.getMessage()));
            } catch (DaemonFailure failure) {
                if (!failure.code().equals("unavailable")) {
                    throw failure;
                }
                pause(String.valueOf(failure.getMessage()));
            }
        }
    }

    /** Counts the attempts anew if the step has got further than before. */
    void reached(long position) {
        if (position > furthest) {
            furthest = position;
            attempts = 0;
        }
    }

    private void pause(String reason) {
        if (++attempts == MAX_ATTEMPTS) {
            throw new UnreachableFailure(reason + "\nRun the command again: it continues where it stopped");
        }
        progress.warn("Retrying: " + reason);
        long end = nanos.getAsLong() + Duration.ofSeconds(attempts - 1L).toNanos();
        for (long left = end - nanos.getAsLong(); left > 0; left = end - nanos.getAsLong()) {
            Sleep.sleep(Duration.ofNanos(left));
        }
    }
}
