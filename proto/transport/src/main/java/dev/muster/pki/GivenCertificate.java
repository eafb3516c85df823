package dev.muster.pki;

import dev.muster.pki.ApiCertificates.Server;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Reads a server certificate and its key that the operator provides. Pure. */
public final class GivenCertificate {
    /** A general name's kind in a certificate (RFC 5280). */
    private static final int DNS_NAME = 2;

    private GivenCertificate() {}

    /**
     * TLS for a server.
     *
     * @param certificates the server's own first, then those above it, in PEM
     * @param key in PEM, without a passphrase
     * @throws PkiFailure if they cannot be used now; the message is for the operator
     */
    public static Server read(byte[] certificates, byte[] key, Instant now) {
        return read(certificates, key, now, UnaryOperator.identity());
    }

    /** TLS for a server that accepts only clients with a certificate from one of these authorities (PEM). */
    public static Server read(byte[] certificates, byte[] key, byte[] authorities, Instant now) {
        return read(
                certificates,
                key,
                now,
                tls -> tls.trustManager(Pem.readCertificates(authorities)).clientAuth(ClientAuth.REQUIRE));
    }

    private static Server read(byte[] certificates, byte[] key, Instant now, UnaryOperator<SslContextBuilder> clients) {
        List<X509Certificate> chain = Pem.readCertificates(certificates);
        X509Certificate own = chain.getFirst();
        if (now.isAfter(own.getNotAfter().toInstant())) {
            throw new PkiFailure(
                    "the certificate expired at " + own.getNotAfter().toInstant());
        }
        if (now.isBefore(own.getNotBefore().toInstant())) {
            throw new PkiFailure(
                    "the certificate is not valid before " + own.getNotBefore().toInstant());
        }
        var secret = Pem.readSigningKey(key);
        if (!NodeKeys.match(secret, own.getPublicKey())) {
            throw new PkiFailure(
                    "the key does not belong to the certificate. The server's own certificate has to be the"
                            + " first one in its file");
        }
        try {
            return new Server(
                    clients.apply(SslContextBuilder.forServer(secret, chain))
                            .sslProvider(SslProvider.JDK)
                            .protocols(ApiCertificates.PROTOCOLS)
                            .build(),
                    own);
        } catch (SSLException e) {
            throw new PkiFailure("the certificate cannot be used for TLS: " + e.getMessage(), e);
        }
    }

    /** The first host name of a certificate that is not a wildcard such as {@code *.example.com}. */
    public static Optional<String> hostName(X509Certificate certificate) {
        return hostNames(certificate).stream()
                .filter(name -> !name.startsWith("*"))
                .findFirst();
    }

    public static List<String> hostNames(X509Certificate certificate) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.getFirst().equals(DNS_NAME))
                    .map(name -> (String) name.getLast())
                    .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }
}
