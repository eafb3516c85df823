package dev.muster.manager.scheduler;

import dev.muster.api.ChangeSet;
import dev.muster.api.Explained;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.ChangeSetBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Writes into tasks why they wait, where they do not say so already. Where only numbers in the text changed ("on 4999
 * nodes"), it is refreshed after a delay that grows with the number of tasks to write. Mutable, for one pass.
 */
final class WaitingReasons {
    /** Tasks in one change set. */
    private static final int CHUNK = 200;

    /** Limits refreshed numbers to a hundred writes per second and group. */
    private static final Duration PAUSE_PER_TASK = Duration.ofMillis(10);

    private final Instant now;
    private final String origin;
    private final List<ChangeSet> changeSets;
    private Decision review = Decision.NOTHING;

    /** @param changeSets the list to which the changes are added */
    WaitingReasons(Instant now, String origin, List<ChangeSet> changeSets) {
        this.now = now;
        this.origin = origin;
        this.changeSets = changeSets;
    }

    /** Writes the reason into at most {@code limit} of the tasks, and returns how many it wrote. */
    int explain(List<Task> tasks, Explained reason, int limit) {
        var pause = PAUSE_PER_TASK.multipliedBy(tasks.size());
        var changes = new ChangeSetBuilder(now, origin);
        int written = 0;
        for (var task : tasks) {
            if (written == limit) {
                break;
            }
            if (!needsWrite(task, reason, pause)) {
                continue;
            }
            written++;
            changes.update(task.toBuilder()
                    .setStatus(reason.into(task.getStatus().toBuilder()).setTimestamp(Timestamps.of(now)))
                    .build());
            if (changes.size() == CHUNK) {
                changeSets.add(changes.build());
                changes = new ChangeSetBuilder(now, origin);
            }
        }
        changeSets.add(changes.build());
        return written;
    }

    /** When the numbers that are still out of date are to be refreshed. */
    Optional<Instant> nextReview() {
        return review.nextWakeup();
    }

    private boolean needsWrite(Task task, Explained reason, Duration pause) {
        var known = Explained.of(task);
        if (known.equals(reason)) {
            return false;
        }
        if (!known.reason().equals(reason.reason())
                || !withoutNumbers(known.text()).equals(withoutNumbers(reason.text()))) {
            return true;
        }
        var due = Timestamps.instant(task.getStatus().getTimestamp()).plus(pause);
        if (due.isAfter(now)) {
            review = review.orWakeAt(due);
            return false;
        }
        return true;
    }

    private static String withoutNumbers(String text) {
        var rest = new StringBuilder(text.length());
        text.chars().filter(c -> (c < '0' || c > '9') && c != '.').forEach(c -> rest.append((char) c));
        return rest.toString();
    }
}
