package dev.muster.node.member;

import dev.muster.api.InitRequest;
import dev.muster.api.JoinRequest;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeRole;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.assembly.NewCluster;
import dev.muster.manager.assembly.recovery.ManagerBackup;
import dev.muster.manager.assembly.recovery.ManagerRecovery;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.net.repair.OverlayException;
import dev.muster.node.host.Host;
import dev.muster.pki.Enrollment;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.TlsContexts;
import dev.muster.rpc.RpcCode;
import java.time.Duration;
import java.util.Optional;

/**
 * The ways in which this host becomes a member of a cluster. Each method returns a running member, and stores
 * everything needed for the next start of the daemon. One thread at a time.
 */
public final class MemberFactory {
    private final Host host;
    private final MemberFiles files;
    private final Enrollment enrollment;

    MemberFactory(Host host, MemberFiles files) {
        this.host = host;
        this.files = files;
        this.enrollment = new Enrollment(
                host.sources().secureRandom(),
                host.sources().clock(),
                host.sources().nanoTime());
    }

    /** Creates a cluster with this host as its first manager. A failure leaves nothing behind. */
    public Member found(Membership membership, InitRequest request) {
        try {
            NewCluster cluster = NewCluster.prepare(
                    new NewCluster.Request(
                            request.getSpec(),
                            request.getDefaultAddressPoolsList(),
                            request.getSubnetSize(),
                            request.getDataPathPort(),
                            request.getAvailability(),
                            membership.dataPathAddress(),
                            firstDescription(membership)),
                    host.sources(),
                    host.options().registries.settings()::proxyTo);
            requireDataPathPort(membership, request.getDataPathPort());
            TlsContexts tls = tls(cluster.identity());
            LocalManager manager = manager(membership, tls);
            manager.found(cluster);
            files.store(membership, cluster.identity());
            return begin(membership, tls, manager);
        } catch (ManagerFailure e) {
            throw new ControlFailure(RpcCode.INTERNAL, String.valueOf(e.getMessage()));
        }
    }

    /** It names the host's subnets, because the ingress network is allocated before the node reports anything. */
    private NodeDescription firstDescription(Membership membership) {
        try {
            return host.worker().description().toBuilder()
                    .setNetwork(host.workerConfig().describeNetwork(membership.dataPathAddress()))
                    .build();
        } catch (OverlayException e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    /** The port cannot be changed later. */
    private void requireDataPathPort(Membership membership, int port) {
        try {
            host.workerConfig()
                    .requireDataPathPort(
                            membership.dataPathAddress(), port == 0 ? ClusterSettings.DATA_PATH_PORT : port);
        } catch (OverlayException e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Gets a certificate with a join token, and starts to open a session. A manager also starts to join the Raft group.
     */
    public Member join(Membership membership, JoinRequest request, Duration timeout) {
        NodeIdentity identity =
                enrollment.enroll(membership.managers(), request.getToken(), request.getAvailability(), timeout);
        ManagerFiles.eraseRemains(host);
        files.identities().delete();
        files.store(membership, identity);
        TlsContexts tls = tls(identity);
        return begin(membership, tls, manager(membership, tls));
    }

    /**
     * Resumes the membership of an earlier daemon. A manager that has lost its log joins again as soon as another
     * manager is available.
     *
     * @param keys the manager's keys, if there are any
     * @param timeout how long to wait for a manager's log to be read
     */
    Member resume(Optional<ManagerKeys> keys, Duration timeout) {
        Membership membership = files.memberships().load().orElseThrow();
        NodeIdentity identity = files.identities().load().orElseThrow();
        TlsContexts tls = tls(identity);
        LocalManager manager = manager(membership, tls);
        if (identity.role() == NodeRole.ROLE_MANAGER && manager.hasState()) {
            manager.resumeOrRetry(keys.orElseThrow(), timeout);
        } else if (identity.role() == NodeRole.ROLE_WORKER) {
            // The daemon may have ended while it gave up the role of a manager: finish that.
            manager.end();
        }
        return begin(membership, tls, manager);
    }

    /**
     * Continues as the only manager of the cluster, with the newest state that this host has; throws
     * {@code ManagerFailure}.
     *
     * @param keys the keys of this host's previous manager; empty if only the keys on disk are available
     */
    Member force(Membership membership, NodeIdentity identity, Optional<ManagerKeys> keys, InitRequest request) {
        TlsContexts tls = tls(identity);
        LocalManager manager = manager(membership, tls);
        if (manager.cloneCheck().guard().isClone()) {
            throw new IllegalStateException(manager.cloneCheck().finding());
        }
        manager.force(keys, self(membership, identity), request.getSpec());
        files.memberships().store(membership);
        return begin(membership, tls, manager);
    }

    /** Makes this host the only manager of the cluster in a backup. A failure leaves nothing behind. */
    public Member restore(Membership membership, ManagerBackup backup) {
        try {
            NodeIdentity identity = backup.newManager(host.sources());
            TlsContexts tls = tls(identity);
            LocalManager manager = manager(membership, tls);
            manager.restore(backup, self(membership, identity));
            files.store(membership, identity);
            return begin(membership, tls, manager);
        } catch (ManagerFailure e) {
            throw new ControlFailure(RpcCode.INTERNAL, String.valueOf(e.getMessage()));
        }
    }

    private ManagerRecovery.Self self(Membership membership, NodeIdentity identity) {
        return new ManagerRecovery.Self(
                identity.nodeId(), identity.clusterId(), host.facts().hostname(), membership.dataPathAddress());
    }

    private TlsContexts tls(NodeIdentity identity) {
        return new TlsContexts(identity, host.sources().clock());
    }

    private LocalManager manager(Membership membership, TlsContexts tls) {
        return new LocalManager(host, membership, tls, files.identities());
    }

    private Member begin(Membership membership, TlsContexts tls, LocalManager manager) {
        Member member = new Member(host, membership, tls, manager, files, enrollment);
        member.start();
        return member;
    }
}
