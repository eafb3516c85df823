package dev.muster.node.backup;

import dev.muster.worker.backup.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The states of one cluster at a target. Each recovery begins a higher epoch, and the earlier one should then fall silent.
 * If it does not, there are two clusters, and only a user knows which is the real one. Pure.
 *
 * @param states oldest first
 */
record StateEpochs(List<Snapshot> states) {
    /** A cluster that runs sends its state four times a day. */
    private static final Duration SILENT_AFTER = Duration.ofDays(1);

    static StateEpochs of(List<Snapshot> snapshots, String clusterId) {
        return new StateEpochs(
                snapshots.stream().filter(one -> one.series().equals(clusterId)).toList());
    }

    /** The last state that an earlier epoch has sent after this one began. */
    Optional<Snapshot> overlapping(String epoch) {
        return states.stream()
                .dropWhile(one -> !epoch(one).equals(epoch))
                .filter(one -> !epoch(one).isEmpty() && epoch(one).compareTo(epoch) < 0)
                .reduce((_, later) -> later);
    }

    /** When another cluster than that of this epoch last sent its state, unless it has fallen silent. */
    Optional<Instant> otherWriterAt(String epoch, Instant now) {
        return Stream.concat(
                        overlapping(epoch).stream(),
                        states.stream().filter(one -> epoch(one).compareTo(epoch) > 0))
                .map(Snapshot::at)
                .filter(at -> Duration.between(at, now).abs().compareTo(SILENT_AFTER) < 0)
                .max(Comparator.naturalOrder());
    }

    /** The states without those of later epochs. */
    List<Snapshot> upTo(String epoch) {
        return states.stream().filter(one -> epoch(one).compareTo(epoch) <= 0).toList();
    }

    /** In hexadecimal digits of a fixed number; empty if the snapshot has no version. */
    static String epoch(Snapshot state) {
        return state.version().getId();
    }
}
