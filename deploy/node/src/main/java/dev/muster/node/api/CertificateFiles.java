package dev.muster.node.api;

import dev.muster.api.text.FileText;
import dev.muster.pki.ApiCertificates.Server;
import dev.muster.pki.GivenCertificate;
import dev.muster.pki.PkiFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;

/**
 * A certificate for a port that the operator supplies as files. It is reloaded when the files change; if the new files
 * are unusable, the previous certificate stays. One thread updates it, any thread may read.
 */
final class CertificateFiles {
    private static final System.Logger LOG = System.getLogger(CertificateFiles.class.getName());

    /** A chain and a key take only a few kilobytes. */
    private static final int MAX_BYTES = 1 << 20;

    private final Path certificate;
    private final Path key;
    private final InstantSource clock;
    private byte[] inUse = new byte[0];
    private byte[] failed = new byte[0];
    private volatile Optional<Server> server = Optional.empty();
    private volatile String problem = "";

    CertificateFiles(Path certificate, Path key, InstantSource clock) {
        this.certificate = certificate;
        this.key = key;
        this.clock = clock;
    }

    /** Reloads the files. */
    void follow() {
        byte[] content = new byte[0];
        try {
            byte[] chain = read(certificate);
            byte[] secret = read(key);
            content = Arrays.copyOf(chain, chain.length + secret.length);
            System.arraycopy(secret, 0, content, chain.length, secret.length);
            if (!Arrays.equals(content, inUse)) {
                Server next = GivenCertificate.read(chain, secret, clock.instant());
                server = Optional.of(next);
                inUse = content;
                LOG.log(
                        System.Logger.Level.INFO,
                        "the dashboard uses the certificate from {0}, valid until {1}",
                        certificate,
                        next.certificate().getNotAfter().toInstant());
            }
            Instant end = server.orElseThrow().certificate().getNotAfter().toInstant();
            if (clock.instant().isAfter(end)) {
                complain("the certificate expired at " + end);
            } else {
                problem = "";
            }
        } catch (PkiFailure | IOException e) {
            // While the files are replaced one after the other, they do not match.
            if (server.isEmpty() || Arrays.equals(content, failed)) {
                complain(String.valueOf(e.getMessage()));
            }
            failed = content;
        }
    }

    static byte[] read(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return FileText.decode(in.readNBytes(MAX_BYTES)).getBytes(StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file " + file, e);
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private void complain(String why) {
        String text = "--dashboard-cert " + certificate + ": " + why + ". The dashboard "
                + (server.isPresent() ? "keeps its current certificate" : "uses a certificate from the cluster's CA");
        if (!text.equals(problem)) {
            LOG.log(System.Logger.Level.WARNING, "{0}", text);
        }
        problem = text;
    }

    /** The certificate; empty until a usable one has been loaded. */
    Optional<Server> server() {
        return server;
    }

    /** Why the files cannot be used; empty if they are in use. */
    String problem() {
        return problem;
    }
}
