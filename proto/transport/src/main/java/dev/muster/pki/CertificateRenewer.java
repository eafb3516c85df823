package dev.muster.pki;

import dev.muster.api.Durations;
import dev.muster.host.StateLock;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Renews the node's certificate at a random point between 50 and 80 % of its lifetime, so that nodes that joined
 * together do not renew together. It renews immediately when another role, signer or root is wanted, and when
 * the certificate is not valid by this host's clock. One virtual thread; {@link #close} ends it.
 *
 * <p>The new identity is durable before it is used: a crash leaves the old or the new one, both valid.
 */
public final class CertificateRenewer implements AutoCloseable {
    private static final Logger LOG = System.getLogger(CertificateRenewer.class.getName());

    private static final double EARLIEST = 0.5;
    private static final double LATEST = 0.8;

    /**
     * The longest wait before the renewer reads the clock again. A host may boot in 1970 and get the right time later,
     * and the timer stops while the machine is suspended.
     */
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    /** The lower limit of the delay between retries, which is a fraction of the remaining lifetime. */
    private static final Duration MIN_RETRY = Duration.ofMillis(250);

    private static final Duration MAX_RETRY = Duration.ofMinutes(1);
    private static final int RETRIES_IN_REMAINING_LIFE = 8;

    /** The delay between retries of a requested renewal, as in swarm. */
    private static final Duration WANTED_RETRY = Duration.ofSeconds(2);

    /** The delay between retries without a valid certificate. A new leader waits half a minute for its nodes. */
    private static final Duration INVALID_RETRY = Duration.ofSeconds(5);

    /** Asks a manager for the node's next certificate; throws {@link EnrollmentFailure}. */
    @FunctionalInterface
    public interface Issuer {
        NodeIdentity renew(TlsContexts current);
    }

    private enum Wake {
        /** The wait has timed out. */
        OVER,
        /** A renewal was requested. */
        ASKED,
        /** Another signer or root is wanted. The certificate may already match it. */
        NOTIFIED,
        CLOSED
    }

    /** When a certificate is to be renewed. */
    private record Due(X509Certificate certificate, Instant at) {}

    private final TlsContexts tls;
    private final IdentityDirectory directory;
    private final Issuer issuer;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Duration longestWait;
    private final StateLock lock = new StateLock();
    private final Thread thread;
    private volatile Consumer<NodeIdentity> onRenewed = _ -> {};
    private volatile String failure = "";
    private volatile boolean refused;
    private boolean asked;
    private boolean notified;
    private String signer = "";
    private @Nullable TrustRoots roots;
    private boolean closed;

    /** Belongs to the renewer's thread. Chosen at random once for each certificate. */
    private @Nullable Due due;

    public CertificateRenewer(
            TlsContexts tls, IdentityDirectory directory, Issuer issuer, InstantSource clock, RandomGenerator random) {
        this(tls, directory, issuer, clock, random, MAX_WAIT);
    }

    CertificateRenewer(
            TlsContexts tls,
            IdentityDirectory directory,
            Issuer issuer,
            InstantSource clock,
            RandomGenerator random,
            Duration longestWait) {
        this.tls = tls;
        this.directory = directory;
        this.issuer = issuer;
        this.clock = clock;
        this.random = random;
        this.longestWait = longestWait;
        this.thread = Thread.ofVirtual().name("certificate-renewer").unstarted(this::run);
    }

    /**
     * Starts the renewer. The listener is called on the renewer's thread after each renewal, and so sees a changed
     * role.
     */
    public void start(Consumer<NodeIdentity> listener) {
        onRenewed = listener;
        thread.start();
    }

    /** Says that the certificate is not valid, and why it is not renewed yet; empty while it is valid. */
    public String problem() {
        var why = failure;
        return tls.identity()
                .dateProblem(clock.instant())
                .map(dates -> dates + (why.isEmpty() ? ", and is being renewed" : ", and is not renewed yet: " + why))
                .orElse("");
    }

    /** Whether a manager has refused the last renewal that failed. */
    public boolean isRefused() {
        return refused;
    }

    /** Starts a renewal immediately, after a change of role. Does not wait for the result. */
    public void renewNow() {
        lock.update(() -> asked = true);
    }

    /**
     * Renews the certificate, repeatedly if necessary, until it is signed with this key.
     *
     * @param key as in {@link NodeIdentity#issuerKey}; empty: any
     */
    public void wantSigner(String key) {
        try (var _ = lock.hold()) {
            notified = notified || !key.equals(signer);
            signer = key;
            lock.signalAll();
        }
    }

    /**
     * Sets the cluster's roots, as told by a manager whose certificate was verified. The node's certificate is renewed
     * unless it is valid under them.
     */
    public void wantRoots(TrustRoots wanted) {
        try (var _ = lock.hold()) {
            notified = notified || !wanted.equals(tls.identity().roots());
            roots = wanted;
            lock.signalAll();
        }
    }

    @Override
    public void close() {
        lock.update(() -> closed = true);
        thread.interrupt();
    }

    private void run() {
        var wake = awaitDue();
        while (wake != Wake.CLOSED) {
            adopt();
            var renewed = (wake == Wake.NOTIFIED && !wanted()) || renew();
            wake = renewed && !wanted() ? awaitDue() : await(untilRetry(tls.identity()));
        }
    }

    /** Takes over the roots that are wanted, if the certificate is valid under them. */
    private void adopt() {
        var now = tls.identity();
        var wanted = wantedRoots();
        if (wanted.isEmpty() || !wanted.get().accepts(now.chain(), clock.instant())) {
            return;
        }
        try {
            var next = now.under(wanted.get());
            directory.store(next);
            tls.replace(next);
            LOG.log(
                    Level.INFO,
                    "this node trusts another root from now on: {0}",
                    next.roots().digest());
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "could not change the root that this node trusts: {0}", e.getMessage());
        }
    }

    /** Whether the certificate must be renewed for a reason other than its age. */
    private boolean wanted() {
        return wantedRoots().isPresent() || wantedSigner().isPresent();
    }

    private Optional<TrustRoots> wantedRoots() {
        try (var _ = lock.hold()) {
            return Optional.ofNullable(roots)
                    .filter(wanted -> !wanted.equals(tls.identity().roots()));
        }
    }

    private Optional<String> wantedSigner() {
        try (var _ = lock.hold()) {
            return Optional.of(signer)
                    .filter(wanted ->
                            !wanted.isEmpty() && !tls.identity().issuerKey().equals(Optional.of(wanted)));
        }
    }

    private boolean renew() {
        if (failure.isEmpty() && !problem().isEmpty()) {
            LOG.log(Level.WARNING, "{0}", problem());
        }
        try {
            var next = issuer.renew(tls);
            directory.store(next);
            tls.replace(next);
            LOG.log(Level.INFO, "node certificate renewed, valid until {0}", next.expiresAt());
            failure = "";
            // From now, not from its start: a host whose clock is weeks ahead would renew without a pause.
            due = new Due(next.certificate(), renewalPoint(clock.instant(), next.expiresAt(), random));
            rootsKnown();
            onRenewed.accept(next);
            return true;
        } catch (RuntimeException e) {
            refused = e instanceof EnrollmentFailure answer && answer.reason() == EnrollmentFailure.Reason.REFUSED;
            failed(String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void failed(String why) {
        boolean repeated = why.equals(failure);
        failure = why;
        if (problem().isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "could not renew the node certificate, which is valid until {0}: {1}",
                    tls.identity().expiresAt(),
                    why);
        } else if (!repeated) {
            LOG.log(Level.WARNING, "{0}", problem());
        }
    }

    private Wake awaitDue() {
        Wake wake;
        do {
            var left = untilDue();
            wake = await(Durations.min(left, longestWait));
        } while (wake == Wake.OVER && untilDue().isPositive());
        return wake;
    }

    /** The time until the renewal. A certificate that has not begun may come from a clock that was corrected since. */
    private Duration untilDue() {
        var certificate = tls.identity().certificate();
        var now = clock.instant();
        if (!tls.identity().isValid(now)) {
            return Duration.ZERO;
        }
        if (due == null || !due.certificate().equals(certificate)) {
            due = new Due(certificate, renewalPoint(tls.identity(), now, random));
        }
        return Duration.between(now, due.at());
    }

    /**
     * An external authority may backdate its certificates less than the cluster does. Their lifetime then counts from
     * now.
     */
    static Instant renewalPoint(NodeIdentity identity, Instant now, RandomGenerator random) {
        var from = identity.issuedAt().isAfter(now) ? now : identity.issuedAt();
        return renewalPoint(from, identity.expiresAt(), random);
    }

    private static Instant renewalPoint(Instant from, Instant until, RandomGenerator random) {
        var lifetime = Duration.between(from, until);
        var fraction = EARLIEST + random.nextDouble() * (LATEST - EARLIEST);
        return from.plusNanos((long) (lifetime.toNanos() * fraction));
    }

    private Duration untilRetry(NodeIdentity identity) {
        if (!identity.isValid(clock.instant())) {
            return INVALID_RETRY;
        }
        if (wanted()) {
            return WANTED_RETRY;
        }
        var share = Duration.between(clock.instant(), identity.expiresAt()).dividedBy(RETRIES_IN_REMAINING_LIFE);
        if (share.compareTo(MIN_RETRY) < 0) {
            return MIN_RETRY;
        }
        return share.compareTo(MAX_RETRY) > 0 ? MAX_RETRY : share;
    }

    /**
     * Forgets the wanted roots, because the roots that came with the certificate are at least as new. If they are not,
     * the manager sends its roots again.
     */
    private void rootsKnown() {
        try (var _ = lock.hold()) {
            roots = null;
        }
    }

    private Wake await(Duration wait) {
        try (var _ = lock.hold()) {
            lock.await(() -> closed || asked || notified, wait);
            var wake = closed ? Wake.CLOSED : asked ? Wake.ASKED : notified ? Wake.NOTIFIED : Wake.OVER;
            asked = false;
            notified = false;
            return wake;
        } catch (InterruptedException e) {
            return Wake.CLOSED;
        }
    }
}
