package dev.muster.worker.mount;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs work that may hang in the kernel, for example on an unreachable file server, on its own platform thread. A hang
 * then blocks only that thread, and neither the caller nor a carrier of virtual threads. Stateless.
 */
public final class BlockingCalls {
    private BlockingCalls() {}

    /**
     * Returns the work's result or throws its exception; empty after the timeout.
     *
     * @param undo receives a result that arrives after the caller has stopped waiting; runs on the work's thread
     */
    public static <T> Optional<T> call(String name, Duration atMost, Supplier<T> work, Consumer<T> undo)
            throws InterruptedException {
        var result = new AtomicReference<Supplier<Optional<T>>>();
        var thread = Thread.ofPlatform().daemon().name(name).start(() -> {
            T value;
            try {
                value = work.get();
            } catch (RuntimeException | Error e) {
                result.compareAndSet(null, () -> {
                    throw e;
                });
                return;
            }
            if (!result.compareAndSet(null, () -> Optional.of(value))) {
                undo.accept(value);
            }
        });
        try {
            thread.join(atMost);
        } catch (InterruptedException e) {
            if (result.compareAndSet(null, Optional::empty)) {
                throw e;
            }
            // The work has just finished, so its result belongs to the caller.
            Thread.currentThread().interrupt();
        }
        var finished = result.compareAndExchange(null, Optional::empty);
        return finished == null ? Optional.empty() : finished.get();
    }
}
