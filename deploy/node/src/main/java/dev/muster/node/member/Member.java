package dev.muster.node.member;

import com.google.protobuf.ByteString;
import dev.muster.api.AddressConflict;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Peer;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.consensus.membership.ManagerProbe;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.node.backup.StateSaver;
import dev.muster.node.host.Host;
import dev.muster.pki.CertificateRenewer;
import dev.muster.pki.Enrollment;
import dev.muster.pki.EnrollmentFailure;
import dev.muster.pki.ManagerClocks;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.TlsContexts;
import dev.muster.pki.TrustRoots;
import dev.muster.rpc.RpcCode;
import dev.muster.worker.agent.AgentConfig;
import dev.muster.worker.agent.ClusterListener;
import dev.muster.worker.agent.ManagerLinks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * This host as a member of a cluster: its identity, the agent's connection to the managers, the renewal of its
 * certificate, and the manager half while the node has the manager role. {@link MemberFactory} creates it.
 */
public final class Member implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Member.class.getName());
    private static final Duration RENEWAL = Duration.ofSeconds(20);

    /** Each probe is three broadcasts, which every host on the link receives. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(30);

    private final Host host;
    private final TlsContexts tls;
    private final LocalManager manager;
    private final CloneCheck clone;
    private final ManagerContacts contacts;
    private final CertificateRenewer renewer;
    private final RoleSwitcher role;
    private final ClockCheck clock;
    private final AddressAnnouncer announcer;
    private final CountDownLatch session = new CountDownLatch(1);
    private final ScheduledExecutorService probes = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("address-probes").factory());
    private final ScheduledExecutorService clockChecks = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("clock-check").factory());
    private volatile Optional<AddressConflict> conflict = Optional.empty();
    private volatile String refusal = "";

    Member(
            Host host,
            Membership membership,
            TlsContexts tls,
            LocalManager manager,
            MemberFiles files,
            Enrollment enrollment) {
        this.host = host;
        this.tls = tls;
        this.manager = manager;
        this.clone = manager.cloneCheck();
        this.contacts = new ManagerContacts(host, tls.identity().nodeId(), membership, manager, files.memberships());
        this.announcer = new AddressAnnouncer(tls, manager, contacts);
        this.renewer = new CertificateRenewer(
                tls,
                files.identities(),
                current -> renew(enrollment, current),
                host.sources().clock(),
                host.sources().random().split());
        var clocks = new ManagerClocks(tls, host.sources().clock());
        this.clock = new ClockCheck(
                clocks::read,
                seconds -> reportClock(clocks, seconds),
                host.sources().clock(),
                host.sources().nanoTime());
        this.role = new RoleSwitcher(
                tls,
                manager,
                renewer::renewNow,
                RoleSwitcher.RETRY,
                host.worker()::node,
                contacts::others,
                this::isStranded,
                host.sources().nanoTime());
    }

    /** Starts to renew the certificate, to follow the role that the cluster assigns, and to open a session. */
    void start() {
        renewer.start(this::renewed);
        role.start();
        announcer.start();
        connect();
        var _ = probes.scheduleWithFixedDelay(this::probeAddress, 0, PROBE_INTERVAL.toSeconds(), TimeUnit.SECONDS);
        var _ = clockChecks.scheduleWithFixedDelay(this::checkClock, 0, ClockCheck.PAUSE.toSeconds(), TimeUnit.SECONDS);
    }

    private boolean isStranded() {
        return host.worker().connected()
                && manager().map(node -> node.leaderless().isPresent()).orElse(manager.leftBehind());
    }

    private void checkClock() {
        try {
            if (!isClone()) {
                clock.pass(
                        contacts.others(),
                        host.worker().connected(),
                        host.worker().node().hasClockOffset());
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot check the clock: {0}", e.getMessage());
        }
    }

    private void reportClock(ManagerClocks clocks, long secondsAhead) {
        for (String address : contacts.ownLast()) {
            if (clocks.report(address, secondsAhead)) {
                return;
            }
        }
    }

    /** What is wrong with this host's clock and its certificate. */
    public List<String> dateWarnings() {
        return Stream.of(clock.warning(), renewer.problem())
                .filter(one -> !one.isEmpty())
                .toList();
    }

    /** The clock or the certificate that keeps this host from the managers, who then only seem to be away. */
    String tlsProblem() {
        boolean cutOff = manager()
                .map(node -> !node.outage().isEmpty())
                .orElse(!host.worker().connected());
        if (!cutOff) {
            return "";
        }
        return clock.breaksTls() ? clock.warning() : manager.certificateProblem();
    }

    /** The original reports a clone with its address. The clone stops acting as the node. */
    private void probeAddress() {
        var other = clone.guard().probe();
        if (clone.guard().original().isEmpty()) {
            conflict = other.map(mac -> AddressConflict.newBuilder()
                    .setAddress(Memberships.advertisedHost(membership()))
                    .setMac(mac)
                    .build());
            return;
        }
        LOG.log(System.Logger.Level.WARNING, "{0}", clone.finding());
        host.worker().disconnect();
        // A silenced connection only ends the tasks.
        connect();
        role.close();
        manager.close();
        probes.shutdown();
    }

    private void connect() {
        host.worker()
                .connect(
                        new ManagerLinks(tls, host.loops()),
                        new AgentConfig(
                                contacts.ownFirst(),
                                membership().dataPathAddress(),
                                clone::addressMissing,
                                clone.guard()::isClone,
                                () -> conflict),
                        new Listener());
    }

    /** A renewal can change the node's role. */
    private NodeIdentity renew(Enrollment enrollment, TlsContexts current) {
        if (clone.guard().isClone() || isClone()) {
            throw new EnrollmentFailure(EnrollmentFailure.Reason.REFUSED, clone.finding());
        }
        return enrollment.renew(current, contacts.ownLast(), RENEWAL);
    }

    public boolean isClone() {
        return !clone.finding().isEmpty();
    }

    /** @throws ControlFailure if this host is a clone */
    void requireOriginal() {
        String finding = identity().role() == NodeRole.ROLE_MANAGER ? clone.search() : clone.finding();
        if (!finding.isEmpty()) {
            throw new ControlFailure(RpcCode.FAILED_PRECONDITION, finding);
        }
    }

    private void renewed(NodeIdentity renewed) {
        LOG.log(
                System.Logger.Level.INFO,
                "certificate renewed until {0}, as a {1}",
                renewed.expiresAt(),
                renewed.role() == NodeRole.ROLE_MANAGER ? "manager" : "worker");
        role.wake();
    }

    public NodeIdentity identity() {
        return tls.identity();
    }

    ManagerProbe probe() {
        return new ManagerProbe(tls);
    }

    public Membership membership() {
        return contacts.membership();
    }

    public Optional<ManagerNode> manager() {
        return manager.node();
    }

    /** The keys for this host's log. On a locked disk they are not available otherwise. */
    Optional<ManagerKeys> keys() {
        return manager.keys();
    }

    /** Why this host may not be its node; empty if the managers accept it or could not be reached. */
    public String refusal() {
        return clone.guard().original().isEmpty() ? refusal : clone.finding();
    }

    /** Why this host does not have its role, or why its manager does not work; empty if there is no problem. */
    public String problem() {
        return Stream.of(
                        refusal(),
                        tlsProblem(),
                        // Then the cluster works without this manager, whose own advice would mislead.
                        renewer.isRefused() ? renewer.problem() : "",
                        role.problem(),
                        manager.failure(),
                        announcer.problem(),
                        manager().map(ManagerNode::outage).orElse(""),
                        renewer.problem())
                .filter(one -> !one.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** The managers that this host knows. */
    public List<Peer> managers() {
        return contacts.all();
    }

    /** Waits until this host is a manager and a member of the Raft group; false on timeout. */
    public boolean awaitManager(Duration timeout) {
        return role.await(NodeRole.ROLE_MANAGER, timeout)
                && manager().map(node -> node.awaitMember(timeout)).orElse(false);
    }

    /** Gives up the manager role gracefully, if possible: see {@link SelfDemotion}. Refuses to lose a shared image. */
    void resign() {
        if (!clone.search().isEmpty()) {
            return;
        }
        manager()
                .ifPresent(manager ->
                        manager.control().images().checkLeave(identity().nodeId()));
        if (!contacts.others().isEmpty()) {
            manager()
                    .ifPresent(manager ->
                            SelfDemotion.demote(manager.control(), identity().nodeId(), role));
        }
    }

    /** Waits until the agent has had a session; false on timeout. */
    public boolean awaitSession(Duration timeout) {
        try {
            return session.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Ends the connection and the manager half; containers stay. */
    @Override
    public void close() {
        clockChecks.shutdownNow();
        probes.close();
        announcer.close();
        role.close();
        renewer.close();
        host.worker().disconnect();
        manager.close();
    }

    private final class Listener implements ClusterListener {
        @Override
        public void managersChanged(List<Peer> managers) {
            contacts.learn(managers);
        }

        @Override
        public void rootChanged(ByteString rootCaPem) {
            renewer.wantRoots(TrustRoots.read(rootCaPem.toByteArray()));
        }

        @Override
        public void nodeChanged(Node node) {
            renewer.wantSigner(node.getCertificateIssuerWanted());
            role.wake();
        }

        @Override
        public void connectionChanged(boolean connected, String detail) {
            if (connected) {
                refusal = "";
                clone.accepted();
                session.countDown();
            }
        }

        @Override
        public void refused(String reason) {
            if (refusal.isEmpty()) {
                LOG.log(System.Logger.Level.WARNING, "the managers reject this node: {0}", reason);
            }
            refusal = reason;
        }

        @Override
        public void cloned(String reason) {
            clone.refused(reason);
            refused(reason);
            if (manager.running()) {
                manager.closeInBackground("manager-cloned");
            }
        }
    }

    /** Empty while this node is not a manager. */
    public Optional<StateSaver> saver() {
        return manager.saver();
    }
}
