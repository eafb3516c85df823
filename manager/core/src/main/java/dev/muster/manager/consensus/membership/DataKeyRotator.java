package dev.muster.manager.consensus.membership;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.Cluster;
import dev.muster.api.DataKey;
import dev.muster.api.KeepDataKeysRequest;
import dev.muster.api.KeepDataKeysResponse;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.write.Writer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rotates the data keys, on the leader. A new key is on every member's disk before a log entry activates it, and an old
 * key is deleted when no member's log or snapshot can still name it. A leader that dies in the middle leaves an unused
 * key; the next leader makes another. Runs on the thread that adds and removes members.
 */
public final class DataKeyRotator {
    private static final System.Logger LOG = System.getLogger(DataKeyRotator.class.getName());

    /**
     * The interval of checks for keys that can be deleted. That becomes possible after snapshots, which are hours apart
     * on most clusters.
     */
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

    /** The delay before the first check: a new leader first has to handle the changes that waited for it. */
    private static final Duration FIRST_CHECK_DELAY = Duration.ofSeconds(5);

    private final LeaderTerm term;
    private final RaftGroup group;
    private final DataKeys own;
    private final Sender sender;
    private final InstantSource clock;
    private final Writer writer;
    private @Nullable Pending pending;
    private Instant nextCheck;
    private String lastProblem = "";

    /** How another manager gets keys. A boundary. */
    public interface Sender {
        /**
         * The keys are on the other manager's disk when this returns; it throws a runtime exception if they may not be.
         *
         * @param nodeId the manager's node id; no other node may get the keys in its place
         * @param address HOST:PORT of its gRPC
         */
        KeepDataKeysResponse bring(String nodeId, String address, KeepDataKeysRequest request);
    }

    /** A key that is being distributed to these members, for this rotation request ({@code rotationRequest}). */
    private record Pending(DataKey key, Set<String> members, long rotationRequest) {}

    public DataKeyRotator(LeaderTerm term, RaftGroup group, DataKeys own, Sender sender, InstantSource clock) {
        this.term = term;
        this.group = group;
        this.own = own;
        this.sender = sender;
        this.clock = clock;
        this.writer = new Writer(term.proposer(), term.states(), clock);
        this.nextCheck = clock.instant().plus(FIRST_CHECK_DELAY);
    }

    /**
     * Takes the next step, if there is one and it is possible now. A problem is logged once, and the step is retried.
     */
    public void pass() {
        var state = term.states().current();
        var members = group.members();
        if (state.cluster().isEmpty() || term.isClosed()) {
            return;
        }
        try {
            if (DataKeyPlan.due(state, members)) {
                if (DataKeyPlan.settled(state, members)) {
                    rotate(state, state.cluster().get(), members);
                }
            } else if (!clock.instant().isBefore(nextCheck)) {
                nextCheck = clock.instant().plus(CHECK_INTERVAL);
                forget(state, members);
            }
            lastProblem = "";
        } catch (RuntimeException e) {
            problem(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Sends all of this manager's keys to a member before it is added, because it is about to read this manager's log
     * and snapshots.
     */
    void sendKeys(String memberId, String nodeId, String address) {
        writer.commit("DataKeys", (state, changes) -> {
            DataKeyPlan.withHolder(state, memberId).ifPresent(changes::update);
            return memberId;
        });
        bring(nodeId, address, own.keys());
    }

    private void rotate(ClusterState state, Cluster cluster, List<RaftGroup.Member> members) {
        var ids = DataKeyPlan.ids(members);
        var rotationRequest = cluster.getDataKeyRotation().getWanted();
        var next = pending;
        if (next == null || !next.members().equals(ids) || next.rotationRequest() != rotationRequest) {
            next = new Pending(own.make(), ids, rotationRequest);
            pending = next;
        }
        for (var member : others(members)) {
            bring(member.nodeId(), address(state, member), List.of(next.key()));
        }
        if (activate(next)) {
            LOG.log(
                    INFO,
                    "data key {0} is now used for encryption; {1} managers have it",
                    next.key().getId(),
                    ids.size());
            pending = null;
        }
    }

    /** Activates the key only if the group and the rotation request are still those that it was distributed for. */
    private boolean activate(Pending next) {
        return writer.commit("DataKeys", (state, changes) -> {
            var cluster = state.cluster().orElseThrow();
            if (cluster.getDataKeyRotation().getWanted() != next.rotationRequest()
                    || !DataKeyPlan.ids(group.members()).equals(next.members())) {
                return false;
            }
            changes.update(
                    DataKeyPlan.activated(state, cluster, next.key().getId(), next.rotationRequest(), next.members()));
            return true;
        });
    }

    private void forget(ClusterState state, List<RaftGroup.Member> members) {
        if (!DataKeyPlan.settled(state, members) || !members.stream().allMatch(RaftGroup.Member::reachable)) {
            return;
        }
        var active = state.cluster().orElseThrow().getActiveDataKey();
        var held = new TreeSet<String>();
        own.keys().forEach(key -> held.add(key.getId()));
        var needed = new TreeSet<>(own.needed());
        for (var member : others(members)) {
            var answer = bring(member.nodeId(), address(state, member), List.of());
            held.addAll(answer.getHeldList());
            needed.addAll(answer.getNeededList());
        }
        held.removeAll(needed);
        held.remove(active);
        if (held.isEmpty()) {
            return;
        }
        var ids = DataKeyPlan.ids(members);
        boolean done = writer.commit("DataKeys", (now, changes) -> {
            var cluster = now.cluster().orElseThrow();
            if (!cluster.getActiveDataKey().equals(active)
                    || !DataKeyPlan.ids(group.members()).equals(ids)) {
                return false;
            }
            var updated = cluster.toBuilder();
            updated.getDataKeyRotationBuilder().clearForgotten().addAllForgotten(held);
            changes.update(updated.build());
            return true;
        });
        if (done) {
            LOG.log(INFO, "{0} data keys were removed: no log or snapshot uses them", held.size());
        }
    }

    private List<RaftGroup.Member> others(List<RaftGroup.Member> members) {
        return members.stream()
                .filter(member -> !member.id().equals(group.self()))
                .toList();
    }

    private KeepDataKeysResponse bring(String nodeId, String address, Collection<DataKey> keys) {
        return sender.bring(
                nodeId,
                address,
                KeepDataKeysRequest.newBuilder().addAllKeys(keys).build());
    }

    private static String address(ClusterState state, RaftGroup.Member member) {
        return state.node(member.nodeId())
                .map(node -> node.getManagerStatus().getAddress())
                .orElseThrow(() -> new IllegalStateException("member " + member.id() + " has no node"));
    }

    private void problem(String text) {
        if (!text.equals(lastProblem)) {
            lastProblem = text;
            LOG.log(WARNING, "the data keys are not up to date yet: {0}", text);
        }
    }
}
