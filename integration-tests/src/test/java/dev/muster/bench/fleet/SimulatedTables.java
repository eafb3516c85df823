package dev.muster.bench.fleet;

import com.google.protobuf.ByteString;
import dev.muster.api.Assignment;
import dev.muster.api.KeptTable;
import dev.muster.api.KnownTable;
import dev.muster.api.table.TablePart;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The network tables of one simulated node. Only the fleet's thread uses this. */
final class SimulatedTables {
    private final SharedRows shared;
    private BitSet held = new BitSet();

    /** The parts of {@link #held}; empty after a change. */
    private Optional<Map<String, List<SharedRows.Part>>> parts = Optional.empty();

    SimulatedTables(SharedRows shared) {
        this.shared = shared;
    }

    /** What the node tells a manager at the start of a session. */
    List<KnownTable> known() {
        return parts().keySet().stream()
                .map(network -> KnownTable.newBuilder()
                        .setNetworkId(network)
                        .setDigests(digests(network))
                        .build())
                .toList();
    }

    private Map<String, List<SharedRows.Part>> parts() {
        if (parts.isEmpty()) {
            parts = Optional.of(shared.cut(held));
        }
        return parts.orElseThrow();
    }

    private ByteString digests(String network) {
        var table = parts().getOrDefault(network, List.of());
        var all = ByteBuffer.allocate(table.size() * TablePart.DIGEST_BYTES);
        table.forEach(part -> part.digest().copyTo(all));
        return ByteString.copyFrom(all.flip());
    }

    void apply(List<SharedRows.Change> changes) {
        for (var change : changes) {
            for (var version : change.versions()) {
                held.clear(version.number());
            }
            change.set().ifPresent(row -> held.set(row.number()));
            parts = Optional.empty();
        }
    }

    /** Applies a complete set. Fails if a table then differs from the manager's. */
    void replace(List<KeptTable> kept, List<SharedRows.Change> changes) {
        var stay = new BitSet();
        for (var table : kept) {
            var known = parts().getOrDefault(table.getNetworkId(), List.of());
            var dropped = new HashSet<>(table.getDroppedList());
            for (int place = 0; place < known.size(); place++) {
                if (!dropped.contains(place)) {
                    for (int row : known.get(place).rows()) {
                        stay.set(row);
                    }
                }
            }
        }
        if (!stay.equals(held)) {
            held = stay;
            parts = Optional.empty();
        }
        apply(changes);
        for (var table : kept) {
            if (!table.getDigest().equals(TablePart.digest(digests(table.getNetworkId())))) {
                throw new IllegalStateException(
                        "the table of network " + table.getNetworkId() + " has another digest than the leader's");
            }
        }
    }

    boolean has(String networkId, String id) {
        return shared.contains(held, networkId + "/" + id);
    }

    Stream<Assignment> rows() {
        return shared.items(held);
    }
}
