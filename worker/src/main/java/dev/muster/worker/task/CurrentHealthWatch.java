package dev.muster.worker.task;

import dev.muster.worker.health.HealthWatch;
import dev.muster.worker.health.ProbeRecord;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A task's health check, and its last results after it has ended. One thread changes it; any thread may read. */
final class CurrentHealthWatch {
    @Nullable
    private volatile HealthWatch watch;

    private volatile List<ProbeRecord> last = List.of();

    /** Empty while no health check runs. */
    Optional<HealthWatch> active() {
        return Optional.ofNullable(watch);
    }

    /** Oldest first. */
    List<ProbeRecord> probes() {
        return active().map(HealthWatch::recent).orElseGet(() -> last);
    }

    /** Empty if there is no result. */
    String lastInShort() {
        var probes = probes();
        return probes.isEmpty() ? "" : probes.getLast().inShort();
    }

    void begin(HealthWatch next) {
        watch = next;
    }

    void end() {
        last = probes();
        active().ifPresent(HealthWatch::close);
        watch = null;
    }
}
