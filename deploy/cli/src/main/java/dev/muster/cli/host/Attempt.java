package dev.muster.cli.host;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/** A step for one host. Its failure is a value, so that the other hosts can go on. */
sealed interface Attempt<T> {

    /** As many logins as sshd allows at the same time by default, which matters for a jump host. */
    int PARALLEL = 10;

    record Done<T>(T value) implements Attempt<T> {}

    record Failed<T>(String reason) implements Attempt<T> {}

    static <T> Attempt<T> of(Supplier<T> step) {
        try {
            return new Done<>(step.get());
        } catch (DaemonFailure failure) {
            return new Failed<>(failure.text());
        } catch (CommandFailure | UnreachableFailure failure) {
            return new Failed<>(String.valueOf(failure.getMessage()));
        }
    }

    /** Does the next step, unless this one has failed. */
    default <R> Attempt<R> then(Function<T, R> step) {
        return switch (this) {
            case Done<T>(T value) -> of(() -> step.apply(value));
            case Failed<T>(String reason) -> new Failed<>(reason);
        };
    }

    /** Starts a step for each item, {@link #PARALLEL} at a time. Each supplier waits for its result. */
    static <I, T> List<Supplier<Attempt<T>>> start(List<I> items, Function<I, Attempt<T>> step) {
        ExecutorService threads = Executors.newFixedThreadPool(
                PARALLEL, Thread.ofPlatform().daemon().factory());
        try {
            return items.stream()
                    .map(item -> threads.submit(() -> step.apply(item)))
                    .<Supplier<Attempt<T>>>map(future -> () -> result(future))
                    .toList();
        } finally {
            threads.shutdown();
        }
    }

    private static <T> T result(Future<T> future) {
        try {
            return future.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted");
        } catch (ExecutionException failure) {
            throw new IllegalStateException(failure.getCause());
        }
    }
}
