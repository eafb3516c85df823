package dev.muster.manager.assembly;

import com.google.protobuf.ByteString;
import dev.muster.api.Availability;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Ids;
import dev.muster.api.ManagerStatus;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeSpec;
import dev.muster.api.NodeState;
import dev.muster.api.NodeStatus;
import dev.muster.api.Reachability;
import dev.muster.api.RootCa;
import dev.muster.api.TimeAndRandomness;
import dev.muster.api.Timestamps;
import dev.muster.dial.Proxies;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.control.node.ClusterSpecCheck;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.security.trust.CfsslAuthority;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.security.trust.RootUpdate;
import dev.muster.manager.security.trust.Signers;
import dev.muster.manager.security.trust.TrustFailure;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.UpgradeGate;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.CertificateRequests;
import dev.muster.pki.JoinToken;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.Pem;
import dev.muster.pki.TrustRoots;
import dev.muster.pki.UnlockKey;
import java.util.List;
import java.util.Optional;

/**
 * A cluster that is about to be created: its id, its root and tokens, and the identity of its first manager. It exists
 * once the change set is committed.
 */
public final class NewCluster {
    /** The name of the network that the routing mesh runs on. */
    private static final String INGRESS = "ingress";

    /**
     * The settings that the user requests for the new cluster.
     *
     * @param addressPools networks get their subnets from these, in CIDR notation; empty: the default
     * @param subnetSize prefix length of those subnets; 0: the default
     * @param dataPathPort UDP port of VXLAN; 0: the default
     * @param availability the availability of the first manager, which runs tasks too
     * @param dataPathAddress where VXLAN reaches the first manager
     * @param description the first manager's host. The node is ready at once, and requests are checked against this
     *     before its agent has registered
     */
    public record Request(
            ClusterSpec spec,
            List<String> addressPools,
            int subnetSize,
            int dataPathPort,
            Availability availability,
            String dataPathAddress,
            NodeDescription description) {
        public Request {
            addressPools = List.copyOf(addressPools);
        }
    }

    private final Request request;
    private final RootCa root;
    private final NodeIdentity identity;
    private final Optional<UnlockKey> unlockKey;
    private final TimeAndRandomness sources;

    private NewCluster(Request request, RootCa root, NodeIdentity identity, TimeAndRandomness sources) {
        this.request = request;
        this.root = root;
        this.identity = identity;
        this.unlockKey =
                request.spec().getAutolock() ? Optional.of(UnlockKey.create(sources.secureRandom())) : Optional.empty();
        this.sources = sources;
    }

    /** Makes keys and ids; nothing is stored. Throws {@code ControlFailure} for invalid settings. */
    public static NewCluster prepare(Request request, TimeAndRandomness sources, Proxies proxies) {
        ClusterSpecCheck.check(request.spec());
        if (request.spec().hasRoutes()) {
            throw ControlFailure.invalid("set the route options with `muster swarm update`, after `muster swarm init`");
        }
        ClusterSpecCheck.addresses(request.addressPools(), request.subnetSize(), request.dataPathPort());
        var root = root(request.spec(), sources);
        var subject = new PeerIdentity(
                Ids.create(sources.secureRandom()), NodeRole.ROLE_MANAGER, Ids.create(sources.secureRandom()));
        return new NewCluster(request, root, identity(request.spec(), root, subject, sources, proxies), sources);
    }

    /** A root that is generated here, or that of an external CA, whose key is not known here. */
    private static RootCa root(ClusterSpec spec, TimeAndRandomness sources) {
        var random = sources.secureRandom();
        var root = RootCa.newBuilder()
                .setForcedRotation(spec.getCaForceRotate())
                .setWorkerTokenSecret(JoinToken.newSecret(random))
                .setManagerTokenSecret(JoinToken.newSecret(random));
        if (!spec.getSigningCaCertificatePem().isEmpty()
                || !spec.getSigningCaKeyPem().isEmpty()) {
            throw ControlFailure.invalid("a new cluster creates its own root CA or uses an external CA: change it"
                    + " later with `muster swarm ca --rotate`");
        }
        if (spec.getExternalCasCount() == 0) {
            var authority = CertificateAuthority.create(random, sources.clock().instant());
            return root.setCertificatePem(ByteString.copyFrom(authority.certificatePem()))
                    .setKeyPem(ByteString.copyFrom(authority.keyPem()))
                    .build();
        }
        try {
            var externalCa = new RootUpdate(ExternalAuthority.NONE, random, sources.clock()).outsideRoot(spec);
            return root.setCertificatePem(ByteString.copyFrom(Pem.certificates(List.of(externalCa))))
                    .build();
        } catch (TrustFailure e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static NodeIdentity identity(
            ClusterSpec spec, RootCa root, PeerIdentity subject, TimeAndRandomness sources, Proxies proxies) {
        var random = sources.secureRandom();
        var keys = NodeKeys.generate(random);
        var signers = new Signers(new CfsslAuthority(Optional::empty, proxies), random, sources.clock());
        try {
            var chain = signers.issue(
                    spec,
                    root.getCertificatePem(),
                    root.getKeyPem(),
                    CertificateRequests.verify(CertificateRequests.create(keys, random)),
                    subject);
            return new NodeIdentity(
                    keys.getPrivate(),
                    chain,
                    TrustRoots.read(root.getCertificatePem().toByteArray()));
        } catch (TrustFailure e) {
            throw ControlFailure.unavailable(String.valueOf(e.getMessage()));
        }
    }

    /** The first manager's identity, to be stored once the cluster exists. */
    public NodeIdentity identity() {
        return identity;
    }

    /** The key that unlocks a restarted manager, if managers are to be locked. */
    Optional<UnlockKey> unlockKey() {
        return unlockKey;
    }

    /** The first change set of the log: cluster, first manager, ingress network. */
    ChangeSet changeSet(ManagerConfig config, String raftMemberId, String dataKey) {
        var changes = new ChangeSetBuilder(sources.clock().instant(), "Init");
        changes.create(cluster(config, raftMemberId, dataKey));
        changes.create(firstManager(config, raftMemberId));
        var ingress = Network.newBuilder().setId(Ids.create(sources.random()));
        ingress.getSpecBuilder().setIngress(true).getAnnotationsBuilder().setName(INGRESS);
        ingress.getSpecBuilder().getDriverBuilder().setName("overlay");
        return changes.create(ingress.build()).build();
    }

    private Cluster cluster(ManagerConfig config, String raftMemberId, String dataKey) {
        var pools = request.addressPools().isEmpty() ? List.of(ClusterSettings.ADDRESS_POOL) : request.addressPools();
        var cluster = Cluster.newBuilder()
                .setId(identity.clusterId())
                .setSpec(request.spec())
                .setRootCa(root)
                .addAllDefaultAddressPools(pools)
                .setSubnetSize(request.subnetSize() == 0 ? ClusterSettings.SUBNET_SIZE : request.subnetSize())
                .setDataPathPort(request.dataPathPort() == 0 ? ClusterSettings.DATA_PATH_PORT : request.dataPathPort())
                .setFeatureLevel(config.featureLevel());
        UpgradeGate.markConverted(cluster);
        cluster.getSpecBuilder().getAnnotationsBuilder().setName(ClusterSettings.NAME);
        cluster.setActiveDataKey(dataKey).getDataKeyRotationBuilder().addHolders(raftMemberId);
        unlockKey.ifPresent(key -> cluster.setUnlockKey(key.key()));
        return cluster.build();
    }

    private Node firstManager(ManagerConfig config, String raftMemberId) {
        return Node.newBuilder()
                .setId(identity.nodeId())
                .setSpec(NodeSpec.newBuilder().setRole(NodeRole.ROLE_MANAGER).setAvailability(request.availability()))
                .setRole(NodeRole.ROLE_MANAGER)
                .setDescription(request.description())
                .setStatus(NodeStatus.newBuilder()
                        .setState(NodeState.NODE_READY)
                        .setAddress(request.dataPathAddress())
                        .setSince(Timestamps.of(sources.clock().instant())))
                .setManagerStatus(ManagerStatus.newBuilder()
                        .setAddress(config.advertise())
                        .setRaftAddress(config.raftAdvertise())
                        .setRaftMemberId(raftMemberId)
                        .setReachability(Reachability.REACHABILITY_REACHABLE)
                        .setLeader(true))
                .build();
    }
}
