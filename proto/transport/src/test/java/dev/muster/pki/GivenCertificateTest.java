package dev.muster.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GivenCertificateTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final CertificateAuthority one = CertificateAuthority.create(RANDOM, NOW);

    private void isRefused(byte[] certificate, byte[] key, Instant now, String why) {
        assertThatThrownBy(() -> GivenCertificate.read(certificate, key, now))
                .isInstanceOf(PkiFailure.class)
                .hasMessageContaining(why);
    }

    @Test
    void takesACertificateWithItsKey() {
        assertThat(GivenCertificate.read(one.certificatePem(), one.keyPem(), NOW)
                        .certificate())
                .isEqualTo(one.certificate());
    }

    @Test
    void saysWhatIsWrongWithOthers() {
        var other = CertificateAuthority.create(RANDOM, NOW);
        isRefused(one.certificatePem(), other.keyPem(), NOW, "the key does not belong to the certificate");
        isRefused(one.certificatePem(), one.keyPem(), NOW.plus(Duration.ofDays(30_000)), "expired at 2045-");
        isRefused(one.certificatePem(), one.keyPem(), NOW.minus(Duration.ofDays(1)), "not valid before 2025-");
        isRefused(one.keyPem(), one.keyPem(), NOW, "no PEM block CERTIFICATE");
        isRefused(one.certificatePem(), "nothing".getBytes(StandardCharsets.UTF_8), NOW, "no private key");
    }

    @Test
    void knowsTheNameThatItIsFor() {
        assertThat(hostName("*.example.com", "10.0.0.1", "muster.example.com")).contains("muster.example.com");
        assertThat(hostName("*.example.com", "10.0.0.1")).isEmpty();
    }

    private static Optional<String> hostName(String... names) {
        return GivenCertificate.hostName(
                ApiCertificates.unknown(List.of(names), RANDOM, NOW).certificate());
    }
}
