package dev.muster.manager.loop;

import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** The times that the decisions of one loop have asked for: one for a full pass, and one for each service. One thread. */
final class Wakeups {
    /** If the clock is set back by more, the times of services may be far off, and a full pass has to review them. */
    private static final Duration MAX_STEP_BACK = Duration.ofMinutes(1);

    private record Wakeup(Instant at, String serviceId) {}

    private final Map<String, Wakeup> byService = new HashMap<>();
    private final NavigableSet<Wakeup> byTime =
            new TreeSet<>(Comparator.comparing(Wakeup::at).thenComparing(Wakeup::serviceId));
    private Optional<Instant> fullPass = Optional.empty();
    private Instant decidedAt = Instant.MIN;

    Optional<Instant> next() {
        return byTime.isEmpty()
                ? fullPass
                : Decision.earlier(fullPass, Optional.of(byTime.first().at()));
    }

    boolean anyDue(Instant now) {
        return wasSetBack(now) || next().filter(at -> !at.isAfter(now)).isPresent();
    }

    /** What a pass has to look at because of the time. */
    Touched due(Instant now) {
        if (!anyDue(now)) {
            return Touched.NOTHING;
        }
        if (wasSetBack(now) || fullPass.filter(at -> !at.isAfter(now)).isPresent()) {
            return Touched.EVERYTHING;
        }
        return Touched.ofServices(byTime.stream()
                .takeWhile(wakeup -> !wakeup.at().isAfter(now))
                .map(Wakeup::serviceId)
                .toList());
    }

    private boolean wasSetBack(Instant now) {
        return !byTime.isEmpty() && now.plus(MAX_STEP_BACK).isBefore(decidedAt);
    }

    void decided(Touched seen, Decision decision, Instant now) {
        decidedAt = now;
        if (seen.everything()) {
            fullPass = Optional.empty();
            byService.clear();
            byTime.clear();
        } else if (!byService.isEmpty()) {
            seen.services().forEach(this::drop);
        }
        fullPass = Decision.earlier(fullPass, decision.nextWakeup());
        decision.serviceWakeups().forEach((id, at) -> {
            drop(id);
            var wakeup = new Wakeup(at, id);
            byService.put(id, wakeup);
            byTime.add(wakeup);
        });
    }

    private void drop(String serviceId) {
        Optional.ofNullable(byService.remove(serviceId)).ifPresent(byTime::remove);
    }
}
