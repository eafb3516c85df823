package dev.muster.manager.consensus.raft;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;

import dev.muster.api.Cluster;
import dev.muster.api.Kind;
import dev.muster.api.LogEntry;
import dev.muster.host.ThreadPriority;
import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import dev.muster.manager.consensus.raft.ratis.MembersCopy;
import dev.muster.manager.consensus.raft.ratis.PendingTruncations;
import dev.muster.manager.consensus.raft.ratis.ReceivedSnapshots;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Touched;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;

/**
 * Connects Ratis to the reducer: opens entries, applies them, publishes the state, and takes and loads snapshots.
 * Entries come from one thread; other calls come from Ratis' other threads. A failure to apply ends this member, as
 * going on would make it disagree with the others.
 */
final class ClusterStateMachine extends BaseStateMachine {
    private static final System.Logger LOG = System.getLogger(ClusterStateMachine.class.getName());

    private final ClusterStates states;
    private final KeyRing keys;
    private final LeadershipWatch leadership;
    private final Consumer<Throwable> failed;
    private final SnapshotStorage storage;
    private final Path group;
    private final MembersCopy members;
    private final SnapshotTaker snapshots;
    private final Duration followerTimeout;
    private final RaftMeters meters;
    private final AppliedIndex appliedIndex = new AppliedIndex();
    private final LogParts parts = new LogParts();
    private final PendingTruncations truncations = new PendingTruncations();
    private boolean priorityRaised;

    /**
     * @param storage this member's snapshots
     * @param group the group's directory
     * @param followerTimeout how long to wait for followers that are behind: see {@link RaftTimings}
     * @param failed called when this member cannot continue
     */
    ClusterStateMachine(
            ClusterStates states,
            KeyRing keys,
            LeadershipWatch leadership,
            SnapshotStorage storage,
            Path group,
            SnapshotTaker snapshots,
            Duration followerTimeout,
            RaftMeters meters,
            Consumer<Throwable> failed) {
        this.states = states;
        this.keys = keys;
        this.leadership = leadership;
        this.storage = storage;
        this.failed = failed;
        this.group = group;
        this.members = new MembersCopy(group);
        this.snapshots = snapshots;
        this.followerTimeout = followerTimeout;
        this.meters = meters;
    }

    SnapshotTaker snapshots() {
        return snapshots;
    }

    AppliedIndex appliedIndex() {
        return appliedIndex;
    }

    @Override
    public PendingTruncations data() {
        return truncations;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage) throws IOException {
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            super.initialize(server, groupId, raftStorage);
                            storage.init(raftStorage);
                            load();
                        },
                        IOException.class);
    }

    @Override
    public void pause() {
        // A snapshot from the leader is about to replace everything here, including local snapshots.
        try {
            ReceivedSnapshots.sync(group);
        } catch (IOException e) {
            // Nothing is replaced, and the leader sends it again.
            throw new UncheckedIOException(e);
        }
        snapshots.cancel();
        truncations.clear();
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        load();
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    @Override
    public void close() {
        snapshots.cancel();
        getLifeCycle().checkStateAndClose();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    /**
     * Starts a snapshot if one is due, and returns the index of a finished one, so that Ratis may purge the log before
     * it. The index is held back while a follower needs that part of the log. Otherwise a follower that is receiving a
     * snapshot would not find the entries after it, and would be sent one snapshot after another as long as there are
     * writes. Ratis calls this every few entries, because the cluster's settings decide how often snapshots are taken.
     */
    @Override
    public long takeSnapshot() {
        if (parts.incomplete() || !members.areOnDisk()) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        return snapshots
                .next(states.current(), getLastAppliedTermIndex(), this::aFollowerNeeds)
                .orElse(RaftLog.INVALID_LOG_INDEX);
    }

    private boolean aFollowerNeeds(long index) {
        try {
            return FollowerProgress.all(
                            getServer().join().getDivision(getGroupId()).getInfo())
                    .stream()
                    .anyMatch(one -> one.matchIndex() < index && one.silence().compareTo(followerTimeout) < 0);
        } catch (IOException e) {
            // The group is about to be closed, or not there yet.
            return false;
        }
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        var context = TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setLogData(request.getMessage().getContent());
        if (request.getMessage() instanceof AppliedRecord record) {
            context.setStateMachineContext(record);
            return context.build();
        }
        // A request from a remote Raft client is not sealed by us, and no Muster component sends one.
        return context.build().setException(new IOException("this manager accepts only its own proposals"));
    }

    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) {
        if (transaction.getStateMachineContext() instanceof AppliedRecord record && record.last()) {
            record.entry().markAppended();
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        if (!priorityRaised) {
            // Every read and every write waits for this thread.
            ThreadPriority.raise();
            priorityRaised = true;
        }
        var logged = Objects.requireNonNull(transaction.getLogEntry());
        try {
            // A record that this leader has just made is not read again, and its entry not opened.
            var own = transaction.getStateMachineContext() instanceof AppliedRecord record ? record : null;
            var sealed = parts.next(own == null ? LogEntries.record(logged) : own.record(), logged.getTerm());
            updateLastAppliedTermIndex(logged.getTerm(), logged.getIndex());
            snapshots.logged(logged.getSerializedSize());
            if (sealed.isPresent()) {
                if (own == null) {
                    apply(LogEntries.open(sealed.get(), keys.sealer()), logged.getTerm(), logged.getIndex());
                } else {
                    own.entry()
                            .applied(apply(own.entry().entry(), logged.getTerm(), logged.getIndex())
                                    .verdicts());
                }
            }
            appliedIndex.reached(logged.getIndex());
        } catch (RuntimeException e) {
            LOG.log(ERROR, "this manager cannot apply entry " + logged.getIndex() + " of the log and stops", e);
            failed.accept(e);
            throw e;
        }
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /** Nothing to look up: a reader only waits for this call, and then reads {@link ClusterStates}. */
    @Override
    public CompletableFuture<Message> query(Message request) {
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /** One of Ratis' own entries, which does not change the state. */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        appliedIndex.reached(index);
    }

    @Override
    public void notifyLeaderReady() {
        leadership.changed();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        leadership.changed();
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
        syncTerm();
        meters.leaderIs(newLeader.toString());
        leadership.changed();
    }

    /** Puts the term and this member's own vote on the disk, before it sends or acknowledges entries of that term. */
    private void syncTerm() {
        try {
            GroupDirectories.sync(group);
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                failed.accept(RaftException.temporary("cannot sync " + group + ": " + e.getMessage(), e));
            }
        }
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        members.changed(term, index, configuration);
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        LOG.log(ERROR, "the Raft log cannot be written", cause);
        failed.accept(cause);
    }

    private ClusterReducer.Applied apply(LogEntry entry, long term, long index) {
        var before = states.current();
        var applied = ClusterReducer.apply(before, entry, term);
        if (!before.cluster().equals(applied.state().cluster())) {
            applied.state().cluster().ifPresent(cluster -> followKeys(cluster, index));
        }
        if (applied.touched().touches(Kind.KIND_SECRET)
                && !applied.state()
                        .secrets()
                        .keySet()
                        .containsAll(before.secrets().keySet())) {
            snapshots.secretRemoved(index);
        }
        states.publish(applied.state(), applied.touched());
        return applied;
    }

    /**
     * The cluster object says which data key seals from now on, and which are needed no more: every manager has the new
     * key by then.
     */
    private void followKeys(Cluster cluster, long index) {
        if (!cluster.getActiveDataKey().isEmpty()) {
            keys.activate(cluster.getActiveDataKey(), index);
        }
        keys.forget(cluster.getDataKeyRotation().getForgottenList());
    }

    private void load() throws IOException {
        var file = storage.find();
        if (file.isEmpty()) {
            return;
        }
        var loaded = SnapshotFile.read(file.get(), keys.sealer(), states.current());
        parts.interrupt();
        setLastAppliedTermIndex(TermIndex.valueOf(loaded.term(), loaded.index()));
        snapshots.loaded(loaded.index());
        // A restored backup names a key of another ring; its snapshot is sealed with a key of this ring.
        loaded.state()
                .cluster()
                .filter(cluster -> keys.has(cluster.getActiveDataKey()))
                .ifPresent(cluster -> followKeys(cluster, loaded.index()));
        states.publish(loaded.state(), Touched.EVERYTHING);
        appliedIndex.reached(loaded.index());
        LOG.log(
                INFO,
                "loaded the snapshot of index {0}, state version {1}",
                Long.toString(loaded.index()),
                Long.toString(loaded.state().version()));
    }
}
