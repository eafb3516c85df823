package dev.muster.manager.node.dispatcher;

import com.google.protobuf.ByteString;
import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentKey;
import dev.muster.api.KeptTable;
import dev.muster.api.table.TablePart;
import dev.muster.manager.state.collection.PersistentMap;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One network's table, split into the parts by which agents report what they have. A change rebuilds only the parts
 * that it affects. Immutable, except for cached values. Any thread.
 */
final class TableParts {
    /** A key that sorts before every row. */
    private static final ItemKey START = new ItemKey(AssignmentKey.Type.TASK, "");

    private static final PersistentMap<ItemKey, TablePart> NONE =
            PersistentMap.rankedBy(key -> key.type().getNumber());

    /** Each part's key is at or before its first row, and after all rows of earlier parts. */
    private final PersistentMap<ItemKey, TablePart> parts;

    private volatile @Nullable Digests digests;

    /** The digests, which are the same for all agents. */
    private record Digests(ByteString all, ByteString table, Set<ByteString> each) {}

    /**
     * The difference between what an agent has and this table.
     *
     * @param missing the rows that are not in the parts that the agent keeps
     */
    record Difference(KeptTable.Builder kept, List<Assignment> missing) {}

    private TableParts(PersistentMap<ItemKey, TablePart> parts) {
        this.parts = parts;
    }

    static TableParts of(PersistentMap<ItemKey, AssignmentChange> rows) {
        return new TableParts(cut(NONE, START, rows));
    }

    /**
     * The parts of the table after changes.
     *
     * @param changed the keys of rows that were added, removed or changed
     * @param rows all rows after the changes
     */
    TableParts with(Collection<ItemKey> changed, PersistentMap<ItemKey, AssignmentChange> rows) {
        var next = parts;
        var left = new TreeSet<>(changed);
        while (!left.isEmpty()) {
            var key = left.removeFirst();
            var before = next.headMap(key);
            var behind = next.tailMap(key).minus(key);
            var from = before.isEmpty() ? START : before.lastKey();
            var affected = rows.tailMap(from);
            next = cut(
                    next.minus(from).minus(key),
                    from,
                    behind.isEmpty() ? affected : affected.headMap(behind.firstKey()));
            // The new parts already have the other changes in their range.
            (behind.isEmpty() ? left : left.headSet(behind.firstKey())).clear();
        }
        return new TableParts(next);
    }

    private static PersistentMap<ItemKey, TablePart> cut(
            PersistentMap<ItemKey, TablePart> others, ItemKey from, PersistentMap<ItemKey, AssignmentChange> rows) {
        var next = others;
        boolean first = true;
        for (var part : TablePart.cut(
                rows.values().stream().map(AssignmentChange::getSet).toList())) {
            next = next.plus(first ? from : ItemKey.of(part.rows().getFirst()), part);
            first = false;
        }
        return next;
    }

    Collection<TablePart> all() {
        return parts.values();
    }

    /**
     * The difference to send to an agent.
     *
     * @param known the digests of the parts that it has
     */
    Difference from(ByteString known) {
        var own = digests();
        var kept = KeptTable.newBuilder().setDigest(own.table());
        if (known.equals(own.all())) {
            return new Difference(kept, List.of());
        }
        var stay = new HashSet<ByteString>();
        for (int place = 0; place < known.size() / TablePart.DIGEST_BYTES; place++) {
            int begin = place * TablePart.DIGEST_BYTES;
            var digest = known.substring(begin, begin + TablePart.DIGEST_BYTES);
            if (!own.each().contains(digest) || !stay.add(digest)) {
                kept.addDropped(place);
            }
        }
        var missing = parts.values().stream()
                .filter(part -> !stay.contains(part.digest()))
                .flatMap(part -> part.rows().stream())
                .toList();
        return new Difference(kept, missing);
    }

    private Digests digests() {
        var made = digests;
        if (made == null) {
            // At worst, two threads compute the same value.
            var all = TablePart.digests(parts.values());
            var each = parts.values().stream().map(TablePart::digest).collect(Collectors.toSet());
            made = new Digests(all, TablePart.digest(all), each);
            digests = made;
        }
        return made;
    }
}
