package dev.muster.manager.assembly;

import dev.muster.api.ChangeSet;
import dev.muster.api.Peer;
import dev.muster.api.TimeAndRandomness;
import dev.muster.api.channel.NodeChannel;
import dev.muster.host.Sleep;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.assembly.recovery.SavedStates;
import dev.muster.manager.consensus.peer.LeaderLink;
import dev.muster.manager.consensus.peer.LeaderLogs;
import dev.muster.manager.consensus.peer.LeaderProposer;
import dev.muster.manager.consensus.peer.LinearizableReads;
import dev.muster.manager.consensus.peer.MissingQuorum;
import dev.muster.manager.consensus.peer.PeerLinks;
import dev.muster.manager.consensus.peer.ProposalsEndpoint;
import dev.muster.manager.consensus.peer.ReadsEndpoint;
import dev.muster.manager.consensus.peer.UsageLink;
import dev.muster.manager.consensus.raft.BackupFile;
import dev.muster.manager.consensus.raft.KeyRing;
import dev.muster.manager.consensus.raft.MemberFile;
import dev.muster.manager.consensus.raft.RaftNode;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.log.LogSource;
import dev.muster.manager.control.log.LogsEndpoint;
import dev.muster.manager.control.node.Deliveries;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.image.shared.ImageStore;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.loop.LeaderTerms;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.loop.OutageNotifier;
import dev.muster.manager.monitoring.metrics.ServiceMetrics;
import dev.muster.manager.monitoring.metrics.TaskWatch;
import dev.muster.manager.monitoring.notify.Receivers;
import dev.muster.manager.node.channel.CallRouter;
import dev.muster.manager.node.channel.ChannelEndpoint;
import dev.muster.manager.node.dispatcher.DispatcherEndpoint;
import dev.muster.manager.node.logs.LogBroker;
import dev.muster.manager.node.logs.LogBrokerEndpoint;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.UsageCopier;
import dev.muster.manager.node.usage.UsageEndpoint;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.security.ca.NodeAdmission;
import dev.muster.manager.security.ca.NodeCaEndpoint;
import dev.muster.manager.security.trust.CfsslAuthority;
import dev.muster.manager.security.trust.Signers;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.ProposalGate;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.proposal.ReadFailedException;
import dev.muster.manager.state.write.Writer;
import dev.muster.pki.TlsContexts;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The manager half of a node, put together: a member of the Raft group, the gRPC server for agents and managers, and,
 * while this manager leads, the {@link LeaderWork}. {@link ManagerFactory} makes and starts it.
 *
 * <p>Any thread. {@link #close} stops all of it in order; containers are not affected.
 */
public final class ManagerNode implements AutoCloseable {
    /** The interval for checking whether this manager is a member. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final TlsContexts tls;
    private final TimeAndRandomness sources;
    private final ManagerContext context;
    private final ClusterStates states = new ClusterStates();
    private final KnownManagers known = new KnownManagers(states);
    private final FirstTerm firstTerm = new FirstTerm();
    private final KeyRing keys;
    private final SavedStates saved;
    private final LockWatch lockWatch;
    private final LeaderTerms terms;
    private final RaftNode raft;
    private final RaftMembers members;
    private final Readiness readiness;
    private final OutageNotifier outages;
    private final LinearizableReads reads;
    private final Proposer proposer;
    private final ImageStore images;
    private final Control control;
    private final ClusterUsage usage;
    private final HealthCache health;
    private final UsageCopier usageCopier;
    private final Runnable recordUsage;
    private final ManagerMetrics metrics;
    private final ManagerServer server;
    private final AddressAnnouncement announcement;
    private volatile Runnable stateSender = () -> {
        throw ControlFailure.unavailable("this manager cannot send the state now: try again");
    };

    /** Assembles the manager; it does nothing before {@link #start}. */
    ManagerNode(
            ManagerConfig config, TlsContexts tls, MemberFile.Contents stored, KeyRing keys, ManagerContext context) {
        this.tls = tls;
        this.keys = keys;
        this.sources = context.sources();
        this.context = context;
        var nodeId = tls.identity().nodeId();
        var raftConfig = ManagerFactory.raftConfig(config, tls, stored, context);
        this.raft = new RaftNode(raftConfig, keys, states, ManagerFactory.failures(context), sources.secureRandom());
        this.members = new RaftMembers(raft);
        Supplier<Optional<String>> otherLeader =
                () -> raft.leader().filter(leader -> !leader.equals(nodeId)).flatMap(known::addressOfNode);
        var clock = sources.clock();
        var usages = new UsageStore(sources.nanoTime());
        var logs = new LogBroker(states, sources.nanoTime(), sources.secureRandom());
        var dataKeys = new RingKeys(keys, raft, sources.secureRandom());
        var tasks = new TaskWatch(context.meters());
        var peers = new PeerLinks(tls);
        var link = new LeaderLink(peers, otherLeader);
        var log = new PeerLog(raft, stored.epoch());
        this.reads = new LinearizableReads(log, states, link, known::address);
        var dispatcher = new DispatcherEndpoint(
                clock, sources.nanoTime(), sources.random().split(), otherLeader, reads::read, usages::report);
        this.usage = new ClusterUsage(usages, new UsageLink(link), clock, sources.nanoTime());
        this.health = new HealthCache(usage::latest, clock);
        var calls = new ChannelEndpoint(dispatcher::isCurrent, states, sources.nanoTime(), sources.secureRandom());
        var nodes = new CallRouter(link::channel, calls);
        var work = new LeaderWork(
                config, tls, context, members, dataKeys, dispatcher, logs, nodes, tasks, usages, health, firstTerm);
        this.terms = new LeaderTerms(states, clock, sources.random().split(), work::begin);
        this.metrics = new ManagerMetrics(
                raft, states, terms, tasks, new ServiceMetrics(), health, dispatcher::sessions, clock);
        this.usageCopier = new UsageCopier(usages, new UsageLink(link));
        this.recordUsage = () -> usages.recordServices(states.current(), clock.instant(), dispatcher.serves());
        this.readiness = new Readiness(peers, known::all, nodeId, raft, reads, clock, dispatcher::watchLeader);
        this.outages = ManagerFactory.outageNotifier(raftConfig, keys, context);
        this.proposer = new ProposalGate(
                new LeaderProposer(raft, reads, states, link, log, sources.nanoTime(), sources.secureRandom()), states);
        var directory = config.directory();
        this.saved = new SavedStates(directory, states::current, this::backup, directory.toFile()::getUsableSpace);
        this.lockWatch = new LockWatch(keys, saved, states, context.identitySeal());

        this.images = ManagerFactory.imageStore(config, tls, context, proposer, states);
        this.control = control(ManagerFactory.throughLeader(new LeaderLogs(link), logs), nodes);
        var writer = new Writer(proposer, states, clock);
        this.announcement = new AddressAnnouncement(config, tls, context.loops(), raft, states);
        var admission = new NodeAdmission(writer, clock, new Signers(externalCa(), sources.secureRandom(), clock));
        var membership = ManagerFactory.membership(config, tls, context, raft, writer, dataKeys);
        // A request from another manager is meant for the agents connected here, so it is not forwarded again.
        var own = control(logs::read, nodes).logs();
        this.server = new ManagerServer(
                config.listen(),
                tls,
                context,
                states,
                Stream.concat(
                                context.nodeServices().stream(),
                                Stream.of(
                                        new NodeCaEndpoint(admission),
                                        membership,
                                        new ProposalsEndpoint(log),
                                        new ReadsEndpoint(log, reads),
                                        new LogsEndpoint(own),
                                        images.service(),
                                        new UsageEndpoint(usages, dispatcher::serves),
                                        dispatcher,
                                        new LogBrokerEndpoint(logs, dispatcher::isCurrent),
                                        calls))
                        .toList());
    }

    /** Starts the Raft member, and then the server. If that fails, no part of the manager runs. */
    void start() {
        raft.start(terms, () -> server.follow(known.leader(raft)));
        readiness.start();
        outages.start(() -> readiness.leaderStatus().outage(), sources.clock());
        lockWatch.start();
        usageCopier.start(recordUsage);
        images.start();
        try {
            server.start();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private Control control(LogSource logs, NodeChannel nodes) {
        var random = sources.secureRandom();
        return Control.of(
                proposer,
                states,
                context.images(),
                logs,
                nodes,
                externalCa(),
                context.repositories(),
                new Deliveries.Senders(new Receivers(context.outbound())::post, () -> stateSender.run()),
                Optional.of(images),
                context.outbound().environment(),
                () -> usage.latest().traffic(),
                health,
                sources.clock(),
                random,
                random);
    }

    private CfsslAuthority externalCa() {
        return new CfsslAuthority(
                () -> Optional.of(tls.keyManager()), context.outbound().proxies());
    }

    /** Writes the first change set of the log; throws {@link ManagerFailure} if it cannot. */
    void begin(ChangeSet first) {
        awaitLeading();
        var result = raft.propose(first);
        if (!result.accepted()) {
            throw new ManagerFailure("the cluster could not be created: " + result.message());
        }
    }

    /**
     * Waits until this manager has led. The first manager of a new group leads immediately, whether or not others will
     * follow.
     *
     * @throws ManagerFailure if it does not become the leader
     */
    public void awaitLeading() {
        firstTerm.await();
    }

    /** Sets what sends the state to the backup target when a user asks. It can start only after this manager. */
    public void sendStateWith(Runnable sender) {
        stateSender = sender;
    }

    /** The control API, which serves users' requests. */
    public Control control() {
        return control;
    }

    /** The resource usage of nodes and tasks. */
    public ClusterUsage usage() {
        return usage;
    }

    /** This manager's Prometheus metrics. */
    public ManagerMetrics metrics() {
        return metrics;
    }

    /**
     * Writes all of the cluster to a stream, as it is when a majority has confirmed that this manager's state is
     * current.
     */
    public void backup(OutputStream to) throws IOException {
        backup(to, proposer.read());
    }

    public AddressAnnouncement announcement() {
        return announcement;
    }

    /** This manager's own backups. */
    public SavedStates saved() {
        return saved;
    }

    /** Whether this manager is the leader. */
    public boolean leads() {
        return term().isPresent();
    }

    private void backup(OutputStream to, ClusterState state) throws IOException {
        var unlockKey = state.cluster()
                .map(cluster -> cluster.getUnlockKey().toByteArray())
                .filter(key -> key.length > 0);
        var source = new BackupFile.Source(
                state,
                raft.appliedIndex(),
                keys,
                unlockKey,
                tls.identity().nodeId(),
                sources.clock().instant());
        BackupFile.write(to, source, sources.secureRandom());
    }

    /** The keys that open log and snapshots. They stay usable after this manager is closed. */
    public ManagerKeys keys() {
        return new ManagerKeys(keys);
    }

    /** This manager's view of the cluster; empty until its log is read. */
    public ClusterStates states() {
        return states;
    }

    /** Whether its own demotion has reached this manager's state. */
    public boolean sawDemotion() {
        var self = raft.self();
        return states.current().node(self.nodeId()).filter(self::isDemoted).isPresent();
    }

    /** The term in which this manager leads, with its loops and their reasons; empty while another leads. */
    Optional<LeaderTerm> term() {
        return terms.current();
    }

    /** Every manager and how its gRPC is reached, this one too. */
    public List<Peer> managers() {
        return known.all();
    }

    /** How many committed entries the log of each other manager lacks, by Raft member id; empty unless this one leads. */
    public Map<String, Long> lags() {
        return raft.group().lags().entrySet().stream()
                .collect(Collectors.toMap(lag -> lag.getKey().text(), Map.Entry::getValue));
    }

    /** Why no manager leads and what to do, as checked seconds ago; empty if there is a leader or will be one. */
    public String outage() {
        return readiness.outage();
    }

    /** Why no manager can lead, with the counts; empty if there is a leader or will be one. */
    public Optional<MissingQuorum> absence() {
        return readiness.leaderStatus().absence();
    }

    /** Since when this manager has heard of no leader; empty while there is one. */
    public Optional<Instant> leaderless() {
        return readiness.leaderStatus().leaderless();
    }

    /**
     * Waits until this manager knows its cluster, which needs a leader. False on timeout, or if no manager can lead.
     */
    public boolean awaitCluster(Duration timeout) throws InterruptedException {
        long deadline = sources.nanoTime().getAsLong() + timeout.toNanos();
        while (states.awaitVersion(1, POLL_INTERVAL).isEmpty()) {
            if (!outage().isEmpty() || sources.nanoTime().getAsLong() - deadline >= 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Waits until this manager is a member of the group and has caught up with it.
     *
     * @return false after the {@link JoinDeadline}
     */
    public boolean awaitMember(Duration timeout) {
        var deadline = new JoinDeadline(timeout, sources.nanoTime().getAsLong());
        while (!isMember()) {
            if (deadline.hasPassed(sources.nanoTime().getAsLong(), raft.leader().isPresent())
                    || !Sleep.trySleep(POLL_INTERVAL)) {
                return false;
            }
        }
        return true;
    }

    private boolean isMember() {
        if (raft.group().all().stream().noneMatch(member -> member.id().equals(raft.self()))) {
            return false;
        }
        try {
            return reads.read().cluster().isPresent();
        } catch (ReadFailedException e) {
            return false;
        }
    }

    @Override
    public void close() {
        members.handOverBeforeStop();
        server.close();
        readiness.close();
        outages.close();
        lockWatch.close();
        usageCopier.close();
        images.close();
        raft.close();
    }
}
