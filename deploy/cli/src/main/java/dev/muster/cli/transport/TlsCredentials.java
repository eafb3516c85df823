package dev.muster.cli.transport;

import dev.muster.api.text.FileText;
import dev.muster.dial.HostAuthorities;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Builds the JDK's TLS context from the user's files. */
final class TlsCredentials {

    private static final long MAX_BYTES = 1 << 20;

    private TlsCredentials() {}

    /** Builds the context. Throws an {@link UnreachableFailure} that names the invalid file. */
    static SSLContext context(TlsFiles files) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            TrustManager check = files.verified() ? new ServerCheck(trusted(files), files) : new NoServerCheck();
            context.init(keys(files), new TrustManager[] {check}, null);
            return context;
        } catch (GeneralSecurityException | IOException failure) {
            throw new UnreachableFailure("TLS cannot be set up: " + failure.getMessage());
        }
    }

    private static X509ExtendedTrustManager trusted(TlsFiles files) throws GeneralSecurityException, IOException {
        if (files.authority().isEmpty()) {
            return (X509ExtendedTrustManager) HostAuthorities.trust(List.of()).getTrustManagers()[0];
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(authorities(files.authority().get()));
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    private static KeyStore authorities(Path file) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (Certificate certificate : certificates(file, "--tlscacert")) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        return store;
    }

    private static KeyManager[] keys(TlsFiles files) throws GeneralSecurityException, IOException {
        if (files.certificate().isEmpty() && files.key().isEmpty()) {
            return new KeyManager[0];
        }
        if (files.certificate().isEmpty() || files.key().isEmpty()) {
            throw new UnreachableFailure(
                    "a client certificate and its key must be used together: specify them with --tlscert and --tlskey,"
                            + " or put cert.pem and key.pem in DOCKER_CERT_PATH");
        }
        List<Certificate> chain = certificates(files.certificate().get(), "--tlscert");
        Path file = files.key().get();
        var key = PemKey.read(read(file, "--tlskey"), file, chain.getFirst().getPublicKey());
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        char[] noPassword = new char[0];
        store.setKeyEntry("client", key, noPassword, chain.toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(store, noPassword);
        return factory.getKeyManagers();
    }

    private static List<Certificate> certificates(Path file, String flag) throws CertificateException {
        byte[] pem = read(file, flag);
        try {
            var found = new ArrayList<Certificate>(
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem)));
            if (!found.isEmpty()) {
                return found;
            }
        } catch (CertificateException _) {
            // Reported below.
        }
        throw new UnreachableFailure(file + " has no certificate in PEM format (" + flag + ")");
    }

    private static byte[] read(Path file, String flag) {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new UnreachableFailure(file + " is too large for " + flag);
            }
            return FileText.decode(Files.readAllBytes(file)).getBytes(StandardCharsets.UTF_8);
        } catch (NoSuchFileException _) {
            throw new UnreachableFailure("the file " + file + " does not exist: specify yours with " + flag
                    + ", or set DOCKER_CERT_PATH to its directory");
        } catch (IOException failure) {
            throw new UnreachableFailure("cannot read " + file + " (" + flag + "): " + failure.getMessage());
        }
    }
}
