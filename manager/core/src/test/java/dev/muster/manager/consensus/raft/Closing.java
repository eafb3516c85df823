package dev.muster.manager.consensus.raft;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Closes managers side by side: each waits up to a second for the thread that writes its log. */
public final class Closing {
    private Closing() {}

    public static void all(List<? extends AutoCloseable> managers) {
        var closes = managers.stream()
                .<Callable<Object>>map(manager -> () -> {
                    manager.close();
                    return manager;
                })
                .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var closed : threads.invokeAll(closes)) {
                closed.get();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError("a manager did not close", e);
        }
    }
}
