package dev.muster.host;

import java.time.Duration;
import java.util.concurrent.CancellationException;

/** The one way to let time pass. The methods differ in what an interrupt does. */
public final class Sleep {
    private Sleep() {}

    /** Throws a {@link CancellationException} if the thread is interrupted, which it stays. */
    public static void sleep(Duration time) {
        if (!trySleep(time)) {
            throw new CancellationException("the wait was interrupted");
        }
    }

    /** For callers that pass an interrupt on as an exception, which clears the flag. */
    public static void interruptibly(Duration time) throws InterruptedException {
        Thread.sleep(time.isNegative() ? Duration.ZERO : time);
    }

    /** For polls that have to finish. An interrupt shortens one pause at most, and the flag is kept. */
    public static void despiteInterrupt(Duration time) {
        boolean interrupted = Thread.interrupted();
        if (trySleep(time) && interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** For loops that end quietly. Returns false if the thread is interrupted, which it stays. */
    public static boolean trySleep(Duration time) {
        try {
            interruptibly(time);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
