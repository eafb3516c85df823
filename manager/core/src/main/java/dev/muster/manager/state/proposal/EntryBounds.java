package dev.muster.manager.state.proposal;

import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.object.StoredObjects;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** How much one log entry may hold. Pure. */
public final class EntryBounds {

    /** The bytes that an entry adds around its change sets: format, fence, and a tag and length for each. */
    private static final int ENTRY_OVERHEAD = 64;

    private static final int CHANGE_SET_OVERHEAD = 8;
    private static final int MAX_SHOWN = 3;

    /** The speed of a slow link between managers, or of managers that are very busy. */
    private static final int SLOW_BYTES_PER_MILLI = 250;

    private EntryBounds() {}

    /** Bytes that the change set takes in an entry. */
    public static int bytes(ChangeSet changeSet) {
        return changeSet.getSerializedSize() + CHANGE_SET_OVERHEAD;
    }

    /** Bytes that change sets may take together. */
    public static int limit() {
        return Proposer.MAX_ENTRY_BYTES - ENTRY_OVERHEAD;
    }

    /** The time that a timeout has to add for sending, sealing and storing these change sets. */
    public static Duration transferTime(List<ChangeSet> changeSets) {
        return Duration.ofMillis(
                changeSets.stream().mapToLong(EntryBounds::bytes).sum() / SLOW_BYTES_PER_MILLI);
    }

    public static boolean tooLarge(ChangeSet changeSet) {
        return bytes(changeSet) > limit();
    }

    /** The refusal, which names the largest objects. */
    public static ProposalResult.TooLarge refusal(ChangeSet changeSet) {
        var largest = changeSet.getChangesList().stream()
                .sorted(Comparator.comparingInt(Change::getSerializedSize).reversed())
                .limit(MAX_SHOWN)
                .map(EntryBounds::describe)
                .toList();
        return new ProposalResult.TooLarge(bytes(changeSet), limit(), List.copyOf(largest));
    }

    private static String describe(Change change) {
        if (!change.hasObject()) {
            return change.getId() + " (" + change.getSerializedSize() + " bytes)";
        }
        var object = StoredObjects.unwrap(change.getObject());
        var name = StoredObjects.uniqueName(object);
        return StoredObjects.key(object) + (name.isEmpty() ? "" : " " + name) + " (" + change.getSerializedSize()
                + " bytes)";
    }
}
