package dev.muster.pki;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Accepts only connections of users with a client certificate of the cluster, not of nodes. Whether a user is still
 * known is checked later, at each request. Thread-safe.
 */
public final class ClientTrust extends ChainTrust {
    private final String clusterId;
    private final Supplier<List<X509Certificate>> roots;
    private final Predicate<X509Certificate> known;
    private final InstantSource clock;

    /**
     * Both callbacks are called at each handshake.
     *
     * @param roots the trusted roots; a revoked client of these roots can connect, and is then told that it is revoked
     * @param known the certificates that the cluster has a record of, whichever root has signed them
     */
    public ClientTrust(
            String clusterId,
            Supplier<List<X509Certificate>> roots,
            Predicate<X509Certificate> known,
            InstantSource clock) {
        this.clusterId = clusterId;
        this.roots = roots;
        this.known = known;
        this.clock = clock;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        var client = chain[0];
        client.checkValidity(Date.from(clock.instant()));
        if (!ApiCertificates.isClient(client, clusterId)) {
            throw new CertificateException(
                    "not the certificate of a client of this cluster: " + client.getSubjectX500Principal());
        }
        if (!known.test(client) && roots.get().stream().noneMatch(root -> signed(client, root))) {
            throw new CertificateException(
                    "no root CA of this cluster has signed the certificate of " + client.getSubjectX500Principal());
        }
    }

    private static boolean signed(X509Certificate client, X509Certificate root) {
        try {
            client.verify(root.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("clients do not serve");
    }

    /** Names no issuers. Otherwise a client would not send a certificate whose root is missing from the list. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
