package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.muster.api.CertificateOrder;
import dev.muster.api.Durations;
import dev.muster.api.HostCertificate;
import dev.muster.api.TimeAndRandomness;
import dev.muster.api.Timestamps;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.dial.Outbound;
import dev.muster.manager.route.HostCertificates;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.Pem;
import dev.muster.pki.PkiFailure;
import dev.muster.pki.RouteCertificates;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One attempt to get a certificate, or advice on its renewal. It stores what a later leader needs before it relies on
 * it. One thread, which is interrupted when its time is up; nothing else writes the certificate meanwhile.
 */
final class Attempt {
    private static final System.Logger LOG = System.getLogger(Attempt.class.getName());

    /** Unless the authority names another one, within the limits below. */
    private static final Duration ADVICE_INTERVAL = Duration.ofHours(6);

    private static final Duration MIN_ADVICE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration MAX_ADVICE_INTERVAL = Duration.ofDays(1);

    /** What the attempts of a term share. */
    record Context(
            BooleanSupplier closed,
            CertificateStore store,
            ProxyWatch proxies,
            ChallengeCheck check,
            Outbound outbound,
            TimeAndRandomness sources) {}

    private final Context context;
    private final AcmeClient authority;
    private final OrderSettings settings;
    private final String host;
    private HostCertificate certificate;

    Attempt(Context context, OrderSettings settings, AcmeClient authority, HostCertificate certificate) {
        this.context = context;
        this.authority = authority;
        this.settings = settings;
        this.host = HostCertificates.host(certificate.getId());
        this.certificate = certificate;
    }

    /** Returns the pause until the authority is to be asked again. */
    Duration ask() {
        try {
            var advice = authority.advice(current().orElseThrow());
            advice.ifPresent(window -> store(Outcomes.advised(certificate, window.start(), window.end())));
            var pause = advice.flatMap(AcmeClient.Advice::retryAfter)
                    .map(at -> Duration.between(now(), at))
                    .orElse(ADVICE_INTERVAL);
            return Collections.max(List.of(MIN_ADVICE_INTERVAL, Durations.min(pause, MAX_ADVICE_INTERVAL)));
        } catch (OrderFailure | InterruptedException e) {
            LOG.log(Level.DEBUG, "no advice on the renewal of {0}: {1}", host, e.getMessage());
            return ADVICE_INTERVAL;
        }
    }

    void order() {
        try {
            if (settings.usesDns()) {
                orderByDns();
            } else {
                orderByHttp();
            }
        } catch (OrderFailure e) {
            failed(e);
        } catch (InterruptedException _) {
            failed(new OrderFailure(OrderFailure.Kind.TEMPORARY, "the order did not finish in time"));
        }
    }

    private void orderByHttp() throws InterruptedException {
        if (!context.proxies().await(authority.thumbprint())) {
            progress(Outcomes.checked(certificate, "no node runs a proxy that could answer the CA's challenge"));
            return;
        }
        var checked = Outcomes.checked(certificate, context.check().problem(host, authority.thumbprint()));
        boolean resumed = checked.hasOrder();
        progress(
                !resumed && Outcomes.mayOrder(checked, now())
                        ? Outcomes.withOrder(checked, newOrder(), now())
                        : checked);
        if (certificate.hasOrder()) {
            issued(authority.order(certificate, resumed, current(), url -> {
                var next = certificate.toBuilder();
                next.getOrderBuilder().setUrl(url);
                progress(next.build());
            }));
        }
    }

    private void orderByDns() throws InterruptedException {
        try (var lego = new Lego(settings, context.outbound().environment())) {
            var variables = lego.variables();
            var accountKey = authority.registeredKey();
            // lego cannot resume. The write still keeps a leader that cannot store certificates from ordering them.
            progress(Outcomes.withOrder(certificate, newOrder(), now()));
            issued(lego.order(
                    variables, accountKey, certificate.getOrder().getRequest().toByteArray()));
        } catch (SyntaxFailure e) {
            throw new OrderFailure(OrderFailure.Kind.TEMPORARY, "the secret of --acme-dns-secret: " + e.getMessage());
        } catch (IOException | PkiFailure e) {
            throw new OrderFailure(OrderFailure.Kind.REFUSED, "lego cannot be used: " + e);
        }
    }

    private CertificateOrder newOrder() {
        var random = context.sources().secureRandom();
        var keys = NodeKeys.generate(random);
        return CertificateOrder.newBuilder()
                .setKeyPem(Issuers.pem(keys))
                .setRequest(ByteString.copyFrom(RouteCertificates.request(keys, host, random)))
                .build();
    }

    /** The certificate in use, if it is from this authority. */
    private Optional<X509Certificate> current() {
        return certificate.getAuthority().equals(settings.url())
                ? Optional.of(Pem.readCertificates(certificate.getChainPem().getBytes(UTF_8))
                        .getFirst())
                : Optional.empty();
    }

    private void issued(List<X509Certificate> chain) {
        store(Outcomes.issued(certificate, chain, certificate.getOrder().getKeyPem(), settings.url(), now()));
        LOG.log(
                Level.INFO,
                "{0} has a new certificate, valid until {1}",
                host,
                Timestamps.instant(certificate.getExpiresAt()));
    }

    private void failed(OrderFailure failure) {
        // The interrupt that ended the attempt must not end the write too.
        var _ = Thread.interrupted();
        if (!context.closed().getAsBoolean()
                && settings.equals(OrderSettings.of(context.store().states().current()))) {
            progress(Outcomes.failed(certificate, failure, now()));
        }
    }

    private void progress(HostCertificate next) {
        if (!next.getProblem().isEmpty() && !next.getProblem().equals(certificate.getProblem())) {
            LOG.log(Level.WARNING, "{0} waits for a certificate: {1}", host, next.getProblem());
        }
        store(next.toBuilder().setSettings(settings.digest()).build());
    }

    private void store(HostCertificate next) {
        certificate = next.toBuilder().setMeta(context.store().put(next)).build();
    }

    private Instant now() {
        return context.store().clock().instant();
    }
}
