package dev.muster.pki;

import dev.muster.api.NodeRole;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;

/** The servers that a joining node trusts, before it knows more about its cluster. For clients only. */
final class EnrollmentTrust extends ChainTrust {
    private interface Check {
        void verify(List<X509Certificate> chain) throws CertificateException;
    }

    private final List<X509Certificate> issuers;
    private final Check check;

    private EnrollmentTrust(List<X509Certificate> issuers, Check check) {
        this.issuers = issuers;
        this.check = check;
    }

    /**
     * Trusts any server. It is only for fetching a root certificate that is then checked against a join token's digest.
     * Nothing secret is sent over such a connection, and nothing from it is trusted before that check.
     */
    static EnrollmentTrust anyServer() {
        return new EnrollmentTrust(List.of(), _ -> {});
    }

    /** Trusts managers under the given roots. */
    static EnrollmentTrust managers(TrustRoots roots, InstantSource clock) {
        return new EnrollmentTrust(roots.certificates(), chain -> {
            var peer = roots.verify(chain, clock.instant());
            if (peer.role() != NodeRole.ROLE_MANAGER) {
                throw new CertificateException("node " + peer.nodeId() + " is not a manager");
            }
        });
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check.verify(List.of(chain));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
        throw new UnsupportedOperationException("for clients only");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return issuers.toArray(X509Certificate[]::new);
    }
}
