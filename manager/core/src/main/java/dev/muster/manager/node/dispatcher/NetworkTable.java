package dev.muster.manager.node.dispatcher;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.manager.state.collection.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One network's table, as the changes that build it from nothing. A large table may be sent to many nodes at the same
 * time, so its messages are built once, and later changes are sent after them. Its parts are also computed once.
 * Otherwise immutable. Any thread.
 */
final class NetworkTable {
    private static final PersistentMap<ItemKey, AssignmentChange> NO_ROWS =
            PersistentMap.rankedBy(key -> key.type().getNumber());

    private final PersistentMap<ItemKey, AssignmentChange> rows;
    private volatile @Nullable Prepared prepared;
    private volatile @Nullable TableParts parts;

    /**
     * The cached messages.
     *
     * @param messages without type and generation
     * @param included the rows in the messages, which are those of an earlier state of the table
     * @param since the rows that have changed since then
     */
    private record Prepared(
            List<AssignmentsMessage> messages,
            PersistentMap<ItemKey, AssignmentChange> included,
            PersistentMap<ItemKey, AssignmentChange> since) {
        Prepared with(ItemKey key, Optional<AssignmentChange> row) {
            var later = row.isPresent()
                    ? since.plus(key, row.get())
                    : included.containsKey(key) ? since.plus(key, AssignmentMessages.remove(key)) : since.minus(key);
            return new Prepared(messages, included, later);
        }
    }

    private NetworkTable(
            PersistentMap<ItemKey, AssignmentChange> rows, @Nullable Prepared prepared, @Nullable TableParts parts) {
        this.rows = rows;
        this.prepared = prepared;
        this.parts = parts;
    }

    static NetworkTable of(Map<ItemKey, Assignment> items) {
        var rows = NO_ROWS;
        for (var item : items.entrySet()) {
            rows = rows.plus(item.getKey(), AssignmentMessages.set(item.getValue()));
        }
        return new NetworkTable(rows, null, null);
    }

    NetworkTable with(Map<ItemKey, AssignmentChange> changes) {
        if (changes.isEmpty()) {
            return this;
        }
        var next = rows;
        var ready = prepared;
        for (var change : changes.entrySet()) {
            var key = change.getKey();
            var row = Optional.of(change.getValue()).filter(AssignmentChange::hasSet);
            next = row.isPresent() ? next.plus(key, row.get()) : next.minus(key);
            ready = ready == null ? null : ready.with(key, row);
        }
        boolean few = ready != null && ready.since().size() <= AssignmentMessages.MAX_CHANGES;
        var cut = parts;
        return new NetworkTable(next, few ? ready : null, cut == null ? null : cut.with(changes.keySet(), next));
    }

    PersistentMap<ItemKey, AssignmentChange> rows() {
        return rows;
    }

    /** Whether the table is large enough to fill messages of its own. */
    boolean large() {
        return rows.size() >= AssignmentMessages.MAX_CHANGES;
    }

    /** The table, split into the parts by which agents report what they have. */
    TableParts parts() {
        var cut = parts;
        if (cut == null) {
            // At worst, two threads compute the same value.
            cut = TableParts.of(rows);
            parts = cut;
        }
        return cut;
    }

    /** The whole table as messages, without type and generation. */
    List<AssignmentsMessage> messages() {
        var ready = prepared;
        if (ready == null) {
            // At worst, two threads compute the same value.
            ready = new Prepared(
                    AssignmentMessages.cut(rows.values()).stream()
                            .map(NetworkTable::compact)
                            .toList(),
                    rows,
                    NO_ROWS);
            prepared = ready;
        }
        var messages = new ArrayList<>(ready.messages());
        if (!ready.since().isEmpty()) {
            messages.addAll(AssignmentMessages.cut(ready.since().values()));
        }
        return messages;
    }

    /**
     * A copy built in one go, so that it is contiguous in memory: it is then written for each node in a fifth of the
     * time.
     */
    private static AssignmentsMessage compact(AssignmentsMessage message) {
        try {
            return AssignmentsMessage.parseFrom(message.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a message that was just written cannot be read", e);
        }
    }
}
