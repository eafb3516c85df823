package dev.muster.manager.monitoring.health;

/**
 * How a service is doing.
 *
 * @param text in a few words, only to be shown: {@code healthy}, {@code starting}, {@code has a paused update}
 */
public record ServiceCondition(Type type, String text) {
    /** The conditions that code tells apart. */
    public enum Type {
        UNMATCHED,
        IN_PROGRESS,
        FAILING,
        FAILED,
        DISMISSED,
        HEALTH_UNKNOWN,
        ROUTE_TROUBLE,
        OTHER
    }

    static final ServiceCondition UNMATCHED = new ServiceCondition(Type.UNMATCHED, "waiting for a matching node");
    static final ServiceCondition IN_PROGRESS = new ServiceCondition(Type.IN_PROGRESS, "in progress");
    static final ServiceCondition FAILING = new ServiceCondition(Type.FAILING, "failing");
    static final ServiceCondition FAILED = new ServiceCondition(Type.FAILED, "failed");
    static final ServiceCondition DISMISSED = new ServiceCondition(Type.DISMISSED, "dismissed after a failure");
    static final ServiceCondition HEALTH_UNKNOWN =
            new ServiceCondition(Type.HEALTH_UNKNOWN, "has a task whose health is unknown");
    static final ServiceCondition ROUTE_TROUBLE =
            new ServiceCondition(Type.ROUTE_TROUBLE, "has a route with a problem");

    public static ServiceCondition other(String text) {
        return new ServiceCondition(Type.OTHER, text);
    }
}
