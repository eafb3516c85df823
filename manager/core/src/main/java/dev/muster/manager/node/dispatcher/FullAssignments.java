package dev.muster.manager.node.dispatcher;

import com.google.protobuf.ByteString;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.KeptTable;
import dev.muster.api.KnownTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the messages with an agent's complete assignments, except for what it already has. One thread; one use. */
final class FullAssignments {
    private final List<AssignmentChange> changes = new ArrayList<>();
    private final List<AssignmentsMessage> large = new ArrayList<>();
    private final List<KeptTable> kept = new ArrayList<>();

    /** The digests of what the agent has of each network's table. */
    private final Map<String, ByteString> known;

    /**
     * @param known the digests of the network tables that the agent already has
     */
    FullAssignments(List<AssignmentChange> nodeItems, List<KnownTable> known) {
        changes.addAll(nodeItems);
        this.known = known.stream()
                .collect(Collectors.toMap(KnownTable::getNetworkId, KnownTable::getDigests, (_, last) -> last));
    }

    /** Adds a network that the node is in. */
    void add(String networkId, NetworkTable table) {
        var has = known.get(networkId);
        if (has != null) {
            var difference = table.parts().from(has);
            // Otherwise the shared messages with the whole table are cheaper.
            if (difference.missing().size() <= table.rows().size() / 2) {
                difference.missing().forEach(row -> changes.add(AssignmentMessages.set(row)));
                kept.add(difference.kept().setNetworkId(networkId).build());
                return;
            }
        }
        if (table.large()) {
            large.addAll(table.messages());
        } else {
            changes.addAll(table.rows().values());
        }
    }

    /** At least one message, without type and generation. */
    List<AssignmentsMessage> messages() {
        var messages = AssignmentMessages.cut(changes);
        messages.set(0, messages.getFirst().toBuilder().addAllKept(kept).build());
        messages.addAll(large);
        return messages;
    }
}
