package dev.muster.manager.monitoring.metrics;

import dev.muster.api.Explained;
import dev.muster.api.Task;
import dev.muster.api.TaskStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;

/** Why a task failed, in one word, so that a service has few series. */
enum FailureReason {
    /** The program ended with an error. */
    EXIT,
    OOM,
    HEALTH,
    /** The host is unreachable, or was restarted. */
    NODE_LOST,
    IMAGE,
    MOUNT,
    NETWORK,
    RESOURCES,
    OTHER;

    String label() {
        return LetterCase.lower(name());
    }

    /**
     * The reason for a task that has changed; empty if the change is not a failure. A task that was told to stop never
     * fails.
     */
    static Optional<FailureReason> of(Task before, Task after, ClusterState state) {
        if (TaskStates.ended(before) || TaskStates.stopRequested(before)) {
            return Optional.empty();
        }
        if (TaskStates.failed(after)) {
            return Optional.of(of(after.getStatus()));
        }
        boolean givenUp = !TaskStates.ended(after) && TaskStates.stopRequested(after);
        return givenUp && !after.getNodeId().isEmpty() && NodeEligibility.unreachable(state.node(after.getNodeId()))
                ? Optional.of(NODE_LOST)
                : Optional.empty();
    }

    static FailureReason of(TaskStatus status) {
        if (status.getContainer().getOomKilled()) {
            return OOM;
        }
        return switch (Explained.of(status).code()) {
            case EXITED, PRE_START_FAILED -> EXIT;
            case OUT_OF_MEMORY -> OOM;
            case UNHEALTHY -> HEALTH;
            case HOST_RESTARTED -> NODE_LOST;
            case IMAGE_NOT_FOUND,
                    IMAGE_REFUSED,
                    LOGIN_REFUSED,
                    PULL_LIMIT,
                    REGISTRY_FAILED,
                    IMAGE_FAILED,
                    WRONG_PLATFORM -> IMAGE;
            case MOUNT_FAILED -> MOUNT;
            case NETWORK_FAILED, NO_ADDRESS, PORT_IN_USE -> NETWORK;
            case DISK_FULL -> RESOURCES;
            default -> OTHER;
        };
    }
}
