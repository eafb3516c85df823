package dev.muster.manager.state;

import com.google.protobuf.Message;
import dev.muster.api.Kind;
import dev.muster.api.StoredObject;
import dev.muster.manager.state.object.StoredObjects;
import java.util.function.Consumer;

/**
 * Puts a state together again from the objects of a snapshot, in the order in which {@link #write} gave them. One
 * thread.
 */
public final class ClusterStateLoader {
    private final ClusterState known;
    private ClusterState state = ClusterState.EMPTY;

    public ClusterStateLoader() {
        this(ClusterState.EMPTY);
    }

    /**
     *
     * @param known the state that is already in memory: an object that is the same there is not kept twice, so that a
     *     manager that was away for a while does not need room for two states
     */
    public ClusterStateLoader(ClusterState known) {
        this.known = known;
    }

    /** Gives every object of the state, kinds in order, so that revisions come before the tasks that name them. */
    public static void write(ClusterState state, Consumer<StoredObject> out) {
        for (var kind : Kind.values()) {
            for (Message object : state.objects(kind).values()) {
                out.accept(StoredObjects.wrap(object));
            }
        }
    }

    public ClusterStateLoader add(StoredObject stored) {
        var read = StoredObjects.unwrap(stored);
        var key = StoredObjects.key(read);
        state = state.with(key, known.object(key).filter(read::equals).orElse(read));
        return this;
    }

    /** The whole state, at the version it had. */
    public ClusterState load(long version) {
        UpgradeGate.requireKnownLevel(state);
        return state.withVersion(version);
    }
}
