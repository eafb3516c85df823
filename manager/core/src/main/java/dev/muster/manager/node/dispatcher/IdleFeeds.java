package dev.muster.manager.node.dispatcher;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets feeds for which nothing urgent differs go on to the newest state, so that none keeps an old one in memory. Only
 * the thread of the dispatcher's updates.
 */
final class IdleFeeds {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** The feeds with changes that can wait, those that have waited longest first. */
    private final SequencedSet<AssignmentFeed> unhurried = new LinkedHashSet<>();

    private final LongSupplier nanoTime;
    private boolean behind;
    private long movedNanos;

    IdleFeeds(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.movedNanos = nanoTime.getAsLong();
    }

    void addUnhurried(AssignmentFeed feed) {
        unhurried.add(feed);
    }

    void tablesChanged() {
        behind = true;
    }

    void moveOn(NetworkTables newest, Supplier<List<AssignmentFeed>> feeds) {
        long now = nanoTime.getAsLong();
        if ((behind || !unhurried.isEmpty()) && now - movedNanos >= PERIOD.toNanos()) {
            int count = Pacing.unhurriedPerSecond(newest.state().nodes().size());
            for (int i = 0; i < count && !unhurried.isEmpty(); i++) {
                unhurried.removeFirst().hurry();
            }
            feeds.get().forEach(feed -> feed.mark(newest, TableChanges.NONE));
            behind = false;
            movedNanos = now;
        }
    }
}
