package dev.muster.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.pki.ApiCertificates.Server;
import dev.muster.pki.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateFilesTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    private Path directory;

    private final CertificateAuthority first = CertificateAuthority.create(new SecureRandom(), START);
    private final CertificateAuthority second = CertificateAuthority.create(new SecureRandom(), START);
    private Instant now = START;
    private Path certificate = Path.of("");
    private Path key = Path.of("");
    private CertificateFiles files = new CertificateFiles(certificate, key, () -> now);

    @BeforeEach
    void open() {
        certificate = directory.resolve("cert.pem");
        key = directory.resolve("key.pem");
        files = new CertificateFiles(certificate, key, () -> now);
    }

    private Optional<X509Certificate> inUse() {
        files.follow();
        return files.server().map(Server::certificate);
    }

    @Test
    void anotherCertificateIsTakenUpWhenItsKeyIsThereToo() throws IOException {
        Files.write(certificate, first.certificatePem());
        Files.write(key, first.keyPem());
        assertThat(inUse()).contains(first.certificate());

        Files.write(certificate, second.certificatePem());
        assertThat(inUse()).contains(first.certificate());
        assertThat(files.problem()).isEmpty();
        Files.write(key, second.keyPem());
        assertThat(inUse()).contains(second.certificate());
        assertThat(files.problem()).isEmpty();
    }

    @Test
    void theFormerOneStaysWhileTheFilesAreWrong() throws IOException {
        Files.write(certificate, first.certificatePem());
        Files.write(key, first.keyPem());
        files.follow();
        Files.write(key, second.keyPem());
        files.follow();
        assertThat(inUse()).contains(first.certificate());
        assertThat(files.problem())
                .contains("the key does not belong to the certificate", "keeps its current certificate");

        Files.delete(key);
        files.follow();
        assertThat(inUse()).contains(first.certificate());
        assertThat(files.problem()).contains("there is no file " + key);
    }

    @Test
    void unusableFilesFailAtTheStart() {
        assertThat(inUse()).isEmpty();
        assertThat(files.problem())
                .contains("there is no file " + certificate, "uses a certificate from the cluster's CA");
    }

    @Test
    void theEndOfTheOneInUseIsTold() throws IOException {
        Files.write(certificate, first.certificatePem());
        Files.write(key, first.keyPem());
        files.follow();
        now = START.plus(Duration.ofDays(30_000));
        assertThat(inUse()).contains(first.certificate());
        assertThat(files.problem()).contains("the certificate expired at 2045-");
    }
}
