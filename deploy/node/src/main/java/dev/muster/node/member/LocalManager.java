package dev.muster.node.member;

import dev.muster.api.ClusterSpec;
import dev.muster.dial.Outbound;
import dev.muster.host.DurationText;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.ManagerSuperseded;
import dev.muster.manager.assembly.ManagerFactory;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.assembly.NewCluster;
import dev.muster.manager.assembly.recovery.ManagerBackup;
import dev.muster.manager.assembly.recovery.ManagerRecovery;
import dev.muster.manager.assembly.recovery.TemporaryCertificate;
import dev.muster.manager.consensus.peer.MissingQuorum;
import dev.muster.node.backup.ResticRepositories;
import dev.muster.node.backup.StateSaver;
import dev.muster.node.host.Host;
import dev.muster.node.host.HostPort;
import dev.muster.node.upgrade.StateConversions;
import dev.muster.pki.IdentityDirectory;
import dev.muster.pki.IdentitySeal;
import dev.muster.pki.TlsContexts;
import dev.muster.worker.storage.TransferServer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The manager on this host. It starts and stops with the manager role, and neither affects containers. One thread at a
 * time starts or stops it; any thread may read.
 */
final class LocalManager implements RoleSwitcher.Manager, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LocalManager.class.getName());
    static final Duration LOG_READ_TIMEOUT = Duration.ofSeconds(30);

    private final Host host;
    private final TemporaryCertificate certificate;
    private final IdentityDirectory identities;
    private final Membership membership;
    private final ManagerConfig config;
    private final CloneCheck clone;
    private volatile @Nullable ManagerNode node;
    private volatile @Nullable StateSaver saver;
    private volatile @Nullable ManagerSuperseded superseded;

    /** Why the manager has stopped by itself; empty once it runs again. */
    private volatile String failure = "";

    /** The keys of the most recent manager: on a locked cluster, the files on disk are not enough to open the log. */
    private volatile @Nullable ManagerKeys held;

    LocalManager(Host host, Membership membership, TlsContexts tls, IdentityDirectory identities) {
        this.host = host;
        this.certificate =
                new TemporaryCertificate(tls, host.sources(), outbound().proxies());
        this.identities = identities;
        this.membership = membership;
        this.config = Memberships.managerConfig(host, membership, ManagerFiles.directory(host));
        this.clone = CloneCheck.of(host, membership, tls);
        host.worker()
                .transfers()
                .configure(new TransferServer.Settings(
                        tls,
                        host.loops(),
                        config.listen(),
                        HostPort.parse(membership.advertiseAddress(), 2377).port()));
        host.worker()
                .reservePorts(
                        Set.of(HostPort.parse(membership.listenAddress(), 2377).port(), host.options().raftPort));
    }

    Optional<ManagerNode> node() {
        return Optional.ofNullable(node);
    }

    CloneCheck cloneCheck() {
        return clone;
    }

    Optional<StateSaver> saver() {
        return Optional.ofNullable(saver);
    }

    String certificateProblem() {
        return certificate.problem();
    }

    @Override
    public void checkCertificate() {
        ManagerNode current = node;
        if (current != null && current.leaderless().isPresent() && certificate.needsRestart()) {
            close();
        } else if (current != null) {
            certificate.follow(current.states().current());
        }
    }

    String failure() {
        return failure;
    }

    /** The keys of the current or most recent manager. */
    Optional<ManagerKeys> keys() {
        return Optional.ofNullable(held);
    }

    /** Creates the cluster. On failure, throws {@code ManagerFailure} and leaves nothing behind. */
    void found(NewCluster cluster) {
        // A crash during an earlier attempt may have left a log that no identity belongs to.
        ManagerFiles.eraseRemains(host);
        try {
            start(factory -> factory.found(cluster));
        } catch (RuntimeException e) {
            ManagerFiles.erase(host);
            throw e;
        }
    }

    /** Whether an earlier daemon has left state from which a manager can resume. */
    boolean hasState() {
        return ManagerFactory.hasState(config);
    }

    /**
     * Continues as the only manager of a new Raft group, with the newest cluster state that this host has; throws
     * {@code ManagerFailure}.
     *
     * @param known the keys of this host's previous manager; empty if only the keys on disk are available
     * @param settings the changes to the cluster's settings
     */
    void force(Optional<ManagerKeys> known, ManagerRecovery.Self self, ClusterSpec settings) {
        ManagerKeys keys = known.orElseGet(this::opened);
        ManagerRecovery.force(config, self, keys, settings, host.sources());
        resume(keys, LOG_READ_TIMEOUT);
        node().orElseThrow().awaitLeading();
    }

    /**
     * Starts as the only manager of the cluster in a backup. On failure, throws {@code ManagerFailure} and leaves
     * nothing behind.
     */
    void restore(ManagerBackup backup, ManagerRecovery.Self self) {
        ManagerFiles.eraseRemains(host);
        try {
            ManagerRecovery.restore(config, self, backup, host.sources());
            resume(
                    ManagerKeys.open(
                            config.directory(),
                            backup.unlockKey(),
                            host.sources().secureRandom()),
                    LOG_READ_TIMEOUT);
            node().orElseThrow().awaitLeading();
        } catch (RuntimeException e) {
            // The shared images stay for the next attempt.
            close();
            erase();
            throw e;
        }
    }

    /**
     * Resumes from the state that an earlier daemon left; throws {@code ManagerFailure}.
     *
     * @param timeout how long to wait for the log to be read
     */
    void resume(ManagerKeys keys, Duration timeout) {
        held = keys;
        certificate.beforeStart(config.directory(), keys);
        ManagerNode resumed = start(factory -> factory.resume(keys));
        try {
            if (!resumed.awaitCluster(timeout)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "this manager has not loaded the cluster''s state yet, retrying: {0}",
                        resumed.absence()
                                .map(MissingQuorum::cause)
                                .orElse("there has been no leader for " + DurationText.exact(timeout)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Like {@link #resume}, but a temporary failure (full disk, port in use) is only logged. The manager starts later,
     * because the node still has the role.
     */
    void resumeOrRetry(ManagerKeys keys, Duration timeout) {
        held = keys;
        if (!clone.managerObstacle().isEmpty()) {
            return;
        }
        try {
            resume(keys, timeout);
        } catch (ManagerFailure e) {
            if (!e.temporary()) {
                throw e;
            }
            LOG.log(System.Logger.Level.WARNING, "the manager cannot start: {0}", e.getMessage());
        }
    }

    /**
     * Joins the existing managers, or continues an interrupted attempt; throws {@code ManagerFailure}.
     *
     * @param managers HOST:PORT of the others
     */
    @Override
    public void join(List<String> managers, Duration timeout) {
        ManagerSuperseded gone = superseded;
        if (gone != null) {
            throw gone;
        }
        String obstacle = clone.managerObstacle();
        if (!obstacle.isEmpty()) {
            throw new IllegalStateException("this node cannot be a manager: " + obstacle);
        }
        if (hasState()) {
            resume(opened(), LOG_READ_TIMEOUT);
            return;
        }
        String address = Memberships.problem(host, membership);
        if (!address.isEmpty()) {
            throw new IllegalStateException("this node cannot be a manager: " + address);
        }
        erase();
        start(factory -> factory.join(managers, timeout));
    }

    private ManagerKeys opened() {
        ManagerKeys known = held;
        return known != null ? known : ManagerFiles.keys(host, Optional.empty()).orElseThrow();
    }

    /** Unseals the node's key first, because the key that seals it is deleted. */
    private void erase() {
        identities.seal(Optional.empty());
        held = null;
        ManagerFiles.erase(host);
    }

    /** Starts a manager and makes it the current one, or closes it if it has already failed. */
    private ManagerNode start(Function<ManagerFactory, ManagerNode> how) {
        var hasFailed = new AtomicBoolean();
        ManagerNode started;
        host.worker().transfers().yieldPort(true);
        try {
            started = how.apply(factory(hasFailed));
        } catch (RuntimeException e) {
            host.worker().transfers().yieldPort(false);
            throw e;
        }
        held = started.keys();
        synchronized (this) {
            saver = StateSaver.start(host, started, certificate.tls().identity().nodeId());
            node = started;
        }
        if (hasFailed.get()) {
            close();
        } else {
            failure = "";
        }
        return started;
    }

    private ManagerFactory factory(AtomicBoolean hasFailed) {
        return new ManagerFactory(
                config,
                certificate.tls(),
                new ManagerContext(
                        host.loops(),
                        host.images(),
                        new ResticRepositories(host.options().dataDir),
                        outbound(),
                        StateConversions.ALL,
                        cause -> {
                            // A failed manager may report further failures. They must not stop the next manager.
                            if (hasFailed.compareAndSet(false, true)) {
                                failed(cause);
                            }
                        },
                        key -> identities.seal(key.map(secret ->
                                new IdentitySeal(secret, host.sources().secureRandom()))),
                        host.sources(),
                        host.meters(),
                        List.of(host.worker().transfers().service()),
                        host.worker().transfers()::take,
                        clone.addressMissing() ? () -> false : clone::addressMissing));
    }

    private Outbound outbound() {
        var settings = host.options().registries.settings();
        return new Outbound(settings::proxyTo, settings.environment());
    }

    @Override
    public boolean running() {
        return node != null;
    }

    @Override
    public boolean leftBehind() {
        return node != null || superseded != null || !failure.isEmpty();
    }

    /** Only a demotion that this manager has seen was checked against its shared images. Otherwise they may be the last copies. */
    @Override
    public void end() {
        boolean sawDemotion = node().filter(ManagerNode::sawDemotion).isPresent();
        close();
        erase();
        if (sawDemotion) {
            ManagerFiles.eraseImages(host);
        } else if (Files.exists(ManagerFiles.images(host))) {
            LOG.log(System.Logger.Level.INFO, "the shared images stay in {0}", ManagerFiles.images(host));
        }
        superseded = null;
        failure = "";
    }

    private void failed(Throwable cause) {
        if (cause instanceof ManagerSuperseded gone) {
            superseded = gone;
            closeInBackground("manager-superseded");
        } else if (cause instanceof ManagerFailure stopped && stopped.temporary()) {
            failure = String.valueOf(stopped.getMessage());
            LOG.log(System.Logger.Level.ERROR, "the manager stops, containers keep running: {0}", failure);
            closeInBackground("manager-stopped");
        } else {
            endDaemon(cause);
        }
    }

    /** A manager that cannot write its log must not continue. The supervisor restarts the daemon. */
    private static void endDaemon(Throwable cause) {
        LOG.log(
                System.Logger.Level.ERROR,
                "the manager cannot continue: the daemon exits, containers keep running",
                cause);
        Thread.ofPlatform().name("halt").start(() -> Runtime.getRuntime().halt(3));
    }

    /** Closes on a new thread, because the caller may be a thread of the manager that is being closed. */
    void closeInBackground(String name) {
        Thread.ofPlatform().name(name).start(this::close);
    }

    /** Stops the manager until the next start. */
    @Override
    public void close() {
        ManagerNode ending;
        StateSaver saving;
        synchronized (this) {
            ending = node;
            node = null;
            saving = saver;
            saver = null;
        }
        if (saving != null) {
            saving.close();
        }
        if (ending != null) {
            ending.close();
            host.worker().transfers().yieldPort(false);
        }
    }
}
