package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.muster.api.CertificateIssuer;
import dev.muster.api.HostCertificate;
import dev.muster.manager.route.HostCertificates;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.Pem;
import dev.muster.pki.RouteCertificates;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JoseUtils;

/** The account's key and the private root. Each is made when it is first needed, and stored before use. Any thread. */
record Issuers(CertificateStore store, SecureRandom random) {
    /** Leaves a month in which a cluster may be without a leader. */
    private static final Duration INTERNAL_LIFETIME = Duration.ofDays(90);

    CertificateIssuer account() {
        var account = store.states().current().issuers().get(HostCertificates.ACME);
        if (account == null) {
            var keys = NodeKeys.generate(random);
            account = store.putFirst(CertificateIssuer.newBuilder()
                    .setId(HostCertificates.ACME)
                    .setKeyPem(pem(keys))
                    .setPublicKey(ByteString.copyFrom(keys.getPublic().getEncoded()))
                    .setThumbprint(AcmeUtils.base64UrlEncode(JoseUtils.thumbprint(keys.getPublic())))
                    .build());
        }
        return account;
    }

    /** The certificate with a new key, signed by the private root. */
    HostCertificate signed(HostCertificate certificate, Instant now) {
        var keys = NodeKeys.generate(random);
        var issued = RouteCertificates.issue(
                root(now), keys.getPublic(), HostCertificates.host(certificate.getId()), now, INTERNAL_LIFETIME);
        return Outcomes.issued(certificate, List.of(issued), pem(keys), "", now);
    }

    private CertificateAuthority root(Instant now) {
        var state = store.states().current();
        var stored = HostCertificates.issuer(state, HostCertificates.INTERNAL);
        if (!stored.getRootPem().isEmpty()) {
            var root = read(stored);
            if (root.certificate().getNotAfter().toInstant().isAfter(now.plus(INTERNAL_LIFETIME))) {
                return root;
            }
        }
        var root = CertificateAuthority.create(
                "Muster routes " + state.cluster().orElseThrow().getId(), random, now);
        return read(store.putFirst(stored.toBuilder()
                .setId(HostCertificates.INTERNAL)
                .setRootPem(new String(root.certificatePem(), UTF_8))
                .setKeyPem(new String(root.keyPem(), UTF_8))
                .build()));
    }

    private CertificateAuthority read(CertificateIssuer root) {
        return CertificateAuthority.read(
                root.getRootPem().getBytes(UTF_8), root.getKeyPem().getBytes(UTF_8), random);
    }

    static String pem(KeyPair keys) {
        return new String(Pem.privateKey(keys.getPrivate()), UTF_8);
    }
}
