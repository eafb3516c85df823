package dev.muster.bench.fleet;

import com.google.protobuf.ByteString;
import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentKey;
import dev.muster.api.NetworkPeer;
import dev.muster.api.table.TablePart;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rows of network tables that any simulated node has received. Each is decoded and kept once, and has a number, so
 * that a node needs one bit for it. Only the fleet's thread uses this.
 */
final class SharedRows {
    private static final Assignment ANY_ROW =
            Assignment.newBuilder().setPeer(NetworkPeer.getDefaultInstance()).build();

    /**
     * One version of a row.
     *
     * @param versions all versions with the same key, this one too
     * @param beginsPart whether a {@link TablePart} begins here
     */
    record Row(int number, String network, Assignment item, List<Row> versions, boolean beginsPart) {}

    /** A change of a table: the versions that end, and the one that takes their place. */
    record Change(List<Row> versions, Optional<Row> set) {}

    /** A {@link TablePart}, with the numbers of its rows. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Part(ByteString digest, int[] rows) {}

    private final Map<ByteString, Change> changes = new HashMap<>();
    private final Map<String, List<Row>> versions = new HashMap<>();
    private final Map<Long, Part> parts = new HashMap<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<Row> sorted = new ArrayList<>();

    /** The change with this encoding, if a node has received it before. */
    Optional<Change> known(ByteString encoded) {
        return Optional.ofNullable(changes.get(encoded));
    }

    /** Keeps a change, unless it concerns no table. */
    Optional<Change> add(ByteString encoded, AssignmentChange change) {
        var item = change.getSet();
        var key = change.hasRemove() ? removedKey(change.getRemove()) : key(item);
        if (key.isEmpty()) {
            return Optional.empty();
        }
        var all = versions.computeIfAbsent(key, _ -> new ArrayList<>(2));
        var set = Optional.<Row>empty();
        if (change.hasSet()) {
            boolean begins = TablePart.cut(List.of(ANY_ROW, item)).size() == 2;
            var row = new Row(rows.size(), key.substring(0, key.indexOf('/')).intern(), item, all, begins);
            rows.add(row);
            all.add(row);
            set = Optional.of(row);
        }
        var added = new Change(all, set);
        changes.put(ByteString.copyFrom(encoded.toByteArray()), added);
        return Optional.of(added);
    }

    private static String removedKey(AssignmentKey key) {
        return switch (key.getType()) {
            case NETWORK_PEER, NETWORK_ENDPOINT, NETWORK_SERVICE -> key.getId();
            default -> "";
        };
    }

    private static String key(Assignment item) {
        return switch (item.getItemCase()) {
            case PEER -> item.getPeer().getNetworkId() + "/" + item.getPeer().getNodeId();
            case ENDPOINT ->
                item.getEndpoint().getNetworkId() + "/" + item.getEndpoint().getTaskId();
            case SERVICE ->
                item.getService().getNetworkId() + "/" + item.getService().getServiceId();
            default -> "";
        };
    }

    Stream<Assignment> items(BitSet held) {
        return held.stream().mapToObj(number -> rows.get(number).item());
    }

    /** Whether the rows include one with this key. */
    boolean contains(BitSet held, String key) {
        return versions.getOrDefault(key, List.of()).stream().anyMatch(row -> held.get(row.number()));
    }

    /** The parts of these rows, by network. */
    Map<String, List<Part>> cut(BitSet held) {
        if (sorted.size() < rows.size()) {
            sorted.addAll(rows.subList(sorted.size(), rows.size()));
            sorted.sort(Comparator.comparing(Row::network).thenComparing(Row::item, TablePart.ORDER));
        }
        var tables = new HashMap<String, List<Part>>();
        var part = new ArrayList<Row>();
        for (var row : sorted) {
            if (held.get(row.number())) {
                if (!part.isEmpty()
                        && (row.beginsPart()
                                || !row.network().equals(part.getFirst().network()))) {
                    finish(part, tables);
                }
                part.add(row);
            }
        }
        if (!part.isEmpty()) {
            finish(part, tables);
        }
        return tables;
    }

    private void finish(List<Row> part, Map<String, List<Part>> tables) {
        long hash = 0;
        for (var row : part) {
            hash = Long.rotateLeft((hash + row.number() + 1) * 0x9E3779B97F4A7C15L, 31);
        }
        var shared = parts.computeIfAbsent(
                hash,
                _ -> new Part(
                        TablePart.cut(part.stream().map(Row::item).toList())
                                .getFirst()
                                .digest(),
                        part.stream().mapToInt(Row::number).toArray()));
        tables.computeIfAbsent(part.getFirst().network(), _ -> new ArrayList<>())
                .add(shared);
        part.clear();
    }
}
