package dev.muster.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeRole;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Root certificates that users supply, with other kinds of keys than Muster's own. */
class UserRootTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final InstantSource CLOCK = InstantSource.fixed(NOW);
    private static final Duration LIFETIME = Duration.ofDays(90);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final PeerIdentity MANAGER = new PeerIdentity("m1", NodeRole.ROLE_MANAGER, "c1");
    private static final PeerIdentity WORKER = new PeerIdentity("w1", NodeRole.ROLE_WORKER, "c1");

    /** What OpenSSL makes when it is asked for a root, and how our certificates are signed with it. */
    enum Kind {
        RSA("SHA256withRSA"),
        P384("SHA384withECDSA");

        private final String signature;

        Kind(String signature) {
            this.signature = signature;
        }

        private KeyPair keys() throws GeneralSecurityException {
            var generator = KeyPairGenerator.getInstance(this == RSA ? "RSA" : "EC");
            if (this == RSA) {
                generator.initialize(2048, RANDOM);
            } else {
                generator.initialize(new ECGenParameterSpec("secp384r1"), RANDOM);
            }
            return generator.generateKeyPair();
        }

        /** From the two files that the user has. */
        CertificateAuthority authority() throws Exception {
            var keys = keys();
            var name = new X500Name("C=NL,O=Example,CN=Example " + this);
            var builder = new JcaX509v3CertificateBuilder(
                            name,
                            BigInteger.ONE,
                            Date.from(NOW.minusSeconds(60)),
                            Date.from(NOW.plus(Duration.ofDays(3650))),
                            name,
                            keys.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            var root = new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(signature).build(keys.getPrivate())));
            var certificate = Pem.certificates(List.of(root));
            assertThat(CertificateAuthority.readRoot(certificate, NOW)).isEqualTo(root);
            return CertificateAuthority.read(certificate, traditional(keys), RANDOM);
        }

        /** As OpenSSL writes it without PKCS#8, which is what our own keys are in. */
        private byte[] traditional(KeyPair keys) throws IOException {
            var der = keys.getPrivate() instanceof ECPrivateKey ec
                    ? new org.bouncycastle.asn1.sec.ECPrivateKey(384, ec.getS(), SECObjectIdentifiers.secp384r1)
                            .getEncoded()
                    : PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded())
                            .parsePrivateKey()
                            .toASN1Primitive()
                            .getEncoded();
            return Pem.block(this == RSA ? "RSA PRIVATE KEY" : "EC PRIVATE KEY", der)
                    .getBytes(StandardCharsets.US_ASCII);
        }
    }

    private static NodeIdentity node(
            PeerIdentity subject, CertificateAuthority signer, TrustRoots roots, X509Certificate... crossed) {
        var keys = NodeKeys.generate(RANDOM);
        var leaf = signer.issue(keys.getPublic(), subject, NOW, LIFETIME);
        return new NodeIdentity(
                keys.getPrivate(),
                Stream.concat(leaf.stream(), Stream.of(crossed)).toList(),
                roots);
    }

    @ParameterizedTest
    @EnumSource
    void signsCertificatesAndRequests(Kind kind) throws Exception {
        var authority = kind.authority();
        var worker = node(WORKER, authority, authority.roots());

        assertThat(worker.certificate().getSigAlgName()).isEqualTo(kind.signature);
        assertThat(authority.roots().verify(worker.chain(), NOW)).isEqualTo(WORKER);
        assertThat(worker.issuerKey())
                .contains(NodeKeys.text(authority.certificate().getPublicKey()));
        assertThat(CertificateAuthority.read(authority.certificatePem(), authority.keyPem(), RANDOM)
                        .certificate())
                .as("as it is stored")
                .isEqualTo(authority.certificate());

        var request = new JcaPKCS10CertificationRequest(
                Pem.blocks(authority.request(), Pem.REQUEST).getFirst());
        assertThat(request.isSignatureValid(new JcaContentVerifierProviderBuilder()
                        .build(authority.certificate().getPublicKey())))
                .as("the request that an authority outside is to sign, when this root comes after its own")
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void comesAfterOursAndGivesWayToOurs(Kind kind) throws Exception {
        var ours = CertificateAuthority.create(RANDOM, NOW);
        var theirs = kind.authority();

        var coming = node(WORKER, theirs, ours.roots(), ours.crossSign(theirs.certificate(), NOW));
        assertThat(ours.roots().accepts(coming.chain(), NOW)).isTrue();
        assertThat(theirs.roots().accepts(coming.chain(), NOW)).isTrue();
        var going = node(WORKER, ours, theirs.roots(), theirs.crossSign(ours.certificate(), NOW));
        assertThat(ours.roots().accepts(going.chain(), NOW)).isTrue();
        assertThat(theirs.roots().accepts(going.chain(), NOW)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void nodesUnderItTalkToEachOtherAndToThoseThatKnowTheFormerRoot(Kind kind) throws Exception {
        var ours = CertificateAuthority.create(RANDOM, NOW);
        var theirs = kind.authority();
        var crossed = ours.crossSign(theirs.certificate(), NOW);
        var manager = new TlsContexts(node(MANAGER, theirs, theirs.roots(), crossed), CLOCK);
        var worker = new TlsContexts(node(WORKER, theirs, theirs.roots(), crossed), CLOCK);
        var late = new TlsContexts(node(WORKER, theirs, ours.roots(), crossed), CLOCK);

        for (var protocol : List.of("TLSv1.3", "TLSv1.2")) {
            for (var client : List.of(worker, late)) {
                assertThat(handshake(manager, client, protocol)).containsExactly(MANAGER, WORKER);
            }
        }
    }

    /** The peer that the client sees, and the peer that the server sees. */
    private static List<PeerIdentity> handshake(TlsContexts manager, TlsContexts node, String protocol)
            throws Exception {
        try (var listening = (SSLServerSocket)
                context(manager).getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listening.setNeedClientAuth(true);
            var accepted = new FutureTask<>(() -> {
                try (var socket = (SSLSocket) listening.accept()) {
                    socket.startHandshake();
                    socket.getOutputStream().write(1);
                    return PeerIdentity.of(socket.getSession());
                }
            });
            Thread.ofVirtual().start(accepted);
            try (var socket = (SSLSocket) context(node)
                    .getSocketFactory()
                    .createSocket(InetAddress.getLoopbackAddress(), listening.getLocalPort())) {
                socket.setEnabledProtocols(new String[] {protocol});
                socket.setSoTimeout(60_000);
                assertThat(socket.getInputStream().read()).isEqualTo(1);
                return Stream.of(PeerIdentity.of(socket.getSession()), accepted.get())
                        .flatMap(Optional::stream)
                        .toList();
            }
        }
    }

    private static SSLContext context(TlsContexts tls) throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {tls.keyManager()}, new TrustManager[] {tls.trustManager()}, null);
        return context;
    }
}
