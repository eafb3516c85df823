package dev.muster.manager.control.gate;

import com.google.protobuf.ByteString;
import dev.muster.api.ApiClient;
import dev.muster.api.Timestamps;
import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.pki.ApiCertificates;
import dev.muster.rpc.UserRole;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Identifies callers by the client certificates that the cluster has issued, according to the current state. Any
 * thread.
 */
public final class CertifiedCallers implements Gate.Callers {
    private final Supplier<ClusterState> state;
    private final InstantSource clock;

    public CertifiedCallers(Supplier<ClusterState> state, InstantSource clock) {
        this.state = state;
        this.clock = clock;
    }

    @Override
    public HttpCaller of(Exchange exchange) {
        var certificate = exchange.certificate()
                .orElseThrow(() -> new HttpFailure(401, "a client certificate from this cluster is required"));
        var client = find(certificate)
                .orElseThrow(() -> new HttpFailure(
                        401, "this client's certificate was revoked: `muster client create` creates a new one"));
        if (!clock.instant().isBefore(Timestamps.instant(client.getExpiresAt()))) {
            throw new HttpFailure(
                    401,
                    "the certificate of client " + client.getName() + " has expired at "
                            + Timestamps.instant(client.getExpiresAt()));
        }
        var role = UserRole.of(client.getRole())
                .orElseThrow(() -> new HttpFailure(
                        403,
                        "the role " + client.getRole() + " of client " + client.getName() + " is unknown to this"
                                + " manager"));
        return new HttpCaller("client " + client.getName(), role, exchange.address());
    }

    /** Whether the cluster has issued the certificate to a client and not revoked it. */
    public boolean knows(X509Certificate certificate) {
        return find(certificate).isPresent();
    }

    private Optional<ApiClient> find(X509Certificate certificate) {
        var fingerprint = ByteString.copyFrom(ApiCertificates.fingerprint(certificate));
        return state.get().cluster().stream()
                .flatMap(cluster -> cluster.getApiClientsList().stream())
                .filter(client -> client.getFingerprint().equals(fingerprint))
                .findFirst();
    }
}
