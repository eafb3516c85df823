package dev.muster.manager.assembly.recovery;

import dev.muster.api.ClusterSpec;
import dev.muster.api.ManagerStatus;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.Reachability;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.UnconfirmedRestore;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.Verdict;
import dev.muster.manager.state.settings.ClusterSettings;
import java.time.Instant;

/**
 * The state of a cluster that goes on with one manager: every object stays, that manager is the only member of the new
 * group, all others become workers, and the epoch is raised, so that agents follow no earlier manager. Pure.
 */
public final class SoleManager {
    private static final String ORIGIN = "recovery";

    /**
     * The manager that continues.
     *
     * @param nodeId the id of a known or a new node
     * @param hostname used for a new node, until its agent describes it
     * @param address HOST:PORT of its gRPC
     * @param raftAddress HOST:PORT of its Raft
     * @param raftMemberId its name in the new group
     * @param dataPathAddress where VXLAN reaches it
     */
    public record Survivor(
            String nodeId,
            String hostname,
            String address,
            String raftAddress,
            String raftMemberId,
            String dataPathAddress) {}

    private SoleManager() {}

    /**
     * The state to go on with.
     *
     * @param settings the changes to the cluster's settings; other settings stay, and so does the lock
     * @throws IllegalStateException if the state has no cluster object
     */
    public static ClusterState of(ClusterState state, Survivor survivor, ClusterSpec settings, Instant now) {
        var cluster = state.cluster()
                .orElseThrow(() -> new IllegalStateException("there is no cluster in the state that was found"));
        var changes = new ChangeSetBuilder(now, ORIGIN);
        var next = cluster.toBuilder().setEpoch(nextEpoch(state.epoch(), now)).mergeSpec(settings);
        changes.update(next.setSpec(ClusterSettings.inForce(next.build())).build());
        for (var node : state.nodes().values()) {
            var other = unheard(isManager(node) ? asWorker(node, now) : node, now);
            if (!node.getId().equals(survivor.nodeId()) && !other.equals(node)) {
                changes.update(other);
            }
        }
        state.taskQueries().leasedTasks().stream()
                .filter(task -> !task.hasFence() || Fences.isPending(task))
                .forEach(task -> changes.update(unenforced(task)));
        var known = state.node(survivor.nodeId());
        if (known.isPresent()) {
            changes.update(asManager(known.get().toBuilder(), survivor, now));
        } else {
            var node = Node.newBuilder().setId(survivor.nodeId());
            node.getDescriptionBuilder().setHostname(survivor.hostname());
            changes.create(asManager(node, survivor, now));
        }
        // It may have their layers from a backup, and says so in a moment.
        if (known.isEmpty()) {
            SharedImages.all(state)
                    .forEach(image -> changes.update(
                            image.toBuilder().addAwaited(survivor.nodeId()).build()));
        }
        return apply(state, changes);
    }

    /** The state of a backup, marked as waiting for a user's confirmation. Call it before the new manager is added. */
    public static ClusterState unconfirmed(ClusterState state, Instant now) {
        var changes = new ChangeSetBuilder(now, ORIGIN);
        var restore = UnconfirmedRestore.newBuilder()
                .setAt(Timestamps.of(now))
                .addAllNodes(state.nodes().keySet());
        return state.cluster()
                .map(cluster -> changes.update(cluster.toBuilder()
                                .setUnconfirmedRestore(restore)
                                .build())
                        .appliedTo(state))
                .orElse(state);
    }

    /**
     * An epoch later than the one in the state, and later than that of any earlier recovery from the same state. If two
     * clusters start from one backup, the later one wins.
     */
    private static long nextEpoch(long epoch, Instant now) {
        return Math.max(epoch + 1, now.getEpochSecond());
    }

    private static boolean isManager(Node node) {
        return node.getRole() == NodeRole.ROLE_MANAGER
                || node.getSpec().getRole() == NodeRole.ROLE_MANAGER
                || node.hasManagerStatus();
    }

    /** The state may be days old, so no node counts as ready before it has registered. */
    private static Node unheard(Node node, Instant now) {
        var unheard = node.toBuilder();
        if (node.getStatus().getState() == NodeState.NODE_READY) {
            unheard.getStatusBuilder().setState(NodeState.NODE_UNKNOWN).setSince(Timestamps.of(now));
        }
        return unheard.build();
    }

    /** Its guard may follow a list that this state lacks, so these witnesses prove nothing until it has reported again. */
    private static Task unenforced(Task task) {
        var next = task.toBuilder();
        next.getLeaseBuilder().getListsBuilderList().forEach(list -> list.setEnforced(false));
        return next.build();
    }

    private static Node asWorker(Node node, Instant now) {
        var worker = node.toBuilder()
                .setRole(NodeRole.ROLE_WORKER)
                .setDemotedAt(Timestamps.of(now))
                .clearManagerStatus();
        worker.getSpecBuilder().setRole(NodeRole.ROLE_WORKER);
        return worker.build();
    }

    private static Node asManager(Node.Builder node, Survivor survivor, Instant now) {
        node.setRole(NodeRole.ROLE_MANAGER)
                .setManagerStatus(ManagerStatus.newBuilder()
                        .setAddress(survivor.address())
                        .setRaftAddress(survivor.raftAddress())
                        .setRaftMemberId(survivor.raftMemberId())
                        .setReachability(Reachability.REACHABILITY_REACHABLE)
                        .setLeader(true));
        node.getSpecBuilder().setRole(NodeRole.ROLE_MANAGER);
        node.getStatusBuilder().setAddress(survivor.dataPathAddress());
        if (node.getStatus().getState() != NodeState.NODE_READY) {
            node.getStatusBuilder().setState(NodeState.NODE_READY).setSince(Timestamps.of(now));
        }
        return node.build();
    }

    private static ClusterState apply(ClusterState state, ChangeSetBuilder changes) {
        var applied = ClusterReducer.apply(state, changes.build());
        return switch (applied.verdicts().getFirst()) {
            case Verdict.Accepted _ -> applied.state();
            case Verdict.Rejected(var reasons) ->
                throw new IllegalStateException("the state that was found cannot be used: " + reasons);
        };
    }
}
