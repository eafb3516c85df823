package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Explained;
import dev.muster.api.Timestamps;
import dev.muster.worker.health.HealthCheck;
import dev.muster.worker.health.HealthState;
import dev.muster.worker.health.HealthWatch;
import dev.muster.worker.health.ProbeRecord;
import java.time.Duration;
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

    /** Goes on from what the task's status says. Does nothing without a health check, or if it runs already. */
    void begin(NodeServices node, TaskProgress progress, ContainerSpec spec) {
        var check = HealthCheck.of(spec.getHealthcheck());
        if (check.isEmpty() || active().isPresent()) {
            return;
        }
        var status = progress.status();
        var known = HealthState.of(status, check.get());
        var since = Duration.between(
                Timestamps.instant(status.getTimestamp()), node.clock().instant());
        progress.healthChanged(known.phase(), Explained.of(status).subject());
        watch = node.health()
                .watch(
                        check.get(),
                        since.isNegative() ? Duration.ZERO : since,
                        known,
                        new HeldContainer(node, progress.assigned().id(), spec),
                        state -> {
                            new ContainerEvents(node.events(), progress.assigned()).health(state);
                            progress.healthChanged(state.phase(), lastInShort());
                        })
                .whenUnknown(why -> progress.remark(remarks -> remarks.withUnknownHealth(why)));
    }

    void end() {
        last = probes();
        active().ifPresent(HealthWatch::close);
        watch = null;
    }
}
