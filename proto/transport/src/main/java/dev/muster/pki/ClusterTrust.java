package dev.muster.pki;

import dev.muster.api.NodeRole;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Trusts a certificate if it belongs to a node of this cluster in one of the allowed roles. Host names are not checked:
 * nodes change their addresses, and a peer's permissions depend only on its certificate.
 */
final class ClusterTrust extends ChainTrust {
    private final Supplier<NodeIdentity> own;
    private final InstantSource clock;
    private final Optional<NodeRole> required;
    private final RevokedNodes revoked;
    private final Optional<NodeRole> serverRole;

    ClusterTrust(Supplier<NodeIdentity> own, InstantSource clock, Optional<NodeRole> required, RevokedNodes revoked) {
        this(own, clock, required, revoked, Optional.of(NodeRole.ROLE_MANAGER));
    }

    /** @param serverRole empty if workers are trusted as servers too */
    ClusterTrust(
            Supplier<NodeIdentity> own,
            InstantSource clock,
            Optional<NodeRole> required,
            RevokedNodes revoked,
            Optional<NodeRole> serverRole) {
        this.serverRole = serverRole;
        this.own = own;
        this.clock = clock;
        this.required = required;
        this.revoked = revoked;
    }

    private void check(X509Certificate[] chain, Optional<NodeRole> role) throws CertificateException {
        var identity = own.get();
        var peer = identity.roots().verify(List.of(chain), clock.instant());
        if (!peer.clusterId().equals(identity.clusterId())) {
            throw new CertificateException("node " + peer.nodeId() + " belongs to another cluster");
        }
        if (revoked.test(peer.nodeId(), chain[0].getNotBefore().toInstant())) {
            throw new CertificateException(
                    "node " + peer.nodeId() + " is no longer a manager, or is not the expected node");
        }
        if (role.isPresent() && peer.role() != role.get()) {
            throw new CertificateException("node " + peer.nodeId() + " is not a " + PeerIdentity.name(role.get()));
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, required);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, serverRole);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return own.get().roots().certificates().toArray(X509Certificate[]::new);
    }
}
