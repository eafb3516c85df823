package dev.muster.worker.lease;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Since when the kernel has applied each fence, by task id. Times are monotonic nanoseconds. Thread-safe. */
final class Revocations {
    /** The last answer permits 15 s. The rest is for the guard's next look, for the freeze, and for clocks that drift. */
    static final Duration WAIT = Duration.ofSeconds(20);

    private record Applied(long fence, long at) {
        long nanosLeft(long now) {
            return WAIT.toNanos() - (now - at);
        }
    }

    private final Map<String, Applied> applied = new HashMap<>();

    /** Forgets all other fences. Call it before their addresses can come back. */
    synchronized void retain(Map<String, Long> fences) {
        applied.entrySet()
                .removeIf(one ->
                        fences.getOrDefault(one.getKey(), 0L) != one.getValue().fence());
    }

    /** The addresses of these fences are gone. */
    synchronized void applied(Map<String, Long> fences, long now) {
        fences.forEach((task, fence) -> applied.putIfAbsent(task, new Applied(fence, now)));
    }

    synchronized Map<String, Long> confirmed(long now) {
        return applied.entrySet().stream()
                .filter(one -> one.getValue().nanosLeft(now) <= 0)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().fence()));
    }

    /** Empty if all are confirmed. */
    synchronized Optional<Duration> untilNext(long now) {
        return applied.values().stream()
                .map(one -> Duration.ofNanos(one.nanosLeft(now)))
                .filter(Duration::isPositive)
                .min(Comparator.naturalOrder());
    }
}
