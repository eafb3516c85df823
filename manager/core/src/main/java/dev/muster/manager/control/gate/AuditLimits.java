package dev.muster.manager.control.gate;

import dev.muster.api.AuditEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Limits the audit entries for reads and failures, of which a program can cause any number. Any thread. */
final class AuditLimits {
    /** For each caller and category. More than a person causes, and little for Raft. */
    static final int MAX_PER_MINUTE = 30;

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Proxies and monitors read the same things every few seconds. */
    private static final Duration BETWEEN_READS = Duration.ofHours(1);

    private static final int MAX_REMEMBERED = 5000;

    private record Source(String user, AuditEntry.Category category) {}

    private record Count(Instant since, int entries) {}

    private final SequencedMap<AuditEntry, Instant> recorded = new LinkedHashMap<>();
    private final SequencedMap<Source, Count> counts = new LinkedHashMap<>();

    /** Whether the same entry was recorded a short time ago. */
    synchronized boolean isRepeated(AuditEntry entry, Instant now) {
        var last = recorded.get(entry);
        var interval = entry.getCategory() == AuditEntry.Category.READ ? BETWEEN_READS : MINUTE;
        return last != null && now.isBefore(last.plus(interval));
    }

    /** What to record: the entry, nothing, or once a minute an entry that says that others are left out. */
    synchronized Optional<AuditEntry> admit(AuditEntry entry, Instant now) {
        if (isRepeated(entry, now)) {
            return Optional.empty();
        }
        var source = new Source(entry.getActor().getName(), entry.getCategory());
        var count = counts.get(source);
        if (count == null || !now.isBefore(count.since().plus(MINUTE))) {
            count = new Count(now, 0);
        }
        if (count.entries() > MAX_PER_MINUTE) {
            return Optional.empty();
        }
        remember(counts, source, new Count(count.since(), count.entries() + 1));
        if (count.entries() == MAX_PER_MINUTE) {
            return Optional.of(entry.toBuilder()
                    .setDetail("more than " + MAX_PER_MINUTE + " such calls: the rest of this minute is not recorded")
                    .build());
        }
        remember(recorded, entry, now);
        return Optional.of(entry);
    }

    private static <K, V> void remember(SequencedMap<K, V> map, K key, V value) {
        map.putLast(key, value);
        if (map.size() > MAX_REMEMBERED) {
            map.pollFirstEntry();
        }
    }
}
