package dev.muster.pki;

import com.google.protobuf.ByteString;
import dev.muster.api.Availability;
import dev.muster.api.Durations;
import dev.muster.api.FeatureLevel;
import dev.muster.api.IssueCertificateRequest;
import dev.muster.api.IssueCertificateResponse;
import dev.muster.api.NodeCaGrpc;
import dev.muster.api.RootCertificateRequest;
import dev.muster.host.Backoff;
import dev.muster.host.Sleep;
import dev.muster.pki.EnrollmentFailure.Reason;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.handler.ssl.SslContext;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;

/**
 * Gets a node's certificate from a manager: with a join token the first time, and with the current certificate
 * afterwards. Blocks; call it on a virtual thread. All attempts of a call use one key pair, so that a manager that has
 * already admitted the node recognises it.
 */
public final class Enrollment {
    /** The timeout of one call to one manager. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    /**
     * A restarted manager listens again within this time. An address that still refuses connections after it is given
     * up.
     */
    private static final Duration RESTART = Duration.ofSeconds(2);

    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

    /** A clock that shows an earlier time has not been set, as on a host without a battery. */
    private static final Instant EARLIEST_TIME = Instant.parse("2025-01-01T00:00:00Z");

    private final SecureRandom random;
    private final InstantSource clock;
    private final LongSupplier nanoTime;

    public Enrollment(SecureRandom random, InstantSource clock, LongSupplier nanoTime) {
        this.random = random;
        this.clock = clock;
        this.nanoTime = nanoTime;
    }

    /**
     * Joins a cluster: the root that a manager shows must have the token's digest. Managers are tried in turn until one
     * answers or the time is up.
     *
     * @throws EnrollmentFailure if the node got no certificate
     */
    public NodeIdentity enroll(List<String> managers, String token, Availability availability, Duration timeout) {
        var joinToken = JoinToken.parse(token)
                .orElseThrow(() -> new EnrollmentFailure(
                        Reason.INVALID,
                        "A valid join token is necessary to join this cluster: tokens look like"
                                + " SWMTKN-1-… and are shown by `muster swarm join-token`"));
        var keys = NodeKeys.generate(random);
        var request = IssueCertificateRequest.newBuilder()
                .setCsrPem(ByteString.copyFrom(CertificateRequests.create(keys, random)))
                .setToken(token)
                .setAvailability(availability)
                .setFeatureLevel(FeatureLevel.CURRENT)
                .build();
        var shortTimeout = Durations.min(timeout, RESTART);
        return attempt(managers, timeout, shortTimeout, address -> {
            var trust = new EnrollmentTrust(clock);
            return onChannel(address, TlsContexts.anonymous(trust), channel -> {
                var roots = fetchRoots(channel, address, joinToken);
                try {
                    trust.pin(roots);
                } catch (CertificateException e) {
                    // As if the handshake had failed.
                    throw Status.UNAVAILABLE.withCause(e).asRuntimeException();
                }
                return identity(keys, stub(channel).issueCertificate(request), roots);
            });
        });
    }

    /** The next certificate of the same node, in the role that the cluster now wants it in. */
    public NodeIdentity renew(TlsContexts current, List<String> managers, Duration timeout) {
        if (!current.identity().isValid(clock.instant())) {
            return recover(current, managers);
        }
        var keys = NodeKeys.generate(random);
        var request = IssueCertificateRequest.newBuilder()
                .setCsrPem(ByteString.copyFrom(CertificateRequests.create(keys, random)))
                .build();
        var tls = current.client();
        return attempt(managers, timeout, timeout, address -> {
            var response = onChannel(address, tls, channel -> stub(channel).issueCertificate(request));
            return identity(
                    keys, response, TrustRoots.read(response.getRootCaPem().toByteArray()));
        });
    }

    /** Proves the old key instead of showing its certificate to TLS. Asks each manager once. */
    private NodeIdentity recover(TlsContexts current, List<String> managers) {
        if (clock.instant().isBefore(EARLIEST_TIME)) {
            throw new EnrollmentFailure(Reason.INVALID, "this host's clock is not set");
        }
        var keys = NodeKeys.generate(random);
        var request = SignedRequests.sign(
                current.identity(),
                NodeCaGrpc.getRecoverCertificateMethod(),
                ByteString.copyFrom(CertificateRequests.create(keys, random)));
        var tls = TlsContexts.anonymous(current.trustManager());
        return attempt(managers, Duration.ZERO, Duration.ZERO, address -> {
            var response = onChannel(address, tls, channel -> stub(channel).recoverCertificate(request));
            return identity(
                    keys, response, TrustRoots.read(response.getRootCaPem().toByteArray()));
        });
    }

    private static TrustRoots fetchRoots(Channel channel, ManagerAddress address, JoinToken token) {
        var response = stub(channel).rootCertificate(RootCertificateRequest.getDefaultInstance());
        var roots = TrustRoots.read(response.getCertificatePem().toByteArray());
        if (!roots.digest().equals(token.rootDigest())) {
            throw new EnrollmentFailure(
                    Reason.WRONG_CLUSTER,
                    "remote CA does not match fingerprint. The manager at " + address.text()
                            + " has a root certificate that does not match the join token: either the token is for"
                            + " another cluster, or something else responds at this address");
        }
        return roots;
    }

    static NodeCaGrpc.NodeCaBlockingStub stub(Channel channel) {
        return NodeCaGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_TIMEOUT);
    }

    static <T> T onChannel(ManagerAddress address, SslContext tls, Function<Channel, T> calls) {
        var channel = ManagerChannel.shortLived(address, tls);
        try {
            return calls.apply(channel);
        } finally {
            channel.shutdownNow();
        }
    }

    private NodeIdentity identity(KeyPair keys, IssueCertificateResponse response, TrustRoots roots) {
        var chain = Pem.readCertificates(response.getCertificateChainPem().toByteArray());
        try {
            roots.verify(chain, clock.instant());
        } catch (CertificateException e) {
            // Another manager may have a better clock.
            throw Status.UNAVAILABLE.withCause(e).asRuntimeException();
        }
        return new NodeIdentity(keys.getPrivate(), chain, roots);
    }

    /** @param shortTimeout the shorter timeout for addresses at which no manager seems to exist */
    private NodeIdentity attempt(
            List<String> managers,
            Duration timeout,
            Duration shortTimeout,
            Function<ManagerAddress, NodeIdentity> attempt) {
        var addresses = parse(managers);
        var began = nanoTime.getAsLong();
        var pause = PAUSES.first();
        while (true) {
            var unreachable = new ArrayList<String>();
            var wait = Duration.ZERO;
            boolean answered = false;
            for (var address : addresses) {
                try {
                    return attempt.apply(address);
                } catch (StatusRuntimeException e) {
                    var cause = temporary(e);
                    answered |= isAnswer(cause);
                    unreachable.add(address.text() + " (" + text(cause) + ")");
                    wait = longer(wait, retryTimeout(cause, timeout, shortTimeout));
                }
            }
            var left = wait.toNanos() - (nanoTime.getAsLong() - began);
            if (left <= 0 || !Sleep.trySleep(Duration.ofNanos(Math.min(left, pause.toNanos())))) {
                throw new EnrollmentFailure(
                        Reason.UNREACHABLE,
                        answered
                                ? "no manager issued a valid certificate: " + String.join(", ", unreachable)
                                : "no manager could be reached: " + String.join(", ", unreachable)
                                        + ". Check the address, and that port " + ManagerAddress.DEFAULT_PORT
                                        + "/tcp is open between the hosts");
            }
            pause = PAUSES.next(pause);
        }
    }

    private static List<ManagerAddress> parse(List<String> managers) {
        if (managers.isEmpty()) {
            throw new EnrollmentFailure(Reason.INVALID, "no manager address: specify at least one HOST:PORT");
        }
        try {
            return managers.stream().map(ManagerAddress::parse).toList();
        } catch (IllegalArgumentException e) {
            throw new EnrollmentFailure(Reason.INVALID, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the cause of a temporary failure. A refusal ends the attempts instead. */
    private static Throwable temporary(StatusRuntimeException e) {
        var status = e.getStatus();
        return switch (status.getCode()) {
            case UNAVAILABLE,
                    DEADLINE_EXCEEDED,
                    ABORTED,
                    RESOURCE_EXHAUSTED,
                    UNKNOWN,
                    INTERNAL,
                    CANCELLED,
                    UNIMPLEMENTED -> rootCause(e);
            default ->
                throw new EnrollmentFailure(
                        Reason.REFUSED,
                        status.getDescription() == null ? status.getCode().name() : status.getDescription());
        };
    }

    /** Whether the failure shows that the network is not to blame. */
    private static boolean isAnswer(Throwable cause) {
        return cause instanceof CertificateException
                || (cause instanceof StatusRuntimeException status
                        && status.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED);
    }

    private static Throwable rootCause(Throwable failure) {
        var cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** How long an address is retried. An unknown name, or the port of another program, gets the shorter timeout. */
    private static Duration retryTimeout(Throwable cause, Duration timeout, Duration shortTimeout) {
        // Only the text tells a refusal from a timeout.
        boolean refused = cause instanceof ConnectException
                && String.valueOf(cause.getMessage()).contains("refused");
        return refused
                        || cause instanceof UnknownHostException
                        || cause instanceof SSLException
                        || cause instanceof CertificateException
                ? shortTimeout
                : timeout;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private static String text(Throwable cause) {
        if (cause instanceof StatusRuntimeException status) {
            if (status.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return "it does not run this version of Muster";
            }
            if (status.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                return "no answer in time";
            }
            var description = status.getStatus().getDescription();
            return description == null ? status.getStatus().getCode().name() : description;
        }
        if (cause instanceof UnknownHostException) {
            return "the host name cannot be resolved";
        }
        if (cause instanceof SSLException) {
            return "something other than a manager's port " + ManagerAddress.DEFAULT_PORT + " responds: "
                    + cause.getMessage();
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}
