package dev.muster.manager.route.certificates;

import com.google.protobuf.Timestamp;
import dev.muster.api.HostCertificate;
import dev.muster.api.Timestamps;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.route.VirtualHosts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.RouteIndex;
import dev.muster.pki.CertificateAuthority;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides the next step for one certificate, and its time. Pure. */
final class CertificatePlan {
    private static final Duration KEPT = Duration.ofDays(30);

    /** Without a certificate only the back-off is worth keeping, and authorities count failures by the hour. */
    private static final Duration KEPT_IF_EMPTY = Duration.ofHours(1);

    enum Action {
        /** Store the step's certificate. */
        STORE,
        /** Delete it. */
        REMOVE,
        /** Issue a new one with the private root. */
        SIGN,
        /** Begin or resume an order. */
        ORDER,
        /** Ask the authority when to renew. */
        ASK
    }

    /** @param certificate without meta if it is not stored yet */
    record Step(Action action, Instant at, HostCertificate certificate) {
        String id() {
            return certificate.getId();
        }
    }

    private CertificatePlan() {}

    /** The id of the certificate that the routes of a host need. */
    private static Optional<String> wanted(ClusterState state, String host) {
        // The dashboard's route wins, but is in force only while a manager has the port open.
        var dashboard = state.routes().ofService(RouteIndex.DASHBOARD).stream()
                .filter(route -> route.getHost().equals(host));
        return Stream.concat(dashboard, VirtualHosts.routes(state, host).stream())
                .findFirst()
                .flatMap(HostCertificates::id);
    }

    /** @param nextPoll the time for the next request that no authority counts: the own check, or that for advice */
    static Optional<Step> next(ClusterState state, OrderSettings settings, String id, Instant nextPoll, Instant now) {
        var stored = Optional.ofNullable(state.certificates().get(id));
        if (!wanted(state, HostCertificates.host(id)).equals(Optional.of(id))) {
            return stored.map(certificate -> unused(certificate, now));
        }
        var certificate = stored.orElse(HostCertificate.newBuilder().setId(id).build());
        if (certificate.hasUnusedSince()) {
            return Optional.of(new Step(
                    Action.STORE,
                    now,
                    certificate.toBuilder().clearUnusedSince().build()));
        }
        if (id.startsWith(HostCertificates.INTERNAL)) {
            // A leader whose clock was ahead has signed one that is not valid yet.
            boolean early =
                    Timestamps.instant(certificate.getIssuedAt()).isAfter(now.plus(CertificateAuthority.BACKDATED));
            return Optional.of(new Step(Action.SIGN, early ? now : latest(now, certificate.getRenewAt()), certificate));
        }
        var obstacle = settings.obstacle(HostCertificates.host(id));
        boolean stale = !certificate.getSettings().isEmpty()
                && !certificate.getSettings().equals(settings.digest());
        if (stale || !obstacle.isEmpty()) {
            var next = Outcomes.withoutAttempts(certificate)
                    .setProblem(obstacle)
                    .setSettings(obstacle.isEmpty() ? "" : settings.digest())
                    .build();
            return next.equals(certificate) ? Optional.empty() : Optional.of(new Step(Action.STORE, now, next));
        }
        return Optional.of(renewal(certificate, settings, nextPoll.isAfter(now) ? nextPoll : now, now));
    }

    private static Step renewal(HostCertificate certificate, OrderSettings settings, Instant nextPoll, Instant now) {
        var renewAt = Timestamps.instant(certificate.getRenewAt());
        if (certificate.getAuthority().equals(settings.url()) && renewAt.isAfter(now)) {
            return nextPoll.isBefore(renewAt)
                    ? new Step(Action.ASK, nextPoll, certificate)
                    : new Step(Action.ORDER, renewAt, certificate);
        }
        var earliest = certificate.getCheckProblem().isEmpty() ? now : nextPoll;
        return new Step(Action.ORDER, latest(earliest, certificate.getNextAttempt()), certificate);
    }

    private static Step unused(HostCertificate certificate, Instant now) {
        if (!certificate.hasUnusedSince()) {
            return new Step(
                    Action.STORE,
                    now,
                    certificate.toBuilder().setUnusedSince(Timestamps.of(now)).build());
        }
        var kept = certificate.getChainPem().isEmpty() ? KEPT_IF_EMPTY : KEPT;
        return new Step(
                Action.REMOVE, Timestamps.instant(certificate.getUnusedSince()).plus(kept), certificate);
    }

    private static Instant latest(Instant one, Timestamp other) {
        return Collections.max(List.of(one, Timestamps.instant(other)));
    }
}
