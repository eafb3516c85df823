package dev.muster.worker.task;

import dev.muster.api.container.ContainerIds;
import dev.muster.host.Sleep;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.RuntimeFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Waits on a thread of its own until a container has ended. Started at most once; closing ends the waiting. */
final class ExitWatch implements AutoCloseable {
    /** The wait is repeated after this time, in case an answer got lost. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final ContainerRuntime runtime;
    private final String containerId;
    private final Consumer<Optional<ContainerExit>> ended;

    @Nullable
    private Thread thread;

    /** @param ended receives the container's exit; empty if the container is gone */
    ExitWatch(ContainerRuntime runtime, String containerId, Consumer<Optional<ContainerExit>> ended) {
        this.runtime = runtime;
        this.containerId = containerId;
        this.ended = ended;
    }

    void start() {
        if (thread == null) {
            thread = Thread.ofVirtual()
                    .name("exit-" + ContainerIds.shortId(containerId))
                    .start(this::run);
        }
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                var exit = runtime.await(containerId, MAX_WAIT);
                if (exit.isPresent()) {
                    ended.accept(exit);
                    return;
                }
            } catch (RuntimeFailure e) {
                if (e.kind() == RuntimeFailure.Kind.NOT_FOUND) {
                    ended.accept(Optional.empty());
                    return;
                }
                if (!Sleep.trySleep(RETRY_PAUSE)) {
                    return;
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    @Override
    public void close() {
        var started = thread;
        if (started != null) {
            started.interrupt();
        }
    }
}
