package dev.muster.manager.node.dispatcher;

import dev.muster.api.AssignmentChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The network tables that one agent has been sent, and the changes that bring them up to date. All agents share the
 * changes of a table, so noting them costs the same however many they are. Not thread-safe.
 */
final class SentTables {
    private final String nodeId;
    private SortedSet<TableId> tables = new TreeSet<>();
    private final SortedMap<TableId, Backlog> backlogs = new TreeMap<>();

    /** Tables whose changes are not followed until the next send: the node has left them, or is too far behind. */
    private final Set<TableId> dropped = new TreeSet<>();

    private boolean membershipMarked;

    /** Whether the backlogs are a reason to send. Otherwise they go along with the next set. */
    private boolean urgent;

    /** The unsent changes of one table, oldest first. */
    private static final class Backlog {
        private final List<Collection<AssignmentChange>> steps = new ArrayList<>();
        private int rows;
    }

    SentTables(String nodeId) {
        this.nodeId = nodeId;
    }

    /** Adds all of the node's tables to its first set. */
    void addAll(NetworkTables target, FullAssignments set) {
        tables = TableId.of(target.state(), nodeId);
        tables.forEach(table -> set.add(table.networkId(), target.of(table)));
    }

    /** The node may have entered or left a network. */
    void markMembership(NetworkTables target) {
        membershipMarked = true;
        var next = TableId.of(target.state(), nodeId);
        tables.stream().filter(table -> !next.contains(table)).forEach(this::drop);
    }

    void mark(NetworkTables target, TableChanges all) {
        var changes = all.tables();
        for (var table : changes.size() < tables.size() ? changes.keySet() : tables) {
            var step = changes.get(table);
            if (step != null && tables.contains(table) && !dropped.contains(table)) {
                var backlog = backlogs.computeIfAbsent(table, _ -> new Backlog());
                backlog.steps.add(step.values());
                backlog.rows += step.size();
                urgent |= !all.unhurried().contains(table);
                // Removing all rows and sending them again takes twice the size of the table.
                if (backlog.rows > AssignmentMessages.MAX_CHANGES
                        && backlog.rows > 2 * target.of(table).rows().size()) {
                    drop(table);
                }
            }
        }
    }

    private void drop(TableId table) {
        dropped.add(table);
        backlogs.remove(table);
    }

    boolean marked() {
        return membershipMarked || urgent || !dropped.isEmpty();
    }

    /** Marks the changes that could wait. */
    void hurry() {
        urgent = !backlogs.isEmpty();
    }

    /** Adds the changes that lead from the sent tables to the target. They count as sent from now on. */
    void take(NetworkTables sent, NetworkTables target, List<AssignmentChange> changes) {
        backlogs.values().forEach(backlog -> backlog.steps.forEach(changes::addAll));
        for (var table : dropped) {
            sent.of(table).rows().keySet().forEach(key -> changes.add(AssignmentMessages.remove(key)));
        }
        var next = membershipMarked ? TableId.of(target.state(), nodeId) : tables;
        if (membershipMarked || !dropped.isEmpty()) {
            for (var table : next) {
                if (!tables.contains(table) || dropped.contains(table)) {
                    changes.addAll(target.of(table).rows().values());
                }
            }
        }
        tables = next;
        backlogs.clear();
        dropped.clear();
        membershipMarked = false;
        urgent = false;
    }
}
