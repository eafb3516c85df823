package dev.muster.manager.control.migration;

import dev.muster.manager.control.request.ControlFailure;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Waits for several nodes or registries at the same time. */
final class Parallel {
    private Parallel() {}

    /** The results in the order of the keys. When all work has ended, throws the first failure. */
    static <K, R> Map<K, R> map(Collection<K> keys, Function<K, R> work) {
        var futures = new LinkedHashMap<K, Future<R>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            keys.forEach(key -> futures.put(key, threads.submit(() -> work.apply(key))));
        }
        var results = new LinkedHashMap<K, R>();
        futures.forEach((key, future) -> {
            switch (future.state()) {
                case SUCCESS -> results.put(key, future.resultNow());
                case FAILED ->
                    throw future.exceptionNow() instanceof RuntimeException e
                            ? e
                            : new IllegalStateException(future.exceptionNow());
                case RUNNING, CANCELLED -> throw ControlFailure.unavailable("the wait was interrupted");
            }
        });
        return results;
    }
}
