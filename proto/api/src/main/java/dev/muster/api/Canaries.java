package dev.muster.api;

/** What all parts read from the canary status of a service. Pure. */
public final class Canaries {
    private Canaries() {}

    /** Whether the current revision is on trial, so that replicas still have the previous one. */
    public static boolean isOpen(Service service) {
        return service.hasCanary() && !service.getCanary().hasPromotedAt();
    }
}
