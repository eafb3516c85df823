package dev.muster.manager.state.write;

import dev.muster.api.Actor;
import dev.muster.pki.Caller;
import java.util.Optional;

/**
 * The actor in whose name a thread requests changes: set once, where a request comes in, and read where changes are
 * written.
 */
public final class CurrentActor {
    private static final ScopedValue<Optional<Actor>> CURRENT = ScopedValue.newInstance();

    private CurrentActor() {}

    /** Does the work in the name of somebody. */
    public static <T, X extends Throwable> T as(Actor actor, ScopedValue.CallableOp<T, X> work) throws X {
        return ScopedValue.where(CURRENT, Optional.of(actor)).call(work);
    }

    /** Does a step of a request in nobody's name, so that it gets no audit entry. */
    public static void asCluster(Runnable work) {
        ScopedValue.where(CURRENT, Optional.empty()).run(work);
    }

    /**
     * The current actor: a user over HTTP, or a joining node over gRPC. Nodes that belong to the cluster count as the
     * cluster itself: their requests follow from other changes.
     */
    public static Optional<Actor> current() {
        return CURRENT.isBound()
                ? CURRENT.get()
                : Caller.known().filter(caller -> caller.identity().isEmpty()).map(CurrentActor::newNode);
    }

    private static Actor newNode(Caller caller) {
        return Actor.newBuilder()
                .setName("new node")
                .setAddress(caller.address())
                .build();
    }
}
