package dev.muster.manager.consensus.raft;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.ChangeSet;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.api.NodeRole;
import dev.muster.host.TestPorts;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.Leadership;
import dev.muster.manager.state.proposal.LeadershipListener;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.TlsContexts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Managers of one cluster in this process: real Raft, real TLS, real files. */
final class TestManagers implements AutoCloseable {
    static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");
    static final String CLUSTER = "1".repeat(25);

    /** Slack for a machine that does much else; the first election is quick. */
    private static final RaftTimings TIMINGS = new RaftTimings(
            Duration.ofMillis(1500),
            Duration.ofMillis(3000),
            Duration.ofMillis(50),
            Duration.ofMillis(150),
            Duration.ofSeconds(2),
            Duration.ofSeconds(30));

    private final SecureRandom random = new SecureRandom();
    private final CertificateAuthority authority = CertificateAuthority.create(random, Instant.now());
    private final Path directory;
    private final long snapshotEntries;
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Map<String, Integer> reachedAt = new HashMap<>();
    private final Map<String, Long> epochs = new HashMap<>();
    private final List<Manager> running = new ArrayList<>();
    private RaftTimings timings = TIMINGS;

    /** Asked at each handshake of a manager. */
    volatile Predicate<String> addressLost = _ -> false;

    TestManagers(Path directory, long snapshotEntries) {
        this.directory = directory;
        this.snapshotEntries = snapshotEntries;
    }

    /** One of them. */
    record Manager(
            String id, RaftNode raft, ClusterStates states, KeyRing keys, Terms terms, List<Throwable> failures) {
        boolean leads() {
            return terms.open().isPresent();
        }
    }

    /** What the listener was told. */
    static final class Terms implements LeadershipListener {
        private final List<String> events = new CopyOnWriteArrayList<>();
        private volatile Optional<Leadership> open = Optional.empty();

        @Override
        public void leadershipBegan(Leadership leadership) {
            events.add("began " + leadership.term());
            open = Optional.of(leadership);
        }

        @Override
        public void leadershipEnded(Leadership leadership) {
            events.add("ended " + leadership.term());
            open = Optional.empty();
        }

        Optional<Leadership> open() {
            return open;
        }

        List<String> events() {
            return events;
        }
    }

    /** From the next start of each on, the log is kept this long for one that is away. */
    void followerTimeout(Duration followerTimeout) {
        timings = new RaftTimings(
                TIMINGS.electionMin(),
                TIMINGS.electionMax(),
                TIMINGS.firstElectionMin(),
                TIMINGS.firstElectionMax(),
                TIMINGS.request(),
                followerTimeout);
    }

    /** From the next start of each on, a leader is not missed for its silence while a test runs. */
    void withoutElectionTimeout() {
        timings = new RaftTimings(
                Duration.ofMinutes(10),
                Duration.ofMinutes(11),
                TIMINGS.firstElectionMin(),
                TIMINGS.firstElectionMax(),
                TIMINGS.request(),
                TIMINGS.followerTimeout());
    }

    /** Starts the first manager, or one that was there before. */
    Manager start(String id) {
        var home = directory.resolve(id);
        var keys = KeyRing.exists(home)
                ? KeyRing.open(home, Optional.empty(), random)
                : KeyRing.create(home, Optional.empty(), random);
        return start(id, true, keys);
    }

    private Manager start(String id, boolean first, KeyRing keys) {
        var states = new ClusterStates();
        var terms = new Terms();
        var failures = new CopyOnWriteArrayList<Throwable>();
        var raft = new RaftNode(config(id), first, keys, states, failures::add, random).start(terms);
        var manager = new Manager(id, raft, states, keys, terms, failures);
        running.add(manager);
        return manager;
    }

    /** Starts the first manager, which leads when this returns. */
    Manager startLeading(String id) {
        var first = start(id);
        await(id + " leads", first::leads);
        return first;
    }

    /** Starts another manager, which is a member when this returns. */
    Manager add(String id, Manager leader) {
        var joining = startJoining(id, leader);
        leader.raft().group().add(member(id), address(id));
        await(
                id + " is a member",
                () -> joining.raft().group().all().stream()
                        .anyMatch(member -> member.id().nodeId().equals(id)));
        return joining;
    }

    /** Creates a config of that many bytes. */
    static ChangeSet create(String id, int bytes) {
        return new ChangeSetBuilder(AT, "test")
                .create(Config.newBuilder()
                        .setId(id)
                        .setSpec(ConfigSpec.newBuilder()
                                .setAnnotations(Annotations.newBuilder().setName(id))
                                .setData(ByteString.copyFrom(new byte[bytes])))
                        .build())
                .build();
    }

    /** Starts a manager that waits to be added; it has the keys of one that is there. */
    Manager startJoining(String id, Manager member) {
        var keys = KeyRing.receive(
                directory.resolve(id), member.keys().keys(), member.keys().active(), Optional.empty(), random);
        return start(id, false, keys);
    }

    /** Starts a manager with what it has on its disk. */
    Manager resume(String id) {
        var keys = KeyRing.open(directory.resolve(id), Optional.empty(), random);
        return start(id, false, keys);
    }

    /** From now on the manager belongs to the group of this epoch. */
    void epoch(String id, long epoch) {
        epochs.put(id, epoch);
    }

    static MemberId member(String id) {
        return new MemberId(id, "log");
    }

    /** Where the others look for it. */
    String address(String id) {
        return "127.0.0.1:" + reachedAt.getOrDefault(id, port(id));
    }

    /** From its next start on the others reach the manager through something that listens on another port. */
    void reachedThrough(String id, StallingProxy proxy) {
        reachedAt.put(id, proxy.port());
    }

    /** From its first start on, the manager listens where another one did that is gone. */
    void takesAddressOf(String id, String gone) {
        ports.put(id, port(gone));
    }

    Path home(String id) {
        return directory.resolve(id);
    }

    Manager running(String id) {
        return running.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
    }

    /** Stops them side by side. */
    void stop(Manager... some) {
        running.removeAll(List.of(some));
        Closing.all(Stream.of(some).map(Manager::raft).toList());
    }

    @Override
    public void close() {
        stop(running.toArray(Manager[]::new));
    }

    static void await(String what, BooleanSupplier condition) {
        Awaitility.await(what)
                .atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(5))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(condition::getAsBoolean);
    }

    /** The certificate that a node of the cluster shows, and the roots that it trusts. */
    TlsContexts tls(String id, NodeRole role) {
        var identity = authority.selfIssue(new PeerIdentity(id, role, CLUSTER), Instant.now(), Duration.ofDays(1));
        return new TlsContexts(identity, InstantSource.system());
    }

    RaftConfig config(String id) {
        return new RaftConfig(
                directory.resolve(id),
                member(id),
                CLUSTER,
                epochs.getOrDefault(id, 0L),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port(id)),
                address(id),
                tls(id, NodeRole.ROLE_MANAGER),
                timings,
                snapshotEntries,
                new SimpleMeterRegistry(),
                () -> addressLost.test(id));
    }

    int port(String id) {
        return ports.computeIfAbsent(id, _ -> TestPorts.reserve());
    }
}
