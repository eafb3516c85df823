package dev.muster.manager.consensus.raft;

import dev.muster.pki.PeerIdentity;
import dev.muster.pki.RevokedNodes;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Checks every call on the Raft port, and every message of an open stream, against the current set of managers. The
 * handshake checks this only when a connection is made, and connections last for months. Only calls between members are
 * allowed: Ratis' client and admin services are used within the process, and are closed to everybody here. Any thread.
 *
 * <p>Messages for another member are refused too. A host may have the address of a member that is gone for good, and
 * Ratis would answer in its place: the leader would count one log as two. That check can go when Ratis refuses them
 * itself, so that {@code CallerCheckTest.aMemberDoesNotAnswerForAnotherThatHadItsAddress} passes without it.
 *
 * @param self the member that listens here
 */
record CallerCheck(RevokedNodes revoked, MemberId self) implements ServerInterceptor {
    /** The caller, according to the certificate of a connection. */
    private record Caller(String nodeId, Instant certified) {
        static Optional<Caller> of(SSLSession session) {
            try {
                return session.getPeerCertificates()[0] instanceof X509Certificate leaf
                        ? PeerIdentity.of(leaf)
                                .map(identity -> new Caller(
                                        identity.nodeId(), leaf.getNotBefore().toInstant()))
                        : Optional.empty();
            } catch (SSLPeerUnverifiedException e) {
                return Optional.empty();
            }
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var caller = Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                .flatMap(Caller::of);
        var refusal = refusal(call.getMethodDescriptor().getServiceName(), caller);
        if (refusal.isPresent()) {
            call.close(refusal.get(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return new CheckedListener<>(call, caller.orElseThrow(), next.startCall(call, headers));
    }

    private Optional<Status> refusal(String service, Optional<Caller> caller) {
        if (!RaftServerProtocolServiceGrpc.SERVICE_NAME.equals(service)) {
            return Optional.of(Status.PERMISSION_DENIED.withDescription(service + " is not for other hosts"));
        }
        if (caller.isEmpty()) {
            return Optional.of(Status.UNAUTHENTICATED.withDescription("Raft needs a manager's certificate"));
        }
        return caller.filter(this::isRevoked).map(CallerCheck::notAManager);
    }

    private boolean isRevoked(Caller caller) {
        return revoked.test(caller.nodeId(), caller.certified());
    }

    private static Status notAManager(Caller caller) {
        return Status.PERMISSION_DENIED.withDescription("node " + caller.nodeId() + " is no longer a manager");
    }

    /** Why this member does not answer the message; empty if it does. */
    private Optional<Status> refusal(Caller caller, Object message) {
        if (isRevoked(caller)) {
            return Optional.of(notAManager(caller));
        }
        return addressee(message).equals(ByteString.copyFromUtf8(self.text()))
                ? Optional.empty()
                : Optional.of(Status.FAILED_PRECONDITION.withDescription(
                        "this is member " + self + ", but the message is for another one"));
    }

    private static ByteString addressee(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto append -> append.getServerRequest().getReplyId();
            case InstallSnapshotRequestProto install ->
                install.getServerRequest().getReplyId();
            case RequestVoteRequestProto vote -> vote.getServerRequest().getReplyId();
            case ReadIndexRequestProto read -> read.getServerRequest().getReplyId();
            case StartLeaderElectionRequestProto start ->
                start.getServerRequest().getReplyId();
            default -> ByteString.EMPTY;
        };
    }

    /** Checks the messages of a call that was let through. Called by one thread at a time. */
    private final class CheckedListener<Q> extends ForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private final Caller caller;
        private final ServerCall.Listener<Q> handler;
        private boolean ended;

        private CheckedListener(ServerCall<Q, ?> call, Caller caller, ServerCall.Listener<Q> handler) {
            this.call = call;
            this.caller = caller;
            this.handler = handler;
        }

        @Override
        protected ServerCall.Listener<Q> delegate() {
            return ended ? new ServerCall.Listener<>() {} : handler;
        }

        @Override
        public void onMessage(Q message) {
            var refusal = refusal(caller, message);
            if (refusal.isPresent() && !ended) {
                ended = true;
                // Tell Ratis first, so that it does not answer on a closed call.
                handler.onCancel();
                call.close(refusal.get(), new Metadata());
            }
            delegate().onMessage(message);
        }
    }
}
