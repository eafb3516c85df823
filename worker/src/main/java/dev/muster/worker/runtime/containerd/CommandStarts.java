package dev.muster.worker.runtime.containerd;

import dev.muster.host.StateLock;
import dev.muster.worker.runtime.RuntimeFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Keeps the start of a command apart from a pause of its container. A command that is paused while it starts blocks the
 * container's shim, which then answers no call, not even the one to resume. Thread-safe.
 */
final class CommandStarts {
    /** Longer than a freeze. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final StateLock lock = new StateLock();

    // Guarded by the lock. A command may end its start twice, so each has a key.
    private final Map<Object, String> starting = new HashMap<>();
    private final Set<String> closed = new HashSet<>();

    private final Function<String, GuardedCgroup> parents;

    /** Commands and pauses are refused while the container's parent cgroup is frozen. */
    CommandStarts(Function<String, GuardedCgroup> parents) {
        this.parents = parents;
    }

    /** The caller starts its command, and then closes the result. If the pause has not ended by then, the start fails. */
    StateLock.Held enter(String containerId) throws InterruptedException {
        try (var _ = lock.hold()) {
            var _ = lock.await(() -> !closed.contains(containerId), LIMIT);
            parents.apply(containerId).requireThawed();
            var start = new Object();
            starting.put(start, containerId);
            return () -> lock.update(() -> starting.remove(start));
        }
    }

    /** Returns when no command is starting. New ones wait until {@link #open}. */
    void close(String containerId) {
        parents.apply(containerId).requireThawed();
        lock.update(() -> closed.add(containerId));
        try {
            if (lock.await(() -> !starting.containsValue(containerId), LIMIT)) {
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new RuntimeFailure(
                RuntimeFailure.Kind.TIMEOUT, "cannot pause container " + containerId + ": a command is starting in it");
    }

    void open(String containerId) {
        lock.update(() -> closed.remove(containerId));
    }
}
