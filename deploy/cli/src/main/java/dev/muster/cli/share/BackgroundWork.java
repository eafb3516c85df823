package dev.muster.cli.share;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.transport.Daemon;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Work on another thread. While the command waits for it, the connection to the daemon stays open. */
final class BackgroundWork<T> {

    private static final Duration TICK = Duration.ofMillis(250);

    private final FutureTask<T> task;

    BackgroundWork(Supplier<T> work) {
        task = new FutureTask<>(work::get);
        Thread.ofPlatform().daemon().start(task);
    }

    /** Returns the work's result, or throws its failure. Runs {@code tick} a few times a second meanwhile. */
    T await(Daemon daemon, Runnable tick) {
        while (true) {
            try {
                return task.get(TICK.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException _) {
                tick.run();
                daemon.keepAlive();
            } catch (ExecutionException failure) {
                throw failure.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failure);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new CommandFailure("interrupted");
            }
        }
    }
}
