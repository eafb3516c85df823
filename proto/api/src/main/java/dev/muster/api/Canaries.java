package dev.muster.api;

/** What all parts read from the canary status of a service. Pure. */
public final class Canaries {
    private Canaries() {}

    /** Whether the current revision is on trial, so that replicas still have the previous one. */
    public static boolean isOpen(Service service) {
        return service.hasCanary() && !service.getCanary().hasPromotedAt();
    }

    /** The service as its replicas are to be: during a trial, with the previous revision. */
    public static Service stable(Service service) {
        return !isOpen(service)
                ? service
                : service.toBuilder()
                        .setSpec(service.getPreviousSpec().toBuilder()
                                .setReplicated(service.getSpec().getReplicated()))
                        .setRevision(service.getPreviousRevision())
                        .clearUpdateStatus()
                        .clearCanary()
                        .build();
    }
}
