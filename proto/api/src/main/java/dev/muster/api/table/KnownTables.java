package dev.muster.api.table;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.KeptTable;
import dev.muster.api.KnownTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The network tables that an agent already has when it connects to a manager. Immutable. */
public final class KnownTables {
    public static final KnownTables NONE = new KnownTables(Map.of());

    private final Map<String, List<TablePart>> tables;

    private KnownTables(Map<String, List<TablePart>> tables) {
        this.tables = tables;
    }

    /**
     * Collects the tables that have at least one row.
     *
     * @param rows the rows of all tables; the rows of each table are in their {@linkplain TablePart#ORDER order}
     */
    public static KnownTables of(Iterable<Assignment> rows) {
        var tables = new TreeMap<String, List<TablePart>>();
        byNetwork(rows).forEach((network, table) -> tables.put(network, TablePart.cut(table)));
        return new KnownTables(tables);
    }

    private static Map<String, List<Assignment>> byNetwork(Iterable<Assignment> rows) {
        var tables = new TreeMap<String, List<Assignment>>();
        for (var row : rows) {
            network(row)
                    .ifPresent(network -> tables.computeIfAbsent(network, _ -> new ArrayList<>())
                            .add(row));
        }
        return tables;
    }

    private static Optional<String> network(Assignment item) {
        return switch (item.getItemCase()) {
            case PEER -> Optional.of(item.getPeer().getNetworkId());
            case ENDPOINT -> Optional.of(item.getEndpoint().getNetworkId());
            case SERVICE -> Optional.of(item.getService().getNetworkId());
            case TASK,
                    REVISION,
                    SECRET,
                    CONFIG,
                    NETWORK,
                    LOGIN,
                    STORAGE_WORK,
                    CSI_WORK,
                    PROXY,
                    VIRTUAL_HOST,
                    SHARED_IMAGE,
                    LEASE,
                    ITEM_NOT_SET -> Optional.empty();
        };
    }

    /** The digests of the tables, as the agent sends them. */
    public List<KnownTable> messages() {
        return tables.entrySet().stream()
                .map(table -> KnownTable.newBuilder()
                        .setNetworkId(table.getKey())
                        .setDigests(TablePart.digests(table.getValue()))
                        .build())
                .toList();
    }

    /**
     * Completes a set of assignments with the rows that the manager has left out because the agent has them.
     *
     * @param set the whole set, as received
     * @return empty if a resulting table does not match the manager's digest; the manager must then send everything
     */
    public Optional<List<AssignmentsMessage>> complete(List<AssignmentsMessage> set) {
        var kept =
                set.stream().flatMap(message -> message.getKeptList().stream()).toList();
        if (kept.isEmpty()) {
            return Optional.of(set);
        }
        var sent = byNetwork(set.stream()
                .flatMap(message -> message.getChangesList().stream())
                .map(AssignmentChange::getSet)
                .toList());
        var restored = AssignmentsMessage.newBuilder().setType(set.getFirst().getType());
        for (var table : kept) {
            var rows = stay(table);
            if (!leadsTo(table, rows, sent.getOrDefault(table.getNetworkId(), List.of()))) {
                return Optional.empty();
            }
            rows.forEach(
                    row -> restored.addChanges(AssignmentChange.newBuilder().setSet(row)));
        }
        var whole = new ArrayList<AssignmentsMessage>();
        whole.add(restored.build());
        whole.addAll(set);
        return Optional.of(whole);
    }

    private List<Assignment> stay(KeptTable table) {
        var parts = tables.getOrDefault(table.getNetworkId(), List.of());
        var dropped = new HashSet<>(table.getDroppedList());
        var rows = new ArrayList<Assignment>();
        for (int place = 0; place < parts.size(); place++) {
            if (!dropped.contains(place)) {
                rows.addAll(parts.get(place).rows());
            }
        }
        return rows;
    }

    private boolean leadsTo(KeptTable table, List<Assignment> stay, List<Assignment> sent) {
        var known = tables.getOrDefault(table.getNetworkId(), List.of());
        if (table.getDroppedCount() == 0 && sent.isEmpty()) {
            return table.getDigest().equals(TablePart.digest(TablePart.digests(known)));
        }
        var rows = new ArrayList<>(stay);
        rows.addAll(sent);
        rows.sort(TablePart.ORDER);
        return table.getDigest().equals(TablePart.digest(TablePart.digests(TablePart.cut(rows))));
    }
}
