package dev.muster.manager.route.certificates;

import com.google.protobuf.Message;
import dev.muster.api.ChangeSet;
import dev.muster.api.Meta;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Proposer;
import dev.muster.manager.state.StoredObjects;
import java.time.InstantSource;
import java.util.Optional;

/** Writes certificates and issuers. Any thread. */
record CertificateStore(ClusterStates states, Proposer proposer, InstantSource clock) {
    /** A change was not accepted, as when the term has ended or the managers' disks are full. */
    static final class NotStored extends RuntimeException {
        NotStored(String why) {
            super(why);
        }
    }

    ChangeSetBuilder changes() {
        return new ChangeSetBuilder(clock.instant(), "certificates");
    }

    ChangeSet change(Message object) {
        return (StoredObjects.meta(object).getVersion() == 0
                        ? changes().create(object)
                        : changes().update(object))
                .build();
    }

    /** Writes an object unless it is unchanged, and returns its new meta. */
    Meta put(Message object) {
        var key = StoredObjects.key(object);
        if (!states.current().object(key).equals(Optional.of(object))) {
            var result = proposer.propose(change(object));
            if (!result.accepted()) {
                throw new NotStored(result.message());
            }
        }
        return StoredObjects.meta(states.current().object(key).orElseThrow());
    }
}
