package dev.muster.bench.fleet;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Numbered pieces of work that block, several at a time. */
final class Parallel {
    private Parallel() {}

    interface Work {
        void run(int number) throws IOException;
    }

    /** Returns when all are done. The first failure ends the rest, and is thrown. */
    static void forEach(int count, int atOnce, Work work) {
        var next = new AtomicInteger();
        var failure = new AtomicReference<Exception>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < atOnce; i++) {
                threads.execute(() -> {
                    try {
                        for (int number = next.getAndIncrement();
                                number < count && failure.get() == null;
                                number = next.getAndIncrement()) {
                            work.run(number);
                        }
                    } catch (IOException | RuntimeException e) {
                        failure.compareAndSet(null, e);
                    }
                });
            }
        }
        if (failure.get() != null) {
            throw new IllegalStateException(failure.get().getMessage(), failure.get());
        }
    }
}
