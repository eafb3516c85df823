package dev.muster.manager.node.dispatcher;

import dev.muster.api.Node;
import dev.muster.host.DurationText;
import dev.muster.manager.state.ProposalResult;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;

/** The errors that agents get, and their gRPC status codes. Pure. */
final class DispatcherStatus {
    /** Names the leader's HOST:PORT, if it is known, to an agent that asked another manager. */
    static final Metadata.Key<String> LEADER = Metadata.Key.of("muster-leader", Metadata.ASCII_STRING_MARSHALLER);

    private DispatcherStatus() {}

    /** FAILED_PRECONDITION: try the leader named in the trailer, or any other manager. */
    static StatusRuntimeException notLeader(Optional<String> leader) {
        var trailers = new Metadata();
        leader.ifPresent(address -> trailers.put(LEADER, address));
        return Status.FAILED_PRECONDITION
                .withDescription(leader.map(address -> "this manager is not the leader; the leader is " + address)
                        .orElse("this manager is not the leader"))
                .asRuntimeException(trailers);
    }

    /** ABORTED: register again. Not NOT_FOUND, which tells an agent that its node was removed. */
    static StatusRuntimeException unknownSession(String sessionId) {
        return Status.ABORTED
                .withDescription("session " + (sessionId.isEmpty() ? "(none)" : sessionId) + " is not known")
                .asRuntimeException();
    }

    /** NOT_FOUND: the node was removed from the cluster. */
    static StatusRuntimeException unknownNode(String nodeId) {
        return Status.NOT_FOUND
                .withDescription("node " + nodeId + " was removed from the cluster: leave, and join again")
                .asRuntimeException();
    }

    /** FAILED_PRECONDITION, after which agents of all versions try again within a second. */
    static StatusRuntimeException otherHost(Node node) {
        return Status.FAILED_PRECONDITION
                .withDescription("node " + node.getId() + " may still run at "
                        + node.getStatus().getAddress() + ": waiting for that session to end")
                .asRuntimeException();
    }

    /** ALREADY_EXISTS: the host is a clone, and must stop acting as the node. */
    static StatusRuntimeException cloned(Node node, String address) {
        return Status.ALREADY_EXISTS
                .withDescription("this host (" + address + ") is a clone of node " + node.getId() + " at "
                        + node.getStatus().getAddress()
                        + ". To make it a new node, run 'muster swarm leave --force' here, remove its copies of the volumes, and join again."
                        + " That does not affect the original")
                .asRuntimeException();
    }

    /** PERMISSION_DENIED: the agent keeps its tasks, shows the reason, and tries again later. */
    static StatusRuntimeException tooOld(String why) {
        return Status.PERMISSION_DENIED.withDescription(why).asRuntimeException();
    }

    /** RESOURCE_EXHAUSTED: try again later. */
    static StatusRuntimeException tooOften(String nodeId, String action) {
        return Status.RESOURCE_EXHAUSTED
                .withDescription("node " + nodeId + " " + action + " too often: at most " + RegistrationLimit.MAX
                        + " times in " + DurationText.exact(RegistrationLimit.WINDOW))
                .asRuntimeException();
    }

    /** UNAVAILABLE: try again after a pause. */
    static StatusRuntimeException busy() {
        return Status.UNAVAILABLE
                .withDescription("the leader is busy with the registrations of other nodes")
                .asRuntimeException();
    }

    /** ABORTED: this session or stream is over because a newer one took its place, or its heartbeats stopped. */
    static StatusRuntimeException over(String why) {
        return Status.ABORTED.withDescription(why).asRuntimeException();
    }

    static StatusRuntimeException invalid(String what) {
        return Status.INVALID_ARGUMENT.withDescription(what).asRuntimeException();
    }

    /** For a proposal that was not accepted. UNAVAILABLE: send the same again. */
    static StatusRuntimeException of(ProposalResult result, Optional<String> leader) {
        return switch (result) {
            case ProposalResult.NotLeader _ -> notLeader(leader);
            case ProposalResult.Rejected _, ProposalResult.Unknown _, ProposalResult.Refused _ ->
                Status.UNAVAILABLE.withDescription(result.message()).asRuntimeException();
            case ProposalResult.TooLarge _ ->
                Status.INVALID_ARGUMENT.withDescription(result.message()).asRuntimeException();
            case ProposalResult.Accepted _ ->
                throw new IllegalArgumentException("an accepted proposal is not a" + " failure");
        };
    }
}
