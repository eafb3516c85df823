package dev.muster.manager.loop;

import dev.muster.api.ChangeSet;
import dev.muster.manager.state.ChangeSetBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of one pass of a loop.
 *
 * @param changeSets to propose, each accepted or rejected separately; none may rely on another
 * @param nextWakeup when to run again even if nothing is touched. If the pass looked at only a part of the state, this
 *     applies to that part, and an earlier wakeup stays
 */
public record Decision(List<ChangeSet> changeSets, Optional<Instant> nextWakeup) {
    public static final Decision NOTHING = propose(List.of());

    /** Drops the change sets that change nothing. */
    public Decision {
        changeSets = changeSets.stream()
                .filter(changeSet -> changeSet.getChangesCount() > 0)
                .toList();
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
                Stream.concat(changeSets.stream(), Stream.of(changeSet)).toList(), nextWakeup);
    }

    /** The same decision, with a wakeup at this time at the latest. */
    public Decision orWakeAt(Instant instant) {
        return new Decision(changeSets, earlier(nextWakeup, Optional.of(instant)));
    }

    /** The two decisions combined. */
    public Decision and(Decision other) {
        return new Decision(
                Stream.concat(changeSets.stream(), other.changeSets.stream()).toList(),
                earlier(nextWakeup, other.nextWakeup));
    }

    static Optional<Instant> earlier(Optional<Instant> left, Optional<Instant> right) {
        if (left.isEmpty() || right.isEmpty()) {
            return left.or(() -> right);
        }
        return left.get().isBefore(right.get()) ? left : right;
    }
}
