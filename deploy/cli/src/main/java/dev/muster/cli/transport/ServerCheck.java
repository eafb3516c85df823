package dev.muster.cli.transport;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** The JDK's check of a server's certificate, with error messages that a user can act on. */
final class ServerCheck extends X509ExtendedTrustManager {

    private final X509ExtendedTrustManager jdk;
    private final TlsFiles files;

    ServerCheck(X509ExtendedTrustManager jdk, TlsFiles files) {
        this.jdk = jdk;
        this.files = files;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        try {
            jdk.checkServerTrusted(chain, type, socket);
        } catch (CertificateException _) {
            checkServerTrusted(chain, type);
            // Without a socket, the JDK does not look at the name.
            throw new CertificateException("its certificate is for " + String.join(", ", names(chain[0]))
                    + ", not for the name or address that you specified");
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        try {
            jdk.checkServerTrusted(chain, type);
        } catch (CertificateException _) {
            checkDates(chain[0]);
            throw new CertificateException("its certificate is not signed by "
                    + files.authority().map(file -> "a CA in " + file).orElse("a well-known CA")
                    + " (--tlscacert)");
        }
    }

    private static void checkDates(X509Certificate certificate) throws CertificateException {
        try {
            certificate.checkValidity();
        } catch (CertificateExpiredException _) {
            throw new CertificateException(
                    "its certificate has expired: " + certificate.getNotAfter().toInstant());
        } catch (CertificateNotYetValidException _) {
            throw new CertificateException("its certificate is not valid before "
                    + certificate.getNotBefore().toInstant() + ": check this host's clock");
        }
    }

    private static List<String> names(X509Certificate certificate) throws CertificateException {
        var names = certificate.getSubjectAlternativeNames();
        return names == null
                ? List.of("no host (it has no subjectAltName)")
                : names.stream().map(name -> Objects.toString(name.get(1))).toList();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        jdk.checkServerTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        jdk.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        jdk.checkClientTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        jdk.checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }
}
