package dev.muster.pki;

import dev.muster.pki.ApiCertificates.Server;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Reads a server certificate and its key that the operator provides. Pure. */
public final class GivenCertificate {
    /** A general name's kind in a certificate (RFC 5280). */
    private static final int DNS_NAME = 2;

    private static final int MIN_RSA_BITS = 2048;

    private GivenCertificate() {}

    /**
     * TLS for a server.
     *
     * @param certificates the server's own and those above it, in PEM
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
        var secret = Pem.readSigningKey(key);
        var chain = chain(Pem.readCertificates(certificates), secret);
        X509Certificate own = chain.getFirst();
        if (now.isAfter(own.getNotAfter().toInstant())) {
            throw new PkiFailure(
                    "the certificate expired at " + own.getNotAfter().toInstant());
        }
        if (now.isBefore(own.getNotBefore().toInstant())) {
            throw new PkiFailure(
                    "the certificate is not valid before " + own.getNotBefore().toInstant());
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

    /** The key's certificate, and then the issuer of each. Bundles come in any order, and may repeat a certificate. */
    public static List<X509Certificate> chain(List<X509Certificate> bundle, PrivateKey key) {
        var left = new LinkedHashSet<>(bundle);
        var chain = new ArrayList<X509Certificate>();
        var next = left.stream()
                .filter(one -> NodeKeys.match(key, one.getPublicKey()))
                .findFirst();
        while (next.isPresent()) {
            chain.add(next.get());
            left.remove(next.get());
            var issuer = next.get().getIssuerX500Principal();
            next = left.stream()
                    .filter(one -> one.getSubjectX500Principal().equals(issuer))
                    .findFirst();
        }
        if (chain.isEmpty()) {
            throw new PkiFailure("the key does not belong to the certificate");
        }
        if (!left.isEmpty()) {
            throw new PkiFailure(
                    "certificate " + (bundle.indexOf(left.getFirst()) + 1)
                            + " in the file is not part of the chain: remove it, or add the intermediate certificate that is missing");
        }
        return chain;
    }

    /** Throws {@link PkiFailure} for a chain that OpenSSL and browsers refuse. Nobody checks a root's own signature. */
    public static void requireStrong(List<X509Certificate> chain) {
        for (var one : chain) {
            if (one.getPublicKey() instanceof RSAPublicKey rsa
                    && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
                throw new PkiFailure("a certificate has an RSA key of "
                        + rsa.getModulus().bitLength() + " bits: get one with at least " + MIN_RSA_BITS);
            }
            if (one.getSigAlgName().matches("(SHA1|MD.)with.*")
                    && !one.getIssuerX500Principal().equals(one.getSubjectX500Principal())) {
                throw new PkiFailure("a certificate is signed with " + one.getSigAlgName() + ": get one with SHA-256");
            }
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
