package dev.muster.dial;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The certificate authorities that this host trusts, found as Go programs such as Docker find them: in one bundle
 * (SSL_CERT_FILE), and in directories (SSL_CERT_DIR). The files are read at each call. Any thread.
 */
public final class HostAuthorities {

    /** Debian, Red Hat (two), SUSE, Alpine. The first that exists counts. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final String DIRECTORIES = "/etc/ssl/certs:/etc/pki/tls/certs";
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]++-----END CERTIFICATE-----");
    private static final int MAX_FILE_BYTES = 8 << 20;

    private HostAuthorities() {}

    /** TLS for a client that has no certificate of its own. */
    static SSLContext context() throws IOException {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust(List.of()).getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    /** Trusts the host's authorities and further ones. Also trusts a Java store that the operator has named. */
    public static TrustManagerFactory trust(List<? extends Certificate> further) throws IOException {
        try {
            List<Certificate> all = new ArrayList<>(read(System.getenv()));
            all.addAll(further);
            var factory = TrustManagerFactory.getInstance("PKIX");
            if (System.getProperty("javax.net.ssl.trustStore") != null) {
                factory.init((KeyStore) null);
                all.addAll(List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()));
            }
            return trustOnly(all);
        } catch (GeneralSecurityException e) {
            throw new IOException("the host's certificate authorities cannot be used: " + e.getMessage(), e);
        }
    }

    /** Trusts these authorities, and not those of the host. */
    public static TrustManagerFactory trustOnly(List<? extends Certificate> all)
            throws IOException, GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance("PKIX");
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (var certificate : all) {
            store.setCertificateEntry("authority-" + store.size(), certificate);
        }
        factory.init(store);
        return factory;
    }

    static Set<Certificate> read(Map<String, String> environment) throws IOException, CertificateException {
        String bundle = environment.getOrDefault("SSL_CERT_FILE", "");
        String directories = environment.getOrDefault("SSL_CERT_DIR", "");
        Set<String> blocks = new HashSet<>();
        (bundle.isEmpty() ? BUNDLES.stream() : Stream.of(bundle))
                .map(Path::of)
                .filter(Files::exists)
                .findFirst()
                .ifPresent(file -> blocks.addAll(blocks(file)));
        for (String name : (directories.isEmpty() ? DIRECTORIES : directories).split(":", -1)) {
            if (!name.isEmpty() && Files.isDirectory(Path.of(name)) && Files.isReadable(Path.of(name))) {
                try (var files = Files.newDirectoryStream(Path.of(name), Files::isRegularFile)) {
                    files.forEach(file -> blocks.addAll(blocks(file)));
                }
            }
        }
        var factory = CertificateFactory.getInstance("X.509");
        Set<Certificate> found = new HashSet<>();
        for (String block : blocks) {
            try {
                found.add(factory.generateCertificate(
                        new ByteArrayInputStream(block.getBytes(StandardCharsets.ISO_8859_1))));
            } catch (CertificateException _) {
                // One damaged certificate must not end the trust in all others.
            }
        }
        return found;
    }

    /** Empty if the file cannot be read: these directories also hold files for other users. */
    private static List<String> blocks(Path file) {
        try (var in = Files.newInputStream(file)) {
            var text = new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.ISO_8859_1);
            return BLOCK.matcher(text).results().map(block -> block.group()).toList();
        } catch (IOException _) {
            return List.of();
        }
    }
}
