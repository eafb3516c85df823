package dev.muster.manager.security.ca;

import com.google.protobuf.ByteString;
import dev.muster.api.Availability;
import dev.muster.api.Cluster;
import dev.muster.api.IssueCertificateRequest;
import dev.muster.api.IssueCertificateResponse;
import dev.muster.api.Node;
import dev.muster.api.NodeCaGrpc;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeSpec;
import dev.muster.api.NodeState;
import dev.muster.api.NodeStatus;
import dev.muster.api.SignedRequest;
import dev.muster.api.Timestamps;
import dev.muster.host.DurationText;
import dev.muster.manager.security.trust.Signers;
import dev.muster.manager.security.trust.TrustFailure;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.UpgradeGate;
import dev.muster.manager.state.query.NodeRenewal;
import dev.muster.manager.state.write.Writer;
import dev.muster.pki.CertificateRequests;
import dev.muster.pki.JoinToken;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.Pem;
import dev.muster.pki.PkiFailure;
import dev.muster.pki.SignedRequests;
import dev.muster.pki.TrustRoots;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Decides which hosts become nodes, or stay nodes. A joiner's id follows from its key, so that a joiner which asks
 * again because an answer was lost is the same node and gets another certificate, not another node. Any thread; blocks.
 *
 * <p>Refusals are gRPC status exceptions: they go to another process only.
 */
public final class NodeAdmission {
    private static final System.Logger LOG = System.getLogger(NodeAdmission.class.getName());
    private static final String TOKEN_NEEDED = "A valid join token is necessary to join this cluster";

    private final Writer writer;
    private final InstantSource clock;
    private final Signers signers;

    public NodeAdmission(Writer writer, InstantSource clock, Signers signers) {
        this.writer = writer;
        this.clock = clock;
        this.signers = signers;
    }

    /** The certificates that a joiner checks against its token. */
    public byte[] rootCertificate() {
        return cluster(writer.read()).getRootCa().getCertificatePem().toByteArray();
    }

    /**
     * A certificate for the key in the request.
     *
     * @param caller the identity in the connection's certificate, if there is a certificate
     */
    public IssueCertificateResponse issue(IssueCertificateRequest request, Optional<PeerIdentity> caller) {
        var signed = signed(request.getCsrPem());
        boolean renews = request.getToken().isEmpty();
        var subject = writer.commit(renews ? "RenewCertificate" : "IssueCertificate", (state, changes) -> {
            var cluster = cluster(state);
            var nodeId = renews ? renewing(cluster, caller) : NodeKeys.nodeId(signed.key(), cluster.getId());
            requireNotRemoved(cluster, nodeId);
            var role = renews
                    ? renewed(state, nodeId, changes)
                    : admitted(state, nodeId, joiningRole(state, request), request.getAvailability(), changes);
            return new PeerIdentity(nodeId, role, cluster.getId());
        });
        // Read after the node is stored: a root rotation ends only when every node that it sees has a new certificate.
        return certificate(cluster(writer.current()), subject, signed);
    }

    /** The next certificate of a node that proves the key of one that is not valid, as {@link NodeRenewal} allows. */
    public IssueCertificateResponse recover(SignedRequest request) {
        var signer = signer(writer.read(), request, NodeCaGrpc.getRecoverCertificateMethod());
        var signed = signed(request.getContent());
        var subject = writer.commit("RenewCertificate", (state, changes) -> {
            var node = member(state, signer);
            if (NodeRenewal.needsApproval(node, signer.expiresAt(), clock.instant())) {
                var why = NodeRenewal.isReplaced(node, signer.expiresAt())
                        ? "the node has had a newer certificate"
                        : "the certificate expired more than " + DurationText.age(NodeRenewal.GRACE) + " ago";
                throw Status.PERMISSION_DENIED
                        .withDescription(
                                why + ", so an admin must run this on a manager: " + NodeRenewal.approvalCommand(node))
                        .asRuntimeException();
            }
            return new PeerIdentity(
                    node.getId(), certified(node, changes), signer.node().clusterId());
        });
        var response = certificate(cluster(writer.current()), subject, signed);
        LOG.log(
                System.Logger.Level.INFO,
                "node {0} has renewed its certificate with the key of the one that was valid until {1}",
                subject.nodeId(),
                signer.expiresAt());
        return response;
    }

    NodeClocks clocks() {
        return new NodeClocks(writer, clock);
    }

    static SignedRequests.Signer signer(
            ClusterState state, SignedRequest request, MethodDescriptor<SignedRequest, ?> call) {
        var cluster = cluster(state);
        try {
            var signer = SignedRequests.verify(
                    request,
                    call,
                    TrustRoots.read(cluster.getRootCa().getCertificatePem().toByteArray()));
            if (!signer.node().clusterId().equals(cluster.getId())) {
                throw new PkiFailure("the node belongs to another cluster");
            }
            return signer;
        } catch (PkiFailure e) {
            throw Status.UNAUTHENTICATED
                    .withDescription(e.getMessage() + ": leave, and join again")
                    .asRuntimeException();
        }
    }

    /** The list of removed nodes forgets them after a while, so only the node's own object counts. */
    static Node member(ClusterState state, SignedRequests.Signer signer) {
        return state.node(signer.node().nodeId())
                .orElseThrow(() -> removed(signer.node().nodeId()));
    }

    private static void requireNotRemoved(Cluster cluster, String nodeId) {
        if (cluster.getRemovedNodesList().stream()
                .anyMatch(removed -> removed.getNodeId().equals(nodeId))) {
            throw removed(nodeId);
        }
    }

    private static RuntimeException removed(String nodeId) {
        return Status.PERMISSION_DENIED
                .withDescription("node " + nodeId + " was removed from the cluster: leave, and join again")
                .asRuntimeException();
    }

    private static String renewing(Cluster cluster, Optional<PeerIdentity> caller) {
        var peer = caller.orElseThrow(NodeAdmission::tokenNeeded);
        if (!peer.clusterId().equals(cluster.getId())) {
            throw tokenNeeded();
        }
        return peer.nodeId();
    }

    private static NodeRole joiningRole(ClusterState state, IssueCertificateRequest request) {
        var role = role(cluster(state), request.getToken());
        UpgradeGate.refusal(state, request).ifPresent(why -> {
            throw Status.PERMISSION_DENIED.withDescription(why).asRuntimeException();
        });
        return role;
    }

    private static NodeRole role(Cluster cluster, String text) {
        var token = JoinToken.parse(text).orElseThrow(NodeAdmission::tokenNeeded);
        var root = cluster.getRootCa();
        if (!token.rootDigest()
                .equals(TrustRoots.read(root.getCertificatePem().toByteArray()).digest())) {
            throw tokenNeeded();
        }
        if (token.carries(root.getWorkerTokenSecret())) {
            return NodeRole.ROLE_WORKER;
        }
        if (token.carries(root.getManagerTokenSecret())) {
            return NodeRole.ROLE_MANAGER;
        }
        throw tokenNeeded();
    }

    private NodeRole admitted(
            ClusterState state, String nodeId, NodeRole role, Availability availability, ChangeSetBuilder changes) {
        var known = state.node(nodeId);
        if (known.isPresent()) {
            return certified(known.get(), changes);
        }
        changes.create(Node.newBuilder()
                .setId(nodeId)
                .setSpec(NodeSpec.newBuilder().setRole(role).setAvailability(availability))
                .setRole(role)
                .setStatus(NodeStatus.newBuilder()
                        .setState(NodeState.NODE_UNKNOWN)
                        .setSince(Timestamps.of(clock.instant())))
                .build());
        return role;
    }

    private NodeRole renewed(ClusterState state, String nodeId, ChangeSetBuilder changes) {
        var node = state.node(nodeId)
                .orElseThrow(() -> Status.NOT_FOUND
                        .withDescription("node " + nodeId + " not found")
                        .asRuntimeException());
        return certified(node, changes);
    }

    /**
     * The role that the cluster wants for the node, which its certificate has from now on. A demoted manager keeps its
     * role until it has left the Raft group, because the group would not listen to a worker.
     */
    private NodeRole certified(Node node, ChangeSetBuilder changes) {
        var role = node.hasManagerStatus() ? node.getRole() : node.getSpec().getRole();
        if (node.getRole() != role) {
            var changed = node.toBuilder().setRole(role);
            if (role != NodeRole.ROLE_MANAGER) {
                changed.setDemotedAt(Timestamps.of(clock.instant()));
            }
            changes.update(changed.build());
        }
        return role;
    }

    private IssueCertificateResponse certificate(
            Cluster cluster, PeerIdentity subject, CertificateRequests.Verified request) {
        try {
            var chain = signers.issue(cluster, request, subject);
            return IssueCertificateResponse.newBuilder()
                    .setNodeId(subject.nodeId())
                    .setRole(subject.role())
                    .setCertificateChainPem(ByteString.copyFrom(Pem.certificates(chain)))
                    .setRootCaPem(cluster.getRootCa().getCertificatePem())
                    .build();
        } catch (TrustFailure e) {
            throw (e.temporary() ? Status.UNAVAILABLE : Status.FAILED_PRECONDITION)
                    .withDescription(e.getMessage())
                    .asRuntimeException();
        }
    }

    private static CertificateRequests.Verified signed(ByteString csrPem) {
        try {
            return CertificateRequests.verify(csrPem.toByteArray());
        } catch (PkiFailure e) {
            throw Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException();
        }
    }

    private static Cluster cluster(ClusterState state) {
        return state.cluster()
                .orElseThrow(() -> Status.UNAVAILABLE
                        .withDescription("the cluster is not set up yet")
                        .asRuntimeException());
    }

    private static RuntimeException tokenNeeded() {
        return Status.INVALID_ARGUMENT.withDescription(TOKEN_NEEDED).asRuntimeException();
    }
}
