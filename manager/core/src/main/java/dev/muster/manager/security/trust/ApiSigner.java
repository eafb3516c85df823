package dev.muster.manager.security.trust;

import com.google.protobuf.ByteString;
import dev.muster.api.Cluster;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.pki.ApiCertificates;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.ClientTrust;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.Pem;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Certificates for the API over TCP, under the cluster's root. Any thread. */
public final class ApiSigner {
    private final SecureRandom random;
    private final InstantSource clock;

    public ApiSigner(SecureRandom random, InstantSource clock) {
        this.random = random;
        this.clock = clock;
    }

    /** The root that signs now: during a rotation the next one. */
    private CertificateAuthority authority(Cluster cluster) {
        var root = cluster.getRootCa();
        var certificate = root.hasRotation() ? root.getRotation().getCertificatePem() : root.getCertificatePem();
        var key = root.hasRotation() ? root.getRotation().getKeyPem() : root.getKeyPem();
        if (key.isEmpty()) {
            throw TrustFailure.refused("the cluster's certificates come from an external CA, which signs them for nodes"
                    + " only: the API over TCP needs a root whose key the cluster has (`muster swarm ca --rotate`)");
        }
        return CertificateAuthority.read(certificate.toByteArray(), key.toByteArray(), random);
    }

    /**
     * A client's certificate.
     *
     * @throws TrustFailure if the cluster does not have its root's key
     */
    public X509Certificate client(Cluster cluster, PublicKey key, String name, Duration lifetime) {
        return ApiCertificates.client(authority(cluster), key, name, cluster.getId(), clock.instant(), lifetime);
    }

    /**
     * TLS for this node's API, valid for as long as a node's certificate.
     *
     * @param names the names by which clients reach the API
     * @param clients whose certificates are asked for; empty if none are
     * @throws TrustFailure if the cluster does not have its root's key
     */
    public ApiCertificates.Server server(
            Cluster cluster, NodeIdentity node, List<String> names, Optional<ClientTrust> clients) {
        var root = cluster.getRootCa();
        var above = certificates(root.getRotation().getCrossSignedPem(), root.getCrossSignedPem());
        var lifetime = ClusterSettings.certificateLifetime(cluster.getSpec());
        return ApiCertificates.server(
                authority(cluster), above, node, names, clients, random, clock.instant(), lifetime);
    }

    /** The roots that clients are to trust: during a rotation the next one too. */
    public static List<X509Certificate> roots(Cluster cluster) {
        var root = cluster.getRootCa();
        return certificates(root.getCertificatePem(), root.getRotation().getCertificatePem());
    }

    private static List<X509Certificate> certificates(ByteString... pems) {
        return Stream.of(pems)
                .filter(pem -> !pem.isEmpty())
                .flatMap(pem -> Pem.readCertificates(pem.toByteArray()).stream())
                .toList();
    }
}
