package dev.muster.manager.consensus.raft;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.ChangeSet;
import dev.muster.host.AtomicFiles;
import dev.muster.manager.consensus.raft.WaitingProposals.Origin;
import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import dev.muster.manager.consensus.raft.ratis.ClosedMemberCheck;
import dev.muster.manager.consensus.raft.ratis.EventLoops;
import dev.muster.manager.consensus.raft.ratis.MemberLinks;
import dev.muster.manager.consensus.raft.ratis.PeerAddresses;
import dev.muster.manager.consensus.raft.ratis.RatisClose;
import dev.muster.manager.consensus.raft.ratis.RatisMeters;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Leadership;
import dev.muster.manager.state.proposal.LeadershipListener;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.proposal.ReadFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * This manager's member of the Raft group: proposes while it leads, applies what is committed to {@link ClusterStates},
 * answers linearizable reads whether it leads or not, and tells a listener when it begins and ceases to lead. Many
 * threads; calls that wait for others block.
 */
public final class RaftNode implements Proposer, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RaftNode.class.getName());

    /** A read does not wait longer for a leader that may have died; a retry reaches the next leader. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    /** Several times what a busy machine takes. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final RaftConfig config;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClusterStates states;
    private final KeyRing keys;
    private final LeadershipWatch watch = new LeadershipWatch();
    private final EventLoops loops = new EventLoops();
    private final RaftCalls calls;
    private final GroupMembers group;
    private final ReadableLog log;
    private final EntryAppender appender;
    private final DiskSpace disk;
    private final RaftMeters meters;
    private final ClosedMemberCheck closedCheck;
    private final MemberAddresses addresses;
    private final PeerAddresses connections;
    private final boolean resumed;
    private volatile @Nullable ProposalQueue queue;

    /**
     * Resumes as the member that it was. Without a log, it waits for a leader to add it to its group or, if there is a
     * seed, begins a new group from the seed as its only member. It does nothing before {@link #start}.
     *
     * @param failed called, at most a few times, when this member cannot go on: log or state cannot be written or read
     * @param random makes a unique id for this start of the member
     */
    public RaftNode(
            RaftConfig config, KeyRing keys, ClusterStates states, Consumer<Throwable> failed, RandomGenerator random) {
        this(config, false, keys, states, failed, random);
    }

    /** @param first whether a member without a log begins an empty group, as its only member */
    RaftNode(
            RaftConfig config,
            boolean first,
            KeyRing keys,
            ClusterStates states,
            Consumer<Throwable> failed,
            RandomGenerator random) {
        this.config = config;
        this.states = states;
        this.keys = keys;
        this.disk = DiskSpace.of(config.directory());
        this.meters = new RaftMeters(config.meters());
        var seed = Seed.at(config.directory(), config.epoch());
        var groupId = GroupDirectories.groupId(config.clusterId(), config.epoch());
        var self = GroupMembers.peer(config.member(), config.advertise());
        RatisMeters.send(config.member().text(), config.meters());
        RaftServer built = null;
        try {
            disk.requireToStart();
            StartFailure.requireListening(config);
            AtomicFiles.createDirectories(GroupDirectories.storage(config.directory(), config.epoch()));
            this.resumed = LogOnDisk.prepare(config, seed.isPresent());
            this.addresses = new MemberAddresses(directory());
            built = build(
                    RaftGroup.valueOf(groupId, first || seed.isPresent() ? List.of(self) : List.of()),
                    new SnapshotStorage(seed),
                    failed);
            this.division = built.getDivision(groupId);
            this.connections = new PeerAddresses(division, addresses::inForce);
            connections.update();
        } catch (IOException | RuntimeException e) {
            throw startFailed(built, e);
        }
        this.server = built;
        this.closedCheck = new ClosedMemberCheck(
                division,
                cause -> failed.accept(RaftException.temporary(
                        "Raft has stopped on this manager after an error, which is in the daemon's log; it is being"
                                + " restarted",
                        cause)));
        this.calls = new RaftCalls(server, groupId, random);
        this.group = new GroupMembers(division, calls);
        this.log = new ReadableLog(division);
        this.appender = new EntryAppender(calls, keys, this::leader);
    }

    private RaftServer build(RaftGroup members, SnapshotStorage snapshots, Consumer<Throwable> failed)
            throws IOException {
        var storage = GroupDirectories.storage(config.directory(), config.epoch());
        var machine = new ClusterStateMachine(
                states,
                keys,
                watch,
                snapshots,
                directory(),
                new SnapshotTaker(snapshots, keys.sealer(), config.snapshotEntries(), disk, meters),
                config.timings().followerTimeout(),
                meters,
                cause -> failed.accept(disk.explain(cause)));
        return RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(config.member().text()))
                .setGroup(members)
                .setOption(resumed ? RaftStorage.StartupOption.RECOVER : RaftStorage.StartupOption.FORMAT)
                .setProperties(RaftSettings.properties(config, storage.toFile()))
                .setParameters(RaftSettings.parameters(config, machine, directory(), new FormerManagers(states), loops))
                .setStateMachine(machine)
                .build();
    }

    private Path directory() {
        return GroupDirectories.group(config.directory(), config.clusterId(), config.epoch());
    }

    /**
     * Reads the log and joins in with the others.
     *
     * @param listener told when this member begins to lead, and when it stops
     */
    public RaftNode start(LeadershipListener listener) {
        return start(listener, () -> {});
    }

    /** Also runs the check on one thread after each change of leader, and twice a second. It must not block. */
    public RaftNode start(LeadershipListener listener, Runnable leaderCheck) {
        try {
            server.start();
        } catch (IOException | RuntimeException e) {
            throw startFailed(server, e);
        }
        watch.start(
                () -> {
                    closedCheck.run();
                    leaderCheck.run();
                    return leadingTerm();
                },
                proposals(),
                listener);
        LOG.log(INFO, "Raft member {0} {1} on {2}", config.member(), resumed ? "resumes" : "starts", config.listen());
        return this;
    }

    /** A server that started only partly must release its port, so that the start can be retried. */
    private RaftException startFailed(@Nullable RaftServer partly, Exception cause) {
        try (loops) {
            if (partly != null) {
                partly.close();
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(WARNING, "a member that did not start did not stop cleanly: {0}", e);
        }
        return StartFailure.of(config, disk.explain(cause));
    }

    @Override
    public List<ProposalResult> propose(List<ChangeSet> changeSets) {
        var open = queue;
        return open == null ? notLeader(changeSets) : meters.timed(() -> open.propose(Origin.REQUEST, changeSets));
    }

    /** Proposes only if this member leads in that very term. */
    public List<ProposalResult> propose(long term, List<ChangeSet> changeSets) {
        var open = queue;
        return open == null || open.term() != term
                ? notLeader(changeSets)
                : meters.timed(() -> open.propose(Origin.REQUEST, changeSets));
    }

    /** The term in which this member takes proposals; 0 if it does not. */
    public long proposalTerm() {
        var open = queue;
        return open == null ? 0 : open.term();
    }

    private List<ProposalResult> notLeader(List<ChangeSet> changeSets) {
        ProposalResult notLeader = new ProposalResult.NotLeader(leader());
        return changeSets.stream().map(_ -> notLeader).toList();
    }

    /**
     * A read that Ratis confirms, which may reuse an earlier confirmation. Good enough for code that proposes in a
     * term, but not for users.
     */
    @Override
    public ClusterState read() {
        try {
            calls.read(READ_TIMEOUT);
        } catch (RaftException e) {
            throw new ReadFailedException(
                    "no majority of managers confirmed that this manager's state is current: " + e.getMessage(), e);
        }
        return states.current();
    }

    /** The leader's node id, as far as this member knows. */
    public Optional<String> leader() {
        return Optional.ofNullable(division.getInfo().getLeaderId())
                .map(GroupMembers::id)
                .map(MemberId::nodeId);
    }

    /** Whether this member leads and its state is complete. */
    public boolean leads() {
        return queue != null;
    }

    public long epoch() {
        return config.epoch();
    }

    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    /** The index of the last log entry in this member's state. */
    public long appliedIndex() {
        return division.getInfo().getLastAppliedIndex();
    }

    /** The ids of the data keys that this member's log and snapshots may name. */
    public Set<String> neededKeys() {
        long snapshot = SnapshotStorage.oldestIn(GroupDirectories.snapshots(directory()));
        return keys.needed(Math.min(snapshot, log.firstIndex()));
    }

    public ReadableLog log() {
        return log;
    }

    /** The disk that holds this member's log. */
    public DiskSpace disk() {
        return disk;
    }

    /** The members of this member's group. */
    public GroupMembers group() {
        return group;
    }

    /** This member's own name. */
    public MemberId self() {
        return GroupMembers.id(server.getId());
    }

    /** Uses the address that a member has announced, until the state has it. */
    public void moved(String member, String address, Instant now) {
        addresses.announce(member, address, now);
        followAddresses(now);
    }

    /** Connects to members that have moved at their new addresses. To be called now and then. */
    public void followAddresses(Instant now) {
        addresses.follow(states.current(), group.all(), now);
        connections.update();
    }

    /** Connects to the other members, so that an election need not wait for it. To be called now and then. */
    public void keepLinks(boolean testsConnections) {
        new MemberLinks(division).keep(testsConnections);
    }

    /**
     * Asks another member for a sign of life; {@code answered} is called once, within seconds, with whether the member
     * answered.
     */
    public void ask(MemberId member, Consumer<Boolean> answered) {
        new MemberLinks(division).ask(RaftPeerId.valueOf(member.text()), answered);
    }

    /** Ends an open leadership, then stops this member. It stays in the group, and its files stay. */
    @Override
    public void close() {
        watch.close();
        closedCheck.awaitClosed();
        try (loops) {
            RatisClose.close(server, server.getId().toString(), CLOSE_TIMEOUT);
        } catch (IOException e) {
            throw new RaftException("Raft did not stop cleanly: " + e.getMessage(), e);
        }
    }

    private long leadingTerm() {
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        boolean leads = info.getLifeCycleState() == LifeCycle.State.RUNNING && info.isLeader() && info.isLeaderReady();
        return leads && info.getCurrentTerm() == term ? term : 0;
    }

    private LeadershipWatch.Proposals proposals() {
        return new LeadershipWatch.Proposals() {
            @Override
            public Leadership open(long term) {
                var opened = ProposalQueue.start(term, states, disk, appender);
                queue = opened;
                forgetSeed();
                return new Leadership(term, new Proposer() {
                    @Override
                    public List<ProposalResult> propose(List<ChangeSet> changeSets) {
                        return meters.timed(() -> opened.propose(Origin.LEADER, changeSets));
                    }

                    @Override
                    public ClusterState read() {
                        return RaftNode.this.read();
                    }
                });
            }

            @Override
            public void close() {
                var open = queue;
                queue = null;
                if (open != null) {
                    open.close();
                }
            }
        };
    }

    /** Deletes the seed: a member that leads has a log that lists it as a member. */
    private void forgetSeed() {
        try {
            Seed.discard(config.directory(), config.epoch());
        } catch (IOException e) {
            LOG.log(WARNING, "what is left of the old log in {0} cannot be deleted: {1}", config.directory(), e);
        }
    }
}
