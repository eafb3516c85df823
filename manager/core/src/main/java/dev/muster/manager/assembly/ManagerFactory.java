package dev.muster.manager.assembly;

import dev.muster.api.JoinRaftRequest;
import dev.muster.blob.BlobStore;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.consensus.membership.DataKeys;
import dev.muster.manager.consensus.membership.ManagerMoves;
import dev.muster.manager.consensus.membership.ManagerProbe;
import dev.muster.manager.consensus.membership.MembershipEndpoint;
import dev.muster.manager.consensus.peer.LeaderLogs;
import dev.muster.manager.consensus.raft.KeyRing;
import dev.muster.manager.consensus.raft.MemberFile;
import dev.muster.manager.consensus.raft.MemberId;
import dev.muster.manager.consensus.raft.RaftConfig;
import dev.muster.manager.consensus.raft.RaftException;
import dev.muster.manager.consensus.raft.RaftNode;
import dev.muster.manager.consensus.raft.Seed;
import dev.muster.manager.consensus.raft.StateOnDisk;
import dev.muster.manager.control.log.LogSource;
import dev.muster.manager.image.shared.ImageStore;
import dev.muster.manager.monitoring.loop.OutageNotifier;
import dev.muster.manager.monitoring.notify.Receivers;
import dev.muster.manager.node.logs.LogBroker;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.write.Writer;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.TlsContexts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The ways to start a manager: with a new cluster, by joining the managers of its cluster, or from its stored state.
 *
 * @param tls this node's identity; replaced when it is renewed
 */
public record ManagerFactory(ManagerConfig config, TlsContexts tls, ManagerContext context) {
    /** Whether the directory holds state to resume from. If not, the manager has to join like a new one. */
    public static boolean hasState(ManagerConfig config) {
        return MemberFile.load(config.directory()).isPresent();
    }

    /**
     * Resumes as a manager of the cluster that the directory and the identity belong to.
     *
     * @param keys the keys of the directory
     */
    public ManagerNode resume(ManagerKeys keys) {
        try {
            var stored = MemberFile.load(config.directory())
                    .orElseThrow(() -> new ManagerFailure(config.directory() + " has no manager state"));
            return start(stored, keys.ring());
        } catch (RaftException e) {
            throw new ManagerFailure(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Creates a cluster and becomes its first manager. The cluster exists when this returns; after a failure only the
     * directory is left. The caller must store the node's identity.
     */
    public ManagerNode found(NewCluster cluster) {
        if (!config.unused()) {
            throw new ManagerFailure(config.directory() + " holds the state of another cluster: remove it first");
        }
        var random = context.sources().secureRandom();
        var member = MemberId.create(tls.identity().nodeId(), random);
        var lock = cluster.unlockKey().map(key -> new KeyRing.Lock(key.key(), 0));
        var keys = KeyRing.create(config.directory(), lock, random);
        Seed.write(config.directory(), ClusterState.EMPTY, 0, keys);
        var manager = start(MemberFile.store(config.directory(), member, 0), keys);
        try {
            manager.begin(cluster.changeSet(config, member.text(), keys.active()));
            return manager;
        } catch (RuntimeException e) {
            manager.close();
            throw e;
        }
    }

    /**
     * Asks the cluster's managers to admit this one, and starts it as a manager that waits to become a member;
     * {@link ManagerNode#awaitMember} waits for that. The directory must hold no manager's state.
     *
     * @param managers HOST:PORT of the existing managers
     * @throws ManagerFailure if none of them admits this manager in time
     */
    public ManagerNode join(List<String> managers, Duration timeout) {
        var random = context.sources().secureRandom();
        var nodeId = tls.identity().nodeId();
        var member = MemberId.create(nodeId, random);
        var answer = new ManagerJoin(tls, context.loops(), context.sources().nanoTime())
                .ask(
                        managers,
                        JoinRaftRequest.newBuilder()
                                .setNodeId(nodeId)
                                .setAddress(config.advertise())
                                .setRaftAddress(config.raftAdvertise())
                                .setRaftMemberId(member.text())
                                .setFeatureLevel(config.featureLevel())
                                .setHeapBytes(Runtime.getRuntime().maxMemory())
                                .build(),
                        timeout);
        var lock = Optional.of(answer.getUnlockKey())
                .filter(key -> !key.isEmpty())
                .map(key -> new KeyRing.Lock(key, answer.getUnlockKeyVersion()));
        var keys = KeyRing.receive(config.directory(), answer.getKeysList(), answer.getActiveKey(), lock, random);
        return start(MemberFile.store(config.directory(), member, answer.getEpoch()), keys);
    }

    private ManagerNode start(MemberFile.Contents stored, KeyRing keys) {
        try {
            var manager = new ManagerNode(config, tls, stored, keys, context);
            manager.start();
            return manager;
        } catch (RaftException e) {
            throw new ManagerFailure(String.valueOf(e.getMessage()), e);
        }
    }

    static RaftConfig raftConfig(
            ManagerConfig config, TlsContexts tls, MemberFile.Contents stored, ManagerContext context) {
        return new RaftConfig(
                config.directory(),
                stored.member(),
                tls.identity().clusterId(),
                stored.epoch(),
                config.raftListen(),
                config.raftAdvertise(),
                tls,
                config.timings(),
                config.snapshotEntries(),
                context.meters(),
                context.addressLost());
    }

    /** A manager with a full disk cannot continue, but can start again when there is free space. */
    static Consumer<Throwable> failures(ManagerContext context) {
        return cause -> {
            boolean temporary = cause instanceof RaftException raft && raft.temporary();
            context.failed().accept(temporary ? new ManagerFailure(String.valueOf(cause.getMessage()), cause) : cause);
        };
    }

    static MembershipEndpoint membership(
            ManagerConfig config,
            TlsContexts tls,
            ManagerContext context,
            RaftNode raft,
            Writer writer,
            DataKeys keys) {
        var moves = new ManagerMoves(
                tls.identity().nodeId(),
                writer,
                new ManagerProbe(tls),
                (member, address) ->
                        raft.moved(member, address, context.sources().clock().instant()));
        return new MembershipEndpoint(writer, keys, config.featureLevel(), new RaftMembers(raft), moves);
    }

    static LogSource throughLeader(LeaderLogs leader, LogBroker local) {
        return (selector, options, sink) -> {
            if (!leader.read(selector, options, sink)) {
                local.read(selector, options, sink);
            }
        };
    }

    static ImageStore imageStore(
            ManagerConfig config, TlsContexts tls, ManagerContext context, Proposer proposer, ClusterStates states) {
        return new ImageStore(
                tls.identity().nodeId(),
                new BlobStore(config.imagesDirectory(), ImageStore.RESERVE_BYTES),
                proposer,
                states,
                address -> ManagerChannel.open(address, tls.client(), context.loops()),
                context.sources().clock());
    }

    static OutageNotifier outageNotifier(RaftConfig raft, KeyRing keys, ManagerContext context) {
        return new OutageNotifier(
                raft.member().nodeId(),
                () -> StateOnDisk.peek(raft, keys),
                new Receivers(context.outbound())::post,
                raft.directory());
    }
}
