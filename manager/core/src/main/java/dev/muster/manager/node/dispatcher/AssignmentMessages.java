package dev.muster.manager.node.dispatcher;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Cuts a set of changes into messages of bounded size. Pure, except for the numbers that it takes. */
final class AssignmentMessages {
    /** A message is handled by the agent in one go: enough to carry an ordinary change whole. */
    static final int MAX_CHANGES = 1000;

    /**
     * A quarter of what gRPC takes by default. A config alone may have about as much: it then gets a message of its
     * own.
     */
    static final int MAX_BYTES = 1024 * 1024;

    private AssignmentMessages() {}

    static AssignmentChange set(Assignment item) {
        var change = AssignmentChange.newBuilder().setSet(item);
        if (item.getRevision().hasActor()) {
            // Nodes need not know who uses the cluster, or from where.
            change.getSetBuilder().getRevisionBuilder().clearActor();
        }
        return change.build();
    }

    static AssignmentChange remove(ItemKey key) {
        return AssignmentChange.newBuilder().setRemove(key.message()).build();
    }

    /** A set in as many messages as it takes. */
    static List<AssignmentsMessage> of(
            AssignmentsMessage.Type type, List<AssignmentChange> changes, Generations generations) {
        return numbered(type, cut(changes), generations);
    }

    /** At least one message, without type and generation. */
    static List<AssignmentsMessage> cut(Collection<AssignmentChange> changes) {
        var messages = new ArrayList<AssignmentsMessage>();
        var message = AssignmentsMessage.newBuilder();
        int bytes = 0;
        for (var change : changes) {
            int size = change.getSerializedSize();
            if (message.getChangesCount() > 0
                    && (message.getChangesCount() == MAX_CHANGES || bytes + size > MAX_BYTES)) {
                messages.add(message.build());
                message = AssignmentsMessage.newBuilder();
                bytes = 0;
            }
            message.addChanges(change);
            bytes += size;
        }
        messages.add(message.build());
        return messages;
    }

    /** The messages as one set: each with its own generation, all but the last say that more follows. */
    static List<AssignmentsMessage> numbered(
            AssignmentsMessage.Type type, List<AssignmentsMessage> messages, Generations generations) {
        var numbered = new ArrayList<AssignmentsMessage>(messages.size());
        for (var message : messages) {
            numbered.add(message.toBuilder()
                    .setType(type)
                    .setGeneration(generations.next())
                    .setMore(numbered.size() < messages.size() - 1)
                    .build());
        }
        return numbered;
    }
}
