package dev.muster.manager.monitoring.metrics;

import dev.muster.api.Reason;

/** What keeps a task waiting for a node, in one word. */
enum WaitingReason {
    RESOURCES,
    CONSTRAINT,
    PORT,
    PLATFORM,
    /** The task waits for the node that has its data. */
    VOLUME,
    OTHER;

    static WaitingReason of(Reason.Code code) {
        return switch (code) {
            case RESOURCES -> RESOURCES;
            case CONSTRAINTS -> CONSTRAINT;
            case PORT_IN_USE -> PORT;
            case WRONG_PLATFORM -> PLATFORM;
            case VOLUME_HELD, VOLUME_ELSEWHERE, WRONG_DATA, SECOND_WRITER -> VOLUME;
            default -> OTHER;
        };
    }
}
