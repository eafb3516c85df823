package dev.muster.manager.monitoring.health;

/**
 * How a service is doing.
 *
 * @param text in a few words, only to be shown: {@code healthy}, {@code starting}, {@code has a paused update}
 */
public record ServiceCondition(State state, String text) {
    /** The conditions that code tells apart. */
    public enum State {
        UNMATCHED,
        IN_PROGRESS,
        FAILING,
        FAILED,
        DISMISSED,
        HEALTH_UNKNOWN,
        ROUTE_TROUBLE,
        OTHER
    }

    static final ServiceCondition UNMATCHED = new ServiceCondition(State.UNMATCHED, "waiting for a matching node");
    static final ServiceCondition IN_PROGRESS = new ServiceCondition(State.IN_PROGRESS, "in progress");
    static final ServiceCondition FAILING = new ServiceCondition(State.FAILING, "failing");
    static final ServiceCondition FAILED = new ServiceCondition(State.FAILED, "failed");
    static final ServiceCondition DISMISSED = new ServiceCondition(State.DISMISSED, "dismissed after a failure");
    static final ServiceCondition HEALTH_UNKNOWN =
            new ServiceCondition(State.HEALTH_UNKNOWN, "has a task whose health is unknown");
    static final ServiceCondition ROUTE_TROUBLE =
            new ServiceCondition(State.ROUTE_TROUBLE, "has a route with a problem");

    public static ServiceCondition other(String text) {
        return new ServiceCondition(State.OTHER, text);
    }
}
