package dev.muster.worker.volume;

import dev.muster.host.StateLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Keeps volumes that are being cloned or replaced from starts of containers and from removal. Only in memory. Thread-safe. */
public final class VolumeHolds {
    /** Longer than a freeze. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final StateLock lock = new StateLock();

    // Guarded by the lock. A name is in a list once for each caller.
    private final List<String> held = new ArrayList<>();
    private final List<String> changing = new ArrayList<>();
    private final List<String> read = new ArrayList<>();
    private final Map<String, Long> holdsEver = new HashMap<>();

    private volatile Set<String> leftPaused = Set.of();

    /** Sets the containers that a freeze has paused, and could not resume. */
    public void leftPaused(Collection<String> containerIds) {
        leftPaused = Set.copyOf(containerIds);
    }

    public boolean isLeftPaused(String containerId) {
        return leftPaused.contains(containerId);
    }

    /** Returns when no start or removal is under way on the volumes. None begins until the result is closed, once. */
    public StateLock.Held hold(Collection<String> names) throws InterruptedException {
        try (var _ = lock.hold()) {
            await(changing, names, "a container is starting on volume %s, or it is being removed: try again");
            names.forEach(name -> holdsEver.merge(name, 1L, Long::sum));
            return enter(held, names);
        }
    }

    /** Waits until the volumes are not held. The caller starts its container, and then closes the result. */
    public StateLock.Held start(Collection<String> names) throws InterruptedException {
        try (var _ = lock.hold()) {
            await(held, names, "volume %s is being moved or replaced: start the container when that is done");
            return enter(changing, names);
        }
    }

    /** Like {@link #start}, for a removal: the copy of a half-deleted volume would count as complete. */
    StateLock.Held removal(String name) {
        try (var _ = lock.hold()) {
            await(read, List.of(name), "volume %s is being backed up: try again when that is done");
            await(held, List.of(name), "volume %s is being moved or replaced: try again when that is done");
            return enter(changing, List.of(name));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new VolumeFailure(VolumeFailure.Kind.IN_USE, "the removal of volume " + name + " was interrupted");
        }
    }

    /** Keeps the volumes from removal until the result is closed, once. Containers may start. */
    public StateLock.Held read(Collection<String> names) {
        try (var _ = lock.hold()) {
            return enter(read, names);
        }
    }

    /** Waits a limited time until the volumes are not held. Returns a number that grows with each hold on them. */
    public long awaitRelease(Collection<String> names) throws InterruptedException {
        try (var _ = lock.hold()) {
            lock.await(() -> Collections.disjoint(held, names), TIMEOUT);
            return names.stream()
                    .mapToLong(name -> holdsEver.getOrDefault(name, 0L))
                    .sum();
        }
    }

    private void await(List<String> others, Collection<String> names, String refusal) throws InterruptedException {
        if (!lock.await(() -> Collections.disjoint(others, names), TIMEOUT)) {
            var name = names.stream().filter(others::contains).findFirst().orElseThrow();
            throw new VolumeFailure(VolumeFailure.Kind.IN_USE, refusal.replace("%s", name));
        }
    }

    private StateLock.Held enter(List<String> list, Collection<String> names) {
        var own = List.copyOf(names);
        list.addAll(own);
        return () -> lock.update(() -> own.forEach(list::remove));
    }
}
