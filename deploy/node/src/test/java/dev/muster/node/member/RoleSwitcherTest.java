package dev.muster.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.TlsContexts;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RoleSwitcherTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String NODE = "n1";

    private final SecureRandom random = new SecureRandom();
    private final CertificateAuthority authority = CertificateAuthority.create(random, Instant.now());
    private final FakeManager manager = new FakeManager();
    private final AtomicInteger renewals = new AtomicInteger();
    private final AtomicLong skippedNanos = new AtomicLong();
    private volatile Node node = Node.getDefaultInstance();
    private TlsContexts tls;
    private RoleSwitcher switcher;

    /** A manager that notes what is done to it. */
    private static final class FakeManager implements RoleSwitcher.Manager {
        private final List<String> calls = new CopyOnWriteArrayList<>();
        private volatile String refusal = "";
        private volatile boolean running;
        private volatile boolean left;
        private volatile boolean stranded;
        private final AtomicInteger passes = new AtomicInteger();
        private volatile CountDownLatch slow = new CountDownLatch(0);

        @Override
        public boolean running() {
            return running;
        }

        @Override
        public boolean leftBehind() {
            return running || left;
        }

        @Override
        public void join(List<String> managers, Duration timeout) {
            calls.add("join " + managers);
            try {
                slow.await();
            } catch (InterruptedException e) {
                calls.add("interrupted");
                return;
            }
            if (!refusal.isEmpty()) {
                throw new IllegalStateException(refusal);
            }
            running = true;
        }

        @Override
        public void checkCertificate() {
            passes.incrementAndGet();
        }

        @Override
        public void end() {
            calls.add("end");
            running = false;
            left = false;
            stranded = false;
        }
    }

    @BeforeEach
    void worker() {
        tls = new TlsContexts(
                authority.selfIssue(identity(NodeRole.ROLE_WORKER), Instant.now(), Duration.ofDays(1)),
                InstantSource.system());
    }

    @AfterEach
    void close() {
        if (switcher != null) {
            switcher.close();
        }
    }

    private static PeerIdentity identity(NodeRole role) {
        return new PeerIdentity(NODE, role, "1".repeat(25));
    }

    private void start(Duration retry) {
        switcher = new RoleSwitcher(
                tls,
                manager,
                renewals::incrementAndGet,
                retry,
                () -> node,
                () -> List.of("m:2377"),
                () -> manager.stranded,
                () -> System.nanoTime() + skippedNanos.get());
        switcher.start();
    }

    /** The interval is too long to pass in a test, so every observed effect comes from a notification. */
    private void start() {
        start(Duration.ofHours(1));
    }

    /** What the renewer does: a certificate with the role comes, and the switcher is told. */
    private void renewed(NodeRole role) {
        tls.replace(authority.selfIssue(identity(role), Instant.now(), Duration.ofDays(1)));
        switcher.wake();
    }

    private void report(NodeRole wanted, boolean managerStatus) {
        var next = Node.newBuilder().setId(NODE);
        next.getSpecBuilder().setRole(wanted);
        if (managerStatus) {
            next.getManagerStatusBuilder().setRaftMemberId(NODE + ".log");
        }
        node = next.build();
        if (switcher != null) {
            switcher.wake();
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        Awaitility.await(what)
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(2))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(condition::getAsBoolean);
    }

    @Test
    void aPromotedWorkerGetsItsCertificateFirstAndThenItsManagerHalf() {
        start();
        report(NodeRole.ROLE_MANAGER, false);
        await("a certificate is asked for", () -> renewals.get() > 0);
        assertThat(manager.calls).as("before the certificate is there").isEmpty();

        renewed(NodeRole.ROLE_MANAGER);

        assertThat(switcher.await(NodeRole.ROLE_MANAGER, SOON)).isTrue();
        assertThat(manager.calls).containsExactly("join [m:2377]");
        assertThat(switcher.problem()).isEmpty();
    }

    @Test
    void aDemotedManagerStaysOneUntilItIsOutOfTheGroup() {
        start();
        report(NodeRole.ROLE_MANAGER, true);
        renewed(NodeRole.ROLE_MANAGER);
        assertThat(switcher.await(NodeRole.ROLE_MANAGER, SOON)).isTrue();
        int before = renewals.get();

        report(NodeRole.ROLE_WORKER, true);
        assertThat(switcher.await(NodeRole.ROLE_WORKER, Duration.ofMillis(300)))
                .as("while it is in the group")
                .isFalse();
        assertThat(renewals).hasValue(before);
        assertThat(manager.running()).isTrue();

        report(NodeRole.ROLE_WORKER, false);
        await("a worker's certificate is asked for", () -> renewals.get() > before);
        assertThat(manager.calls).as("before it is there").doesNotContain("end");
        renewed(NodeRole.ROLE_WORKER);
        assertThat(switcher.await(NodeRole.ROLE_WORKER, SOON)).isTrue();
        assertThat(manager.calls).containsExactly("join [m:2377]", "end");
    }

    @Test
    void aHalfThatCannotBeginSaysWhyAndIsTriedAgain() {
        manager.refusal = "the disk of this manager is full";
        start(Duration.ofMillis(20));
        report(NodeRole.ROLE_MANAGER, true);
        renewed(NodeRole.ROLE_MANAGER);
        await("it is tried more than once", () -> manager.calls.size() > 2);
        assertThat(switcher.problem()).isEqualTo("the disk of this manager is full");

        manager.refusal = "";
        assertThat(switcher.await(NodeRole.ROLE_MANAGER, SOON)).isTrue();
        await("nothing is wrong any more", () -> switcher.problem().isEmpty());
    }

    @Test
    void aHalfThatEndedByItselfIsStartedAgainWithoutBeingTold() {
        start(Duration.ofMillis(20));
        report(NodeRole.ROLE_MANAGER, true);
        renewed(NodeRole.ROLE_MANAGER);
        assertThat(switcher.await(NodeRole.ROLE_MANAGER, SOON)).isTrue();

        manager.running = false;

        assertThat(switcher.await(NodeRole.ROLE_MANAGER, SOON)).isTrue();
        assertThat(manager.calls).containsExactly("join [m:2377]", "join [m:2377]");
    }

    private void passMinutes() {
        for (int i = 0; i < 3; i++) {
            skippedNanos.addAndGet(Duration.ofMinutes(1).toNanos());
            int before = manager.passes.get();
            await("a whole pass", () -> manager.passes.get() > before + 1);
        }
    }

    @Test
    void aManagerWithoutALeaderJoinsAnewOnlyIfItsSessionSaysThatItIsNoMember() {
        manager.running = true;
        report(NodeRole.ROLE_MANAGER, false);
        tls.replace(authority.selfIssue(identity(NodeRole.ROLE_MANAGER), Instant.now(), Duration.ofDays(1)));
        start(Duration.ofMillis(5));
        passMinutes();
        report(NodeRole.ROLE_MANAGER, true);
        manager.stranded = true;
        passMinutes();
        assertThat(manager.calls).isEmpty();

        report(NodeRole.ROLE_MANAGER, false);
        passMinutes();
        assertThat(manager.calls).containsExactly("end", "join [m:2377]");
    }

    @Test
    void aFormerManagersFilesAreRemoved() {
        manager.left = true;
        report(NodeRole.ROLE_WORKER, false);
        start();
        await("it is ended", () -> manager.calls.contains("end"));
        assertThat(manager.calls).containsExactly("end");
        assertThat(renewals).hasValue(0);
    }

    @Test
    void anotherNodesObjectChangesNothing() {
        node = Node.newBuilder()
                .setId("other")
                .setSpec(Node.getDefaultInstance().getSpec().toBuilder().setRole(NodeRole.ROLE_MANAGER))
                .build();
        start(Duration.ofMillis(5));
        assertThat(switcher.await(NodeRole.ROLE_MANAGER, Duration.ofMillis(200)))
                .isFalse();
        assertThat(renewals).hasValue(0);
        assertThat(manager.calls).isEmpty();
    }

    @Test
    void closingEndsAChangeThatIsUnderWay() {
        manager.slow = new CountDownLatch(1);
        start();
        report(NodeRole.ROLE_MANAGER, true);
        renewed(NodeRole.ROLE_MANAGER);
        await("it begins", () -> !manager.calls.isEmpty());

        switcher.close();

        assertThat(manager.calls).containsExactly("join [m:2377]", "interrupted");
        switcher = null;
    }
}
