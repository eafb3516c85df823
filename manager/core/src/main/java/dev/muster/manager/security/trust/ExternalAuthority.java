package dev.muster.manager.security.trust;

import dev.muster.api.ExternalCa;
import dev.muster.pki.PeerIdentity;
import java.security.cert.X509Certificate;
import java.util.List;

/** The boundary to external CAs, which have the root's key. Blocks; any thread. */
public interface ExternalAuthority {
    /** For managers without access to external CAs, as in the simulation. */
    ExternalAuthority NONE = new ExternalAuthority() {
        @Override
        public List<X509Certificate> sign(
                ExternalCa authority, X509Certificate root, byte[] request, PeerIdentity subject) {
            throw TrustFailure.temporary("this manager cannot connect to external CAs");
        }

        @Override
        public X509Certificate crossSign(ExternalCa authority, X509Certificate root, byte[] request, String name) {
            throw TrustFailure.temporary("this manager cannot connect to external CAs");
        }

        @Override
        public void reach(ExternalCa authority, X509Certificate root) {
            throw TrustFailure.temporary("this manager cannot connect to external CAs");
        }
    };

    /**
     * A node's certificate, leaf first, without the root. Checked by the caller.
     *
     * @param root the root whose key the authority has; the authority's TLS server is verified against it too
     * @throws TrustFailure if the authority does not sign
     */
    List<X509Certificate> sign(ExternalCa authority, X509Certificate root, byte[] request, PeerIdentity subject);

    /** The certificate of another root, with that common name, signed by this root. */
    X509Certificate crossSign(ExternalCa authority, X509Certificate root, byte[] request, String name);

    /** Fails unless a trusted server answers at the authority's URL. */
    void reach(ExternalCa authority, X509Certificate root);
}
