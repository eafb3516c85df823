package dev.muster.manager.loop;

import dev.muster.api.ChangeSet;
import dev.muster.manager.state.ChangeSetBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of one pass of a loop.
 *
 * @param changeSets to propose, each accepted or rejected separately; none may rely on another
 * @param nextWakeup when to run again even if nothing is touched. If the pass looked at only a part of the state, this
 *     applies to that part, and an earlier wakeup stays
 * @param serviceWakeups by service id: when to run again as if only that service were touched. A pass drops the earlier
 *     wakeups of all services that were touched, so it has to name again those that it still needs
 */
public record Decision(List<ChangeSet> changeSets, Optional<Instant> nextWakeup, Map<String, Instant> serviceWakeups) {
    public static final Decision NOTHING = propose(List.of());

    /** Drops the change sets that change nothing. */
    public Decision {
        changeSets = changeSets.stream()
                .filter(changeSet -> changeSet.getChangesCount() > 0)
                .toList();
        serviceWakeups = Map.copyOf(serviceWakeups);
    }

    public Decision(List<ChangeSet> changeSets, Optional<Instant> nextWakeup) {
        this(changeSets, nextWakeup, Map.of());
    }

    public static Decision propose(ChangeSetBuilder changeSet) {
        return propose(List.of(changeSet.build()));
    }

    public static Decision propose(List<ChangeSet> changeSets) {
        return new Decision(changeSets, Optional.empty());
    }

    public static Decision wakeAt(Instant instant) {
        return NOTHING.orWakeAt(instant);
    }

    public Decision with(ChangeSet changeSet) {
        return new Decision(
                Stream.concat(changeSets.stream(), Stream.of(changeSet)).toList(), nextWakeup, serviceWakeups);
    }

    /** The same decision, with a wakeup at this time at the latest. */
    public Decision orWakeAt(Instant instant) {
        return new Decision(changeSets, earlier(nextWakeup, Optional.of(instant)), serviceWakeups);
    }

    /** The two decisions combined. */
    public Decision and(Decision other) {
        var both = new HashMap<>(serviceWakeups);
        other.serviceWakeups.forEach((id, at) -> both.merge(id, at, (one, two) -> one.isBefore(two) ? one : two));
        return new Decision(
                Stream.concat(changeSets.stream(), other.changeSets.stream()).toList(),
                earlier(nextWakeup, other.nextWakeup),
                both);
    }

    static Optional<Instant> earlier(Optional<Instant> left, Optional<Instant> right) {
        if (left.isEmpty() || right.isEmpty()) {
            return left.or(() -> right);
        }
        return left.get().isBefore(right.get()) ? left : right;
    }
}
