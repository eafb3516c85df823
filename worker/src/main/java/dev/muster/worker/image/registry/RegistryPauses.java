package dev.muster.worker.image.registry;

import dev.muster.api.Durations;
import dev.muster.host.Backoff;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Tracks which registries have asked for fewer requests, and until when they get none. Shared by all tasks of the node.
 * Thread safe.
 */
final class RegistryPauses {

    /** The first pause if the registry gives no length. It doubles each time, up to a maximum. */
    private static final Duration FIRST = Duration.ofSeconds(5);

    private static final Duration LAST = Duration.ofMinutes(5);

    /** The longest pause, whatever a response header asks for. */
    private static final Duration LIMIT = Duration.ofHours(1);

    private static final int KNOWN_LIMIT = 256;

    private final LongSupplier nanos;
    private final Map<String, Pause> pauses = new LinkedHashMap<>(16, 0.75f, true);

    /** @param length the total length of the pause */
    record Pause(String reason, Duration length, long endNanos) {}

    /** @param nanos a monotonic clock */
    RegistryPauses(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The pause that currently applies. */
    synchronized Optional<Pause> current(String who) {
        return Optional.ofNullable(pauses.get(who)).filter(each -> left(each).isPositive());
    }

    Duration left(Pause pause) {
        return Duration.ofNanos(pause.endNanos() - nanos.getAsLong());
    }

    /** Starts a pause. Concurrent requests that are all refused count as one refusal. */
    synchronized Pause begin(String who, RegistryBusy refusal) {
        Pause before = pauses.get(who);
        Duration last = before == null ? Duration.ZERO : before.length();
        Duration own = current(who).isPresent() ? Durations.min(last, LAST) : new Backoff(FIRST, LAST).next(last);
        Duration requested = refusal.retryAfter().orElse(Duration.ZERO);
        Duration length = Durations.min(requested.compareTo(own) > 0 ? requested : own, LIMIT);
        Pause pause = new Pause(String.valueOf(refusal.getMessage()), length, nanos.getAsLong() + length.toNanos());
        pauses.put(who, pause);
        if (pauses.size() > KNOWN_LIMIT) {
            pauses.remove(pauses.keySet().iterator().next());
        }
        return pause;
    }

    /** The registry answers again, so the pause length is reset. */
    synchronized void answered(String who) {
        if (current(who).isEmpty()) {
            pauses.remove(who);
        }
    }
}
