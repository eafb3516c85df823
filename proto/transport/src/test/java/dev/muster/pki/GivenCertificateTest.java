package dev.muster.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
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
    void sortsABundleAndNamesAStrangerInIt() throws Exception {
        var keys = rsa(2048);
        var own = certificate("own", "middle", keys, "SHA256");
        var middle = certificate("middle", "root", rsa(1024), "SHA256");
        var root = certificate("root", "root", rsa(1024), "SHA256");

        assertThat(GivenCertificate.chain(List.of(root, own, own, middle), keys.getPrivate()))
                .containsExactly(own, middle, root);
        isRefused(
                Pem.certificates(List.of(own, root)),
                Pem.privateKey(keys.getPrivate()),
                NOW,
                "certificate 2 in the file is not part of the chain");
    }

    @Test
    void refusesShortKeysAndOldSignatures() throws Exception {
        var keys = rsa(2048);
        GivenCertificate.requireStrong(
                List.of(certificate("own", "root", keys, "SHA256"), certificate("root", "root", keys, "SHA1")));
        assertThatThrownBy(() -> GivenCertificate.requireStrong(List.of(certificate("own", "root", keys, "SHA1"))))
                .hasMessageContaining("signed with SHA1");
        assertThatThrownBy(
                        () -> GivenCertificate.requireStrong(List.of(certificate("own", "root", rsa(1024), "SHA256"))))
                .hasMessageContaining("1024 bits");
    }

    private static KeyPair rsa(int bits) throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    private static X509Certificate certificate(String name, String issuer, KeyPair keys, String hash) throws Exception {
        return new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                new X500Name("CN=" + issuer),
                                BigInteger.ONE,
                                Date.from(NOW),
                                Date.from(NOW),
                                new X500Name("CN=" + name),
                                keys.getPublic())
                        .build(new JcaContentSignerBuilder(hash + "withRSA").build(keys.getPrivate())));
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
