package dev.muster.manager.consensus.peer;

import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.Meta;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.object.StoredObjects;
import java.util.EnumSet;

/**
 * Finds out from the state what became of a change set whose outcome got lost. Sound because each change can happen at
 * most once: new ids are globally unique, and an update or a deletion names the version it read. Pure.
 */
final class LostProposals {
    /** The status of a change, judging by the current state. */
    private enum Trace {
        /** The object is as the change would leave it. */
        DONE,
        /** The object is as the change found it: the change can still be made. */
        OPEN,
        /** Another change has written the object since, before or after this change. */
        OVERWRITTEN
    }

    private LostProposals() {}

    /**
     * Returns accepted if the whole change set is in the state; refused (so it may be proposed again) if none of it is;
     * and unknown if others have written its objects since.
     *
     * @param state read after the outcome got lost
     */
    static ProposalResult lookUp(ClusterState state, ChangeSet changeSet, String why) {
        var traces = EnumSet.noneOf(Trace.class);
        long newest = 0;
        for (var change : changeSet.getChangesList()) {
            var trace = trace(state, change);
            traces.add(trace);
            if (trace == Trace.DONE) {
                newest = Math.max(newest, version(state, change));
            }
        }
        if (traces.equals(EnumSet.of(Trace.DONE))) {
            return new ProposalResult.Accepted(newest);
        }
        if (traces.equals(EnumSet.of(Trace.OPEN))) {
            return new ProposalResult.Refused("it was lost in transit: " + why);
        }
        return new ProposalResult.Unknown(why);
    }

    private static Trace trace(ClusterState state, Change change) {
        var stored = state.object(StoredObjects.changed(change));
        return switch (change.getAction()) {
            case CREATE -> stored.isPresent() ? Trace.DONE : Trace.OPEN;
            case DELETE -> {
                if (stored.isEmpty()) {
                    yield Trace.DONE;
                }
                yield StoredObjects.meta(stored.get()).getVersion() == change.getVersion()
                        ? Trace.OPEN
                        : Trace.OVERWRITTEN;
            }
            case UPDATE -> {
                if (stored.isEmpty()) {
                    yield Trace.OVERWRITTEN;
                }
                var wanted = StoredObjects.unwrap(change.getObject());
                if (StoredObjects.meta(stored.get()).getVersion()
                        == StoredObjects.meta(wanted).getVersion()) {
                    yield Trace.OPEN;
                }
                var none = Meta.getDefaultInstance();
                yield StoredObjects.withMeta(stored.get(), none).equals(StoredObjects.withMeta(wanted, none))
                        ? Trace.DONE
                        : Trace.OVERWRITTEN;
            }
            case UNRECOGNIZED -> Trace.OVERWRITTEN;
        };
    }

    private static long version(ClusterState state, Change change) {
        return state.object(StoredObjects.changed(change))
                .map(object -> StoredObjects.meta(object).getVersion())
                .orElse(state.version());
    }
}
