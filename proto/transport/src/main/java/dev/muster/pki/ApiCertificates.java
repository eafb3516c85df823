package dev.muster.pki;

import dev.muster.api.Digests;
import dev.muster.pki.CertificateAuthority.Purpose;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.NetUtil;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/**
 * Client and server certificates for the API over TCP. They are a separate kind: nodes do not accept them as node
 * certificates, and the API does not accept node certificates from users.
 */
public final class ApiCertificates {
    private static final String CLIENT_UNIT = "muster-client";
    private static final String SERVER_UNIT = "muster-api";
    static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** The lifetime of a temporary certificate: longer than any host waits for its cluster. */
    private static final Duration UNKNOWN_LIFETIME = Duration.ofDays(365);

    private ApiCertificates() {}

    /**
     * The TLS context of a server, and its certificate for display.
     *
     * @param certificate the server's own certificate
     */
    public record Server(SslContext tls, X509Certificate certificate) {
        /** The SHA-256 fingerprint as browsers and tools show it: {@code AB:CD:…}. */
        public String fingerprint() {
            return HexFormat.ofDelimiter(":").withUpperCase().formatHex(ApiCertificates.fingerprint(certificate));
        }
    }

    /**
     * A user's certificate.
     *
     * @param name the user's name, 64 characters at most
     */
    public static X509Certificate client(
            CertificateAuthority authority,
            PublicKey key,
            String name,
            String clusterId,
            Instant now,
            Duration lifetime) {
        var purpose = new Purpose(
                subject(clusterId, CLIENT_UNIT, name),
                new GeneralNames(new GeneralName[0]),
                new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
        return authority.issue(key, purpose, now, lifetime);
    }

    /**
     * TLS for a server, with a key that is generated here and never stored.
     *
     * @param names addresses and host names by which clients reach the server
     * @param above certificates between the authority and the roots that clients may know
     * @param clients verifies the required client certificates; empty if the server authenticates by other means
     */
    public static Server server(
            CertificateAuthority authority,
            List<X509Certificate> above,
            NodeIdentity node,
            List<String> names,
            Optional<ClientTrust> clients,
            SecureRandom random,
            Instant now,
            Duration lifetime) {
        var subject = subject(node.clusterId(), SERVER_UNIT, node.nodeId());
        return server(authority, above, subject, names, clients, random, now, lifetime);
    }

    /**
     * TLS with an untrusted certificate, for a page without secrets on a host that cannot get a certificate from its
     * cluster now.
     *
     * @param names addresses and host names by which clients reach the server
     */
    public static Server unknown(List<String> names, SecureRandom random, Instant now) {
        var authority = CertificateAuthority.create(random, now);
        var subject = subject("none", SERVER_UNIT, names.getFirst());
        return server(authority, List.of(), subject, names, Optional.empty(), random, now, UNKNOWN_LIFETIME);
    }

    private static Server server(
            CertificateAuthority authority,
            List<X509Certificate> above,
            X500Name subject,
            List<String> names,
            Optional<ClientTrust> clients,
            SecureRandom random,
            Instant now,
            Duration lifetime) {
        var keys = NodeKeys.generate(random);
        var alternatives = names.stream()
                .map(name -> new GeneralName(
                        NetUtil.isValidIpV4Address(name) || NetUtil.isValidIpV6Address(name)
                                ? GeneralName.iPAddress
                                : GeneralName.dNSName,
                        name))
                .toArray(GeneralName[]::new);
        var purpose = new Purpose(
                subject, new GeneralNames(alternatives), new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        var chain = new ArrayList<X509Certificate>();
        chain.add(authority.issue(keys.getPublic(), purpose, now, lifetime));
        chain.addAll(above);
        try {
            var server = SslContextBuilder.forServer(keys.getPrivate(), chain)
                    .sslProvider(SslProvider.JDK)
                    .protocols(PROTOCOLS);
            clients.ifPresent(trust -> server.trustManager(trust).clientAuth(ClientAuth.REQUIRE));
            return new Server(server.build(), chain.getFirst());
        } catch (SSLException e) {
            throw new PkiFailure("could not set up TLS", e);
        }
    }

    private static X500Name subject(String clusterId, String unit, String name) {
        return new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.O, clusterId)
                .addRDN(BCStyle.OU, unit)
                .addRDN(BCStyle.CN, name)
                .build();
    }

    /** Whether a certificate claims to belong to a user of the cluster. The signature is not checked. */
    static boolean isClient(X509Certificate certificate, String clusterId) {
        var name = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        return has(name, BCStyle.OU, CLIENT_UNIT) && has(name, BCStyle.O, clusterId);
    }

    private static boolean has(X500Name name, ASN1ObjectIdentifier part, String value) {
        var found = name.getRDNs(part);
        return found.length == 1 && found[0].getFirst().getValue().toString().equals(value);
    }

    /** The hash by which the cluster identifies a certificate. */
    public static byte[] fingerprint(X509Certificate certificate) {
        try {
            return Digests.sha256().digest(certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new PkiFailure("could not hash a certificate", e);
        }
    }

    /**
     * Reads a client's public key, which must be on one of the usual elliptic curves.
     *
     * @throws PkiFailure if it is not such a key
     */
    public static PublicKey readKey(byte[] encoded) {
        try {
            var key = KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
            if (key instanceof ECPublicKey curve && curve.getParams().getOrder().bitLength() >= 256) {
                return key;
            }
            throw new PkiFailure("the client's key is too short: a key on the curve P-256 is needed");
        } catch (GeneralSecurityException e) {
            throw new PkiFailure("the client's key is not an elliptic curve key", e);
        }
    }
}
