package dev.muster.pki;

import dev.muster.api.NodeRole;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The server that a joining node trusts. At first that is any server, for fetching a root certificate that is then
 * checked against the join token's digest. Nothing secret may be sent before {@link #pin}. For clients only; any thread.
 */
final class EnrollmentTrust extends ChainTrust {
    private final InstantSource clock;
    private final Set<List<X509Certificate>> unchecked = new HashSet<>();
    private Optional<TrustRoots> roots = Optional.empty();

    EnrollmentTrust(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Trusts only managers under these roots from now on.
     *
     * @throws CertificateException if a server that was accepted before is not one
     */
    synchronized void pin(TrustRoots pinned) throws CertificateException {
        roots = Optional.of(pinned);
        for (var chain : unchecked) {
            requireManager(pinned, chain);
        }
    }

    @Override
    public synchronized void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        if (roots.isPresent()) {
            requireManager(roots.get(), List.of(chain));
        } else {
            unchecked.add(List.of(chain));
        }
    }

    private void requireManager(TrustRoots pinned, List<X509Certificate> chain) throws CertificateException {
        var peer = pinned.verify(chain, clock.instant());
        if (peer.role() != NodeRole.ROLE_MANAGER) {
            throw new CertificateException("node " + peer.nodeId() + " is not a manager");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
        throw new UnsupportedOperationException("for clients only");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
