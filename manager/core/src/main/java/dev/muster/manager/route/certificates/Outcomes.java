package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.CertificateOrder;
import dev.muster.api.Durations;
import dev.muster.api.HostCertificate;
import dev.muster.api.Timestamps;
import dev.muster.pki.Pem;
import dev.muster.pki.RouteCertificates;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What each outcome changes in a stored certificate: its problem, its back-off and its time of renewal. Pure. */
final class Outcomes {
    /** Four orders in the first hour. With one after a failed check, that makes the five that Let's Encrypt allows. */
    private static final List<Duration> AFTER_REFUSAL =
            Stream.of(1, 5, 15, 60, 60, 120, 240).map(Duration::ofMinutes).toList();

    private static final List<Duration> AFTER_TEMPORARY =
            Stream.of(5, 10, 30, 60, 120, 300, 600).map(Duration::ofSeconds).toList();

    /** The longest period of Let's Encrypt's limits. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofDays(7);

    private static final Duration HOUR = Duration.ofHours(1);

    /** Let's Encrypt pauses a name after 1,152 failed validations in a row, and forgives one each day. */
    private static final Duration DAY = Duration.ofDays(1);

    private static final int HOURLY_ORDERS = 24;

    /** About two weeks of refusals, after which an order follows only once a day. */
    private static final int FREQUENT_FAILURES = 100;

    private Outcomes() {}

    static HostCertificate.Builder withoutAttempts(HostCertificate certificate) {
        return certificate.toBuilder()
                .clearProblem()
                .clearCheckProblem()
                .clearOrderProblem()
                .clearOrder()
                .clearFailures()
                .clearNextAttempt()
                .clearNextUncheckedOrder()
                .clearUncheckedOrders()
                .clearSettings();
    }

    /** @param problem empty if the leader's own check has passed */
    static HostCertificate checked(HostCertificate certificate, String problem) {
        return explained(certificate.toBuilder().setCheckProblem(problem));
    }

    static boolean mayOrder(HostCertificate certificate, Instant now) {
        return certificate.getCheckProblem().isEmpty()
                || !now.isBefore(Timestamps.instant(certificate.getNextUncheckedOrder()));
    }

    static HostCertificate withOrder(HostCertificate certificate, CertificateOrder order, Instant now) {
        var next = certificate.toBuilder().setOrder(order);
        if (!certificate.getCheckProblem().isEmpty()) {
            int count = certificate.getUncheckedOrders() + 1;
            next.setUncheckedOrders(count)
                    .setNextUncheckedOrder(Timestamps.of(now.plus(count < HOURLY_ORDERS ? HOUR : DAY)));
        }
        return next.build();
    }

    static HostCertificate failed(HostCertificate certificate, OrderFailure failure, Instant now) {
        var next = certificate.toBuilder();
        boolean temporary = failure.kind() == OrderFailure.Kind.TEMPORARY;
        if (!temporary) {
            next.clearOrder();
        }
        if (failure.kind() == OrderFailure.Kind.CHALLENGE
                && !certificate.getCheckProblem().isEmpty()) {
            // The authority only confirms the check. No back-off, so that an order follows as soon as the check passes.
            return explained(next.clearOrderProblem());
        }
        var pauses = temporary ? AFTER_TEMPORARY : AFTER_REFUSAL;
        var pause = Collections.max(List.of(
                pauses.get(Math.min(certificate.getFailures(), pauses.size() - 1)),
                !temporary && certificate.getFailures() >= FREQUENT_FAILURES ? DAY : Duration.ZERO,
                Durations.min(Duration.between(now, failure.retryAfter()), MAX_RETRY_AFTER)));
        return explained(next.setOrderProblem(failure.text())
                .setFailures(certificate.getFailures() + 1)
                .setNextAttempt(Timestamps.of(now.plus(pause))));
    }

    private static HostCertificate explained(HostCertificate.Builder certificate) {
        return certificate
                .setProblem(Stream.of(certificate.getCheckProblem(), certificate.getOrderProblem())
                        .filter(problem -> !problem.isEmpty())
                        .collect(Collectors.joining("; ")))
                .build();
    }

    /** @throws OrderFailure if the chain must not replace the one in use */
    static HostCertificate issued(
            HostCertificate certificate, List<X509Certificate> chain, String keyPem, String authority, Instant now) {
        if (chain.isEmpty() || !RouteCertificates.isForKey(chain.getFirst(), keyPem.getBytes(UTF_8))) {
            throw new OrderFailure(OrderFailure.Kind.REFUSED, "the CA sent no certificate for the key");
        }
        var from = chain.getFirst().getNotBefore().toInstant();
        var until = chain.getFirst().getNotAfter().toInstant();
        if (!until.isAfter(now)) {
            throw new OrderFailure(
                    OrderFailure.Kind.REFUSED,
                    "the new certificate expired at " + until + ": check the leader's clock");
        }
        var next = withoutAttempts(certificate)
                .setChainPem(new String(Pem.certificates(chain), UTF_8))
                .setKeyPem(keyPem)
                .setAuthority(authority)
                .setIssuedAt(Timestamps.of(now))
                .setExpiresAt(Timestamps.of(until));
        return renewing(next, until.minus(Duration.between(from, until).dividedBy(3)));
    }

    /** Moves the renewal into the authority's window, to a point that differs by certificate but not by leader. */
    static HostCertificate advised(HostCertificate certificate, Instant start, Instant end) {
        var planned = Timestamps.instant(certificate.getRenewAt());
        if (!end.isAfter(start) || (!planned.isBefore(start) && !planned.isAfter(end))) {
            return certificate;
        }
        int thousandths = Math.floorMod(certificate.getChainPem().hashCode(), 1000);
        return renewing(
                certificate.toBuilder(),
                start.plus(Duration.between(start, end).dividedBy(1000).multipliedBy(thousandths)));
    }

    /** Whatever the authority says, renewals neither follow each other at once nor come too late. */
    private static HostCertificate renewing(HostCertificate.Builder certificate, Instant wanted) {
        var issued = Timestamps.instant(certificate.getIssuedAt());
        var expires = Timestamps.instant(certificate.getExpiresAt());
        var tenth = Duration.between(issued, expires).dividedBy(10);
        var at = Collections.max(List.of(wanted, issued.plus(Durations.min(tenth, HOUR))));
        return certificate
                .setRenewAt(Timestamps.of(Collections.min(List.of(at, expires.minus(tenth)))))
                .build();
    }
}
