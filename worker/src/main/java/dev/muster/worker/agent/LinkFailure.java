package dev.muster.worker.agent;

import dev.muster.api.FeatureLevel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;

/** A connection to a manager has ended or could not be established. The message names the manager and the reason. */
public final class LinkFailure extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final Metadata.Key<String> LEADER =
            Metadata.Key.of("muster-leader", Metadata.ASCII_STRING_MARSHALLER);

    private final Status.Code code;
    private final Optional<String> leader;
    private final boolean registering;

    private LinkFailure(
            String message, Status.Code code, Optional<String> leader, boolean registering, Throwable cause) {
        super(message, cause);
        this.code = code;
        this.leader = leader;
        this.registering = registering;
    }

    LinkFailure(String message) {
        super(message);
        this.code = Status.Code.UNAVAILABLE;
        this.leader = Optional.empty();
        this.registering = false;
    }

    /** The failure of a call to the manager at this address. */
    public static LinkFailure of(String manager, Throwable thrown) {
        var status = Status.fromThrowable(thrown);
        var trailers = Status.trailersFromThrowable(thrown);
        var leader = Optional.ofNullable(trailers).map(found -> found.get(LEADER));
        var description = String.valueOf(status.getDescription());
        // The first line has the reason; the other lines describe gRPC's pipeline.
        var reason = status.getDescription() == null
                ? status.getCode().name()
                : description.lines().findFirst().orElse("");
        // Every release since the last one has all calls that an agent makes.
        var message = status.getCode() == Status.Code.UNIMPLEMENTED
                ? FeatureLevel.tooOld("manager " + manager)
                : "manager " + manager + ": " + reason + root(thrown);
        return new LinkFailure(message, status.getCode(), leader, false, thrown);
    }

    /** Marks this as a registration failure. In other calls, NOT_FOUND means that the session is over. */
    LinkFailure whileRegistering() {
        return new LinkFailure(String.valueOf(getMessage()), code, leader, true, this);
    }

    /** The root cause of gRPC's "io exception", such as a refused connection. */
    private static String root(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.equals(thrown) || cause instanceof StatusRuntimeException || cause.getMessage() == null
                ? ""
                : " (" + cause.getMessage() + ")";
    }

    /** The address of the manager to ask instead, if this one said so. */
    Optional<String> leader() {
        return leader;
    }

    /** The manager answers, but does not lead: another does, or will soon. */
    boolean electing() {
        return code == Status.Code.FAILED_PRECONDITION;
    }

    /** The call may never have reached the manager. */
    boolean unanswered() {
        return code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED;
    }

    /** The manager is from before the last release. */
    boolean tooOld() {
        return code == Status.Code.UNIMPLEMENTED;
    }

    /** This node was removed from the cluster. It never comes back under its id. */
    boolean removed() {
        return registering && code == Status.Code.NOT_FOUND;
    }

    /** Another host is this node. */
    boolean cloned() {
        return registering && code == Status.Code.ALREADY_EXISTS;
    }

    /** The managers refuse this node: it was removed, is a clone, or its certificate is not valid. */
    boolean refused() {
        return registering
                && switch (code) {
                    case NOT_FOUND, ALREADY_EXISTS, PERMISSION_DENIED, UNAUTHENTICATED -> true;
                    default -> false;
                };
    }
}
