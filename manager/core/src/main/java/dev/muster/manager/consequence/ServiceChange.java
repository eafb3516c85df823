package dev.muster.manager.consequence;

import dev.muster.api.Consequence;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.label.VolumeLabels;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;

/**
 * A service before and after a change.
 *
 * @param before the default instance if it is created
 * @param after the default instance if it is removed
 */
record ServiceChange(String id, Service before, Service after) {
    /** Empty if only its status differs. */
    static Optional<ServiceChange> of(ClusterState before, ClusterState after, String id) {
        var was = living(before, id);
        var now = living(after, id);
        return was.getSpec().equals(now.getSpec()) && was.hasStopped() == now.hasStopped()
                ? Optional.empty()
                : Optional.of(new ServiceChange(id, was, now));
    }

    private static Service living(ClusterState state, String id) {
        return state.service(id).filter(service -> !service.getPendingDelete()).orElse(Service.getDefaultInstance());
    }

    boolean creates() {
        return !before.hasSpec();
    }

    boolean removes() {
        return !after.hasSpec();
    }

    String name() {
        return Names.of(removes() ? before : after);
    }

    Consequence loss(Consequence.Type type, String object, String text) {
        return note(type, object, text).toBuilder().setLoss(true).build();
    }

    /**
     * The loss as one that the request has to accept, unless a label does.
     *
     * @param way how to avoid it, as a sentence without its full stop
     */
    Consequence refused(Consequence loss, String way) {
        return VolumeLabels.accepts(after.getSpec(), loss.getObject())
                ? loss
                : loss.toBuilder().setAccept(loss.getObject()).setAdvice(way).build();
    }

    /** A consequence that takes nothing away. */
    Consequence note(Consequence.Type type, String object, String text) {
        return Consequence.newBuilder()
                .setType(type)
                .setObject(object)
                .setText(text)
                .setService(name())
                .build();
    }
}
