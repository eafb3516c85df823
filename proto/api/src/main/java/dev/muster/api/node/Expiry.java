package dev.muster.api.node;

import dev.muster.api.Durations;
import dev.muster.api.Timestamps;
import dev.muster.api.Validity;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/** When the end of a certificate that nothing renews becomes a problem. Pure. */
public final class Expiry {
    /** Time for a user to get a new certificate by hand. */
    public static final Duration WARNING = Duration.ofDays(30);

    private Expiry() {}

    /** A short-lived certificate warns for the last third of its life. */
    public static Instant warningAt(Instant issued, Instant expires) {
        return expires.minus(
                Durations.min(WARNING, Duration.between(issued, expires).dividedBy(3)));
    }

    public static Validity validity(X509Certificate certificate) {
        return Validity.newBuilder()
                .setIssuedAt(Timestamps.of(certificate.getNotBefore().toInstant()))
                .setExpiresAt(Timestamps.of(certificate.getNotAfter().toInstant()))
                .build();
    }
}
