package dev.muster.manager.service.revision;

import dev.muster.api.CanaryStatus;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateStatus;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Replicas;
import java.time.Instant;
import java.util.Optional;

/** How changes of a service begin, continue and end the trial of a revision with canaries. Pure. */
public final class CanaryTrial {
    private CanaryTrial() {}

    /**
     * The changed service with its trial. While the old tasks serve or stand by, their spec stays the target of a
     * rollback, and scaling outlasts that rollback. A service that has no tasks gets its trial too: it begins with them.
     *
     * @param next with its new spec and revision, and with the spec that a rollback would otherwise return to
     */
    static Service after(Service stored, Service next, Instant now) {
        var settings = CanarySpec.LABEL.of(next.getSpec());
        if (settings.isEmpty() && !stored.hasCanary()) {
            return next;
        }
        boolean open = Canaries.isOpen(stored);
        var service = next.toBuilder();
        boolean replaces = Dirtiness.replacesAll(stored.getSpec(), next.getSpec());
        if (open || (!replaces && stored.getCanary().hasKeepUntil())) {
            service.setPreviousSpec(stored.getPreviousSpec()).setPreviousRevision(stored.getPreviousRevision());
            if (!replaces && Replicas.of(stored.getSpec()) != Replicas.of(next.getSpec())) {
                service.getPreviousSpecBuilder().setReplicated(next.getSpec().getReplicated());
            }
        }
        if (!replaces) {
            return open ? continued(service, settings, now) : service.build();
        }
        service.clearRejected()
                .addAllRejected(Rejections.leavingTrial(stored, now).getRejectedList());
        if (settings.isEmpty() || !Dirtiness.replacesAll(service.getPreviousSpec(), next.getSpec())) {
            return service.clearCanary().build();
        }
        service.setCanary(CanaryStatus.newBuilder().setRun(next.getRevision()));
        return configured(service, settings.get(), now);
    }

    /** A change that needs no other canaries. Removing the label promotes them. */
    private static Service continued(Service.Builder service, Optional<CanarySpec> settings, Instant now) {
        return settings.isPresent() ? configured(service, settings.get(), now) : promoted(service.build(), now);
    }

    private static Service configured(Service.Builder service, CanarySpec settings, Instant now) {
        var status = service.getCanaryBuilder()
                .setTasks(tasks(service.getSpec(), settings))
                .clearWaitsForPerson()
                .clearTrafficPercent();
        settings.trafficPercent().ifPresent(status::setTrafficPercent);
        return service.setUpdateStatus(updating(service.build(), now)).build();
    }

    /** How many canaries the service needs: at most one for each replica. */
    public static int tasks(ServiceSpec spec, CanarySpec settings) {
        return (int) Math.min(settings.tasks().orElse(CanarySpec.MAX_TASKS), Replicas.of(spec));
    }

    /** The service after the promotion of its canaries. The canary loop then gives them their slots. */
    public static Service promoted(Service service, Instant now) {
        var status = service.getCanary().toBuilder()
                .setPromotedAt(Timestamps.of(now))
                .clearPromotesAt()
                .clearWaitsForPerson();
        CanarySpec.LABEL
                .of(service.getSpec())
                .flatMap(CanarySpec::keep)
                .ifPresent(keep -> status.setKeepUntil(Timestamps.of(now.plus(keep))));
        return service.toBuilder()
                .setCanary(status)
                .setUpdateStatus(updating(service, now))
                .build();
    }

    public static UpdateStatus.Builder updating(Service service, Instant now) {
        return UpdateStatus.newBuilder()
                .setState(UpdateStatus.State.UPDATING)
                .setStartedAt(
                        service.hasUpdateStatus() ? service.getUpdateStatus().getStartedAt() : Timestamps.of(now))
                .setMessage("update in progress");
    }
}
