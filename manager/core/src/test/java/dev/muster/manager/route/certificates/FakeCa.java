package dev.muster.manager.route.certificates;

import dev.muster.api.HostCertificate;
import dev.muster.api.TimeAndRandomness;
import dev.muster.dial.Outbound;
import dev.muster.manager.loop.LeaderJob;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.RouteCertificates;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;

/** A CA that issues every certificate, if its requests get an answer. One thread at a time. */
public final class FakeCa implements AcmeClient {
    /** What the nodes' proxies have to report. */
    public static final String THUMBPRINT = "thumbprint";

    private static final CertificateAuthority ROOT =
            CertificateAuthority.create(new SecureRandom(), Instant.parse("2025-01-01T00:00:00Z"));

    private final BooleanSupplier answers;
    private final InstantSource clock;

    private FakeCa(BooleanSupplier answers, InstantSource clock) {
        this.answers = answers;
        this.clock = clock;
    }

    /**
     * The real job with this CA. The leader's own check finds no address, so it opens no connection.
     *
     * @param awaitClosed waits that long, and says whether the term has ended
     * @param answers waits as a request does, and says whether it has succeeded
     */
    public static LeaderJob renewer(
            ClusterStates states,
            Proposer proposer,
            TimeAndRandomness time,
            Predicate<Duration> awaitClosed,
            BooleanSupplier answers) {
        var context = new Attempt.Context(
                () -> awaitClosed.test(Duration.ZERO),
                new CertificateStore(states, proposer, time.clock()),
                new ProxyWatch(states, awaitClosed::test, time.nanoTime()),
                new ChallengeCheck(_ -> List.of(), 0, Duration.ZERO),
                Outbound.DIRECT,
                time);
        return new CertificateRenewer(context, (_, _) -> new FakeCa(answers, time.clock()));
    }

    @Override
    public String thumbprint() {
        return THUMBPRINT;
    }

    @Override
    public PrivateKey registeredKey() {
        throw new OrderFailure(OrderFailure.Kind.REFUSED, "this CA has no DNS challenge");
    }

    @Override
    public Optional<Advice> advice(X509Certificate certificate) {
        request();
        return Optional.empty();
    }

    @Override
    public List<X509Certificate> order(
            HostCertificate certificate, boolean resumed, Optional<X509Certificate> replaced, Consumer<String> placed) {
        var host = HostCertificates.host(certificate.getId());
        if (certificate.getOrder().getUrl().isEmpty()) {
            request();
            placed.accept("https://ca.example/orders/" + host);
        }
        request();
        try {
            var key = new JcaPKCS10CertificationRequest(
                            certificate.getOrder().getRequest().toByteArray())
                    .getPublicKey();
            return List.of(RouteCertificates.issue(ROOT, key, host, clock.instant(), Duration.ofDays(90)));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void request() {
        if (!answers.getAsBoolean()) {
            throw new OrderFailure(OrderFailure.Kind.TEMPORARY, "the CA does not answer");
        }
    }
}
