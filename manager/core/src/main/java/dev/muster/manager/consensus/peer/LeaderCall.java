package dev.muster.manager.consensus.peer;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Waits for a leader's answer as long as that manager may still be the leader. A leader that is frozen or cut off does
 * not answer, and is replaced long before the call times out.
 */
final class LeaderCall {
    /** The interval for checking the term. A live leader has answered by the second check after a new term began. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private LeaderCall() {}

    /**
     * Waits for the answer.
     *
     * @param term the newest term that this manager has heard of
     * @throws StatusRuntimeException if the call fails; UNAVAILABLE if there is a new term and still no answer
     */
    static <T> T answer(Future<T> call, LongSupplier term) {
        long asked = term.getAsLong();
        boolean over = false;
        while (true) {
            try {
                return call.get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (over) {
                    call.cancel(true);
                    throw Status.UNAVAILABLE
                            .withDescription("it does not respond, and there is a new term")
                            .withCause(e)
                            .asRuntimeException();
                }
                over = term.getAsLong() != asked;
            } catch (ExecutionException e) {
                throw Status.fromThrowable(e.getCause()).asRuntimeException();
            } catch (InterruptedException e) {
                call.cancel(true);
                Thread.currentThread().interrupt();
                throw Status.CANCELLED
                        .withDescription("interrupted")
                        .withCause(e)
                        .asRuntimeException();
            }
        }
    }
}
