package dev.muster.worker.image.registry;

import dev.muster.dial.HostAuthorities;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.registry.RegistryEndpoint.ClientKey;
import dev.muster.worker.image.registry.RegistryEndpoint.TlsSettings;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/**
 * TLS to one registry: the host's certificate authorities and the configured ones, and the client's key where one is
 * configured.
 */
final class RegistryTls {

    private RegistryTls() {}

    static SSLContext context(TlsSettings settings) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(settings.clientKeys()), trust(settings), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new ImageFailure(
                    ImageFailure.Kind.CONFIGURATION,
                    "a registry's certificates or keys cannot be used: " + e.getMessage() + " (" + settings + ")",
                    e);
        }
    }

    record Problem(String reason, String remedy) {}

    /** @param folder the registry's folder in certs.d */
    static Problem explain(IOException handshake, String host, Path folder) {
        Throwable cause = handshake;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String text = String.valueOf(cause.getMessage()).replaceFirst("[.]$", "");
        Path file = folder.resolve("hosts.toml");
        return switch (cause) {
            case CertificateExpiredException _, CertificateNotYetValidException _ ->
                new Problem("its certificate is not valid now (" + text + ")", "renew it, or set this host's clock");
            case CertificateException _ ->
                new Problem(
                        "its certificate does not fit (" + text + ")",
                        "give it a certificate for its name, or set skip_verify = true in " + file);
            case GeneralSecurityException _ ->
                new Problem(
                        "its certificate has no trusted CA",
                        "put its CA certificate in " + folder + "/ca.crt"
                                + (Files.exists(file) ? ", and set ca = \"ca.crt\" in hosts.toml there" : ""));
            default -> new Problem(text, "if it uses plain HTTP, set server = \"http://" + host + "\" in " + file);
        };
    }

    private static TrustManager[] trust(TlsSettings settings) throws GeneralSecurityException, IOException {
        if (settings.skipVerify()) {
            // This also skips the host name check, because Netty returns an extended trust manager.
            return InsecureTrustManagerFactory.INSTANCE.getTrustManagers();
        }
        List<Certificate> configured = new ArrayList<>();
        for (Path file : settings.authorities()) {
            configured.addAll(certificates(file));
        }
        return HostAuthorities.trust(configured).getTrustManagers();
    }

    private static KeyManager @org.jspecify.annotations.Nullable [] keys(List<ClientKey> keys)
            throws GeneralSecurityException, IOException {
        if (keys.isEmpty()) {
            return null;
        }
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        char[] password = new char[0];
        for (ClientKey each : keys) {
            PrivateKey key = privateKey(each.key().orElse(each.certificate()));
            store.setKeyEntry(
                    "client-" + store.size(),
                    key,
                    password,
                    certificates(each.certificate()).toArray(Certificate[]::new));
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, password);
        return factory.getKeyManagers();
    }

    private static List<Certificate> certificates(Path file) throws GeneralSecurityException, IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new ArrayList<>(CertificateFactory.getInstance("X.509").generateCertificates(in));
        }
    }

    /** In any of the forms that openssl writes, without a passphrase; certificates before it are skipped. */
    private static PrivateKey privateKey(Path file) throws IOException {
        try (Reader in = Files.newBufferedReader(file);
                PEMParser parser = new PEMParser(in)) {
            for (Object each = parser.readObject(); each != null; each = parser.readObject()) {
                if (each instanceof PEMKeyPair pair) {
                    return new JcaPEMKeyConverter().getPrivateKey(pair.getPrivateKeyInfo());
                }
                if (each instanceof PrivateKeyInfo key) {
                    return new JcaPEMKeyConverter().getPrivateKey(key);
                }
            }
        }
        throw new IOException("no private key without passphrase in " + file);
    }
}
