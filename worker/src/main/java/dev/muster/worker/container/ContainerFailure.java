package dev.muster.worker.container;

import dev.muster.api.Task;

/** A user's request for a container cannot be carried out. The message is for the user. */
public final class ContainerFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The kind of failure. */
    public enum Kind {
        /** There is no such container, or no such file in it. */
        NOT_FOUND,
        /** The request is invalid, or matches several containers. */
        INVALID,
        /** The request is not possible in the container's current state. */
        CONFLICT,
        /** The target of the request is protected against changes. */
        FORBIDDEN,
        /** No container on this node supports the request. */
        UNSUPPORTED
    }

    private final Kind kind;

    public ContainerFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    static ContainerFailure invalid(String message) {
        return new ContainerFailure(Kind.INVALID, message);
    }

    static ContainerFailure conflict(String message) {
        return new ContainerFailure(Kind.CONFLICT, message);
    }

    public static ContainerFailure notRunning(TaskContainer container) {
        return conflict("container " + container.id() + " is not running");
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Refuses an operation that a service's container does not support.
     *
     * @param instead the equivalent command for a service
     */
    public static ContainerFailure ofService(Task task, String instead) {
        return new ContainerFailure(
                Kind.UNSUPPORTED,
                "not supported: this container belongs to service " + task.getServiceName() + ": use '" + instead
                        + "'");
    }
}
