package dev.muster.host;

import java.time.Duration;
import java.util.concurrent.CancellationException;

/** The one way to let time pass. An interrupt ends the wait, and the thread stays interrupted. */
public final class Sleep {
    private Sleep() {}

    /** @throws CancellationException if the thread is interrupted */
    public static void sleep(Duration time) {
        if (!trySleep(time)) {
            throw new CancellationException("the wait was interrupted");
        }
    }

    /** For loops that end quietly. Returns false if the thread is interrupted. */
    public static boolean trySleep(Duration time) {
        try {
            Thread.sleep(time.isNegative() ? Duration.ZERO : time);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
