package dev.muster.worker.agent;

import dev.muster.api.AnnounceRestartRequest;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Generation;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeUsage;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.worker.agent.AssignmentApplier.NetworkSettings;
import dev.muster.worker.journal.JournalFailure;
import dev.muster.worker.lease.NodeLeases;
import dev.muster.worker.storage.StorageExecutor;
import dev.muster.worker.task.NodeServices;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Finds a manager and runs one session after another, on one thread, until that thread is interrupted or the host is
 * silenced. Sessions call back from their own threads.
 */
final class ManagerConnection {
    private static final Logger LOG = System.getLogger(ManagerConnection.class.getName());
    private static final int MAX_LOGGED_REASONS = 50;

    /** How long a stopping daemon looks for the leader: longer than an election. */
    private static final Duration ANNOUNCEMENT_TIMEOUT = Duration.ofSeconds(5);

    /** A manager that does not answer leaves time for the others. */
    private static final Duration ANNOUNCEMENT_CALL_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The dependencies of a connection. They all outlive it.
     *
     * @param descriptionChanges gets a permit for each change that managers wait for
     */
    record Parts(
            LastClusterState memory,
            AssignmentApplier applier,
            NodeLeases leases,
            StatusOutbox outbox,
            LogShipper logs,
            CallServer calls,

            StorageExecutor storage,
            NodeServices node,
            SessionFile sessionFile,
            Supplier<NodeDescription> description,
            Semaphore descriptionChanges,
            Supplier<NodeUsage> usage,
            Consumer<AssignmentSet> resend,

            RandomGenerator random) {}

    private final Parts parts;
    private final ManagerLinks links;
    private final AgentConfig config;
    private final ClusterListener listener;
    private final ManagerDirectory directory;
    private final ReconnectPauses backoff;
    private final ManagerSearch search;
    private final CountDownLatch never = new CountDownLatch(1);
    private SessionRequest registration = SessionRequest.getDefaultInstance();
    private String address = "";

    /** Since the daemon started. A cluster that has had a leader of the last release never gets an older one. */
    private volatile boolean hadSession;

    /** Since the last session. Each manager has its own, and they are tried in turn. */
    private final Set<String> loggedReasons = ConcurrentHashMap.newKeySet();

    ManagerConnection(Parts parts, ManagerLinks links, AgentConfig config, ClusterListener listener) {
        this.parts = parts;
        this.links = links;
        this.config = config;
        this.listener = listener;
        this.backoff = new ReconnectPauses(parts.random());
        this.directory = new ManagerDirectory(config.managers());
        var channels = new ManagerChannels(links::open, links.tls()::identity);
        this.search =
                new ManagerSearch(directory, channels, backoff, parts.node().nanoClock());
        search.learn(parts.memory().session());
    }

    void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (config.silenced().getAsBoolean()) {
                    endTasks("this host is a clone");
                    return;
                }
                var pause = attempt();
                if (!pause.isZero() && never.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "disconnected");
        } finally {
            search.disconnect();
            setConnected(false, "disconnected");
        }
    }

    /** Tries to run one session; returns how long to wait before the next attempt. */
    private Duration attempt() throws InterruptedException {
        try {
            registration = SessionRequest.newBuilder()
                    .setDescription(description())
                    .setDataPathAddress(config.dataPathAddress())
                    .setAddressMissing(config.addressMissing().getAsBoolean())
                    .setSessionId(parts.memory().sessionId())
                    .build();
            var link = search.next();
            address = link.address();
            if (!hadSession) {
                ManagerVersion.check(link);
            }
            new AgentSession(link, links, this, parts).run(registration, search);
            return Duration.ZERO;
        } catch (LinkFailure e) {
            setConnected(false, String.valueOf(e.getMessage()));
            if (e.removed()) {
                endTasks("this node was removed from its cluster");
            }
            if (e.cloned()) {
                endTasks("this host is a clone");
                listener.cloned(String.valueOf(e.getMessage()));
            } else if (e.refused() || e.tooOld()) {
                listener.refused(String.valueOf(e.getMessage()));
            }
            if (e.leader().isEmpty()) {
                logFailure(e);
            }
            return search.failed(e);
        } catch (JournalFailure e) {
            if (Thread.interrupted()) {
                // The thread was interrupted while it had a file open.
                throw new InterruptedException(e.getMessage());
            }
            // For example a full disk. A failure to store state must not stop the reconnection attempts.
            setConnected(false, String.valueOf(e.getMessage()));
            LOG.log(Level.WARNING, "no session: {0}", e.getMessage());
            return search.failedHere();
        } catch (RuntimeException e) {
            // If this thread ended, the node would stay down for good while its daemon seems well.
            setConnected(false, e.toString());
            LOG.log(Level.ERROR, "the session with the managers has failed, restarting it", e);
            backoff.slowDown();
            return search.failedHere();
        }
    }

    /**
     * Tells the leader that the daemon stops: alone, so that its containers stay, or with its host. Call it after
     * {@link #run} has ended, because a new session would cancel the announcement.
     */
    void announceRestart(boolean withHost) throws InterruptedException {
        try {
            if (!config.silenced().getAsBoolean()) {
                announceToLeader(withHost);
            }
        } finally {
            search.disconnect();
        }
    }

    private void announceToLeader(boolean withHost) throws InterruptedException {
        long deadline = parts.node().nanoClock().getAsLong() + ANNOUNCEMENT_TIMEOUT.toNanos();
        directory.follow(address);
        int unanswered = 0;
        while (true) {
            try (var link = search.linkTo(directory.next())) {
                var request = AnnounceRestartRequest.newBuilder()
                        .setRegistration(registration)
                        .setWithHost(withHost)
                        .build();
                link.call(ANNOUNCEMENT_CALL_TIMEOUT, manager -> manager.announceRestart(request));
                return;
            } catch (LinkFailure e) {
                unanswered = e.electing() ? 0 : unanswered + 1;
                if (unanswered > directory.all().size()
                        || parts.node().nanoClock().getAsLong() - deadline >= 0) {
                    LOG.log(
                            Level.INFO,
                            "could not tell the leader that this daemon is stopping, so its tasks may be"
                                    + " replaced soon: {0}",
                            e.getMessage());
                    return;
                }
                if (e.electing() && e.leader().filter(directory::follow).isEmpty()) {
                    var _ = never.await(ReconnectPauses.FIRST.toNanos(), TimeUnit.NANOSECONDS);
                }
            }
        }
    }

    /** Ends this node's tasks. They belong to other hosts, and would otherwise run twice. */
    private void endTasks(String why) {
        parts.storage().forget();
        parts.node().csi().assign(Map.of());
        var session = parts.memory().session();
        if (session.getFloatingAddressesCount() > 0) {
            changed(session.toBuilder().clearFloatingAddresses().build());
        }
        parts.memory().forget().ifPresent(nothing -> {
            LOG.log(Level.WARNING, "{0}: stopping its tasks", why);
            parts.leases().assign(nothing.leases(), Generation.getDefaultInstance());
            parts.applier()
                    .offer(new AssignmentApplier.Target(nothing, Generation.getDefaultInstance(), _ -> {}, true));
        });
    }

    private void logFailure(LinkFailure failure) {
        var reason = String.valueOf(failure.getMessage());
        if (loggedReasons.size() >= MAX_LOGGED_REASONS) {
            loggedReasons.clear();
        }
        if (loggedReasons.add(reason)) {
            LOG.log(Level.INFO, "no session: {0}; managers tried: {1}", reason, directory.all());
        }
    }

    private void setConnected(boolean now, String detail) {
        parts.node().addresses().connected(now);
        if (parts.memory().connected(now)) {
            LOG.log(Level.INFO, now ? "session with manager {0}" : "session over: {0}", detail);
            listener.connectionChanged(now, detail);
        }
    }

    NodeDescription description() {
        return parts.description().get().toBuilder()
                .setRelay(search.neededRelay())
                .build();
    }

    void registered(String id, SessionMessage message) {
        parts.memory().sessionId(id);
        hadSession = true;
        search.registered(id);
        loggedReasons.clear();
        changed(message);
        setConnected(true, search.path());
    }

    void changed(SessionMessage message) {
        var now = remembered(message);
        var before = parts.memory().replaceSession(now);
        parts.applier().settings(settings(now), now.getDefaultLogDriver());
        parts.node().networks().closeToContainers(UserEndpoints.closed(now.getManagersList()));
        parts.node().addresses().assign(now);
        if (!now.equals(before)) {
            parts.sessionFile().save(now);
        }
        notifyListener(before, now);
    }

    /** The message to store for the next process, with the address that the networks actually use. */
    private SessionMessage remembered(SessionMessage message) {
        var kept = message.toBuilder().clearSessionId().clearUnconfirmedRestore();
        if (message.getUnconfirmedRestore()) {
            var before = parts.memory().session();
            kept.clearFloatingAddresses().addAllFloatingAddresses(before.getFloatingAddressesList());
            kept.clearFencedHosts().addAllFencedHosts(before.getFencedHostsList());
        }
        if (!config.dataPathAddress().isEmpty()) {
            kept.getNodeBuilder().getStatusBuilder().setAddress(config.dataPathAddress());
        }
        return kept.build();
    }

    static Optional<NetworkSettings> settings(SessionMessage session) {
        var address = session.getNode().getStatus().getAddress();
        return address.isEmpty() || session.getDataPathPort() == 0
                ? Optional.empty()
                : Optional.of(new NetworkSettings(address, session.getDataPathPort()));
    }

    private void notifyListener(SessionMessage before, SessionMessage now) {
        if (!now.getManagersList().isEmpty()) {
            search.learn(now);
            if (!now.getManagersList().equals(before.getManagersList())) {
                listener.managersChanged(now.getManagersList());
            }
        }
        if (!now.getRootCaPem().isEmpty()) {
            // Notify every time: the previous process may have received this and ended before acting on it.
            listener.rootChanged(now.getRootCaPem());
        }
        if (now.hasNode()) {
            listener.nodeChanged(now.getNode());
        }
    }

    /** Takes a complete set of messages; false if it comes from an older leadership than one seen before. */
    boolean assigned(List<AssignmentsMessage> messages, AssignmentApplier.Acknowledgement acknowledgement) {
        var next = parts.memory().apply(messages);
        if (next.isEmpty()) {
            return false;
        }
        boolean complete = messages.getFirst().getType() == AssignmentsMessage.Type.COMPLETE;
        var generation = messages.getLast().getGeneration();
        search.assigned(generation);
        AssignmentApplier.Acknowledgement inForce = applied -> {
            parts.node().addresses().portsInForce();
            acknowledgement.applied(applied);
        };
        parts.leases().assign(next.get().leases(), generation);
        parts.applier().offer(new AssignmentApplier.Target(next.get(), generation, inForce, complete));
        parts.storage().assign(next.get().storageWork());
        parts.node().csi().assign(next.get().csiWork());
        if (complete) {
            parts.resend().accept(next.get());
        }
        return true;
    }
}
