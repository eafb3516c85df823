package dev.muster.api.service;

import dev.muster.api.CanaryCounts;
import dev.muster.api.Service;

/** What all parts read from the canary status of a service. Pure. */
public final class Canaries {
    /** The errors of canaries count as a share of at least this many requests. With fewer, one error is more than a percent. */
    public static final int MIN_REQUESTS = 100;

    private Canaries() {}

    public static CanaryCounts sum(CanaryCounts one, CanaryCounts other) {
        return CanaryCounts.newBuilder()
                .setRequests(one.getRequests() + other.getRequests())
                .setErrors(one.getErrors() + other.getErrors())
                .setStableRequests(one.getStableRequests() + other.getStableRequests())
                .setStableErrors(one.getStableErrors() + other.getStableErrors())
                .build();
    }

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
