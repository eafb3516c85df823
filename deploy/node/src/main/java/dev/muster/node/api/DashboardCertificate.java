package dev.muster.node.api;

import dev.muster.api.Cluster;
import dev.muster.api.Validity;
import dev.muster.api.node.Expiry;
import dev.muster.pki.ApiCertificates.Server;
import dev.muster.pki.GivenCertificate;
import io.netty.handler.ssl.SslContext;
import java.util.Map;
import java.util.Optional;

/**
 * The dashboard's certificate: the operator's if there is one, otherwise the cluster's. Clients that ask for the
 * name of {@code --dashboard-name} get that name's. One thread updates it, any thread may read.
 */
record DashboardCertificate(Optional<CertificateFiles> given, ListenerCertificate signed, NamedCertificate named) {
    /** Reloads the files and applies the cluster's current settings. */
    void follow(Cluster cluster) {
        given.ifPresent(CertificateFiles::follow);
        if (known().isEmpty()) {
            signed.follow(cluster);
        }
    }

    private Optional<Server> known() {
        return given.flatMap(CertificateFiles::server);
    }

    /** The TLS context for a client that asks for this name. */
    SslContext tls(String name) {
        return named.tls(name).or(() -> known().map(Server::tls)).orElseGet(signed::tls);
    }

    /**
     * The fingerprint that users compare with the one in their browser. Empty if the operator's certificate is in use,
     * because browsers trust that one.
     */
    String fingerprint() {
        return known().isPresent() ? "" : signed.fingerprint();
    }

    /** The host name in the operator's certificate, if that certificate is in use. */
    Optional<String> hostName() {
        return known().flatMap(server -> GivenCertificate.hostName(server.certificate()));
    }

    /** The dates of the operator's certificate by its option, if that certificate is in use. */
    Map<String, Validity> files() {
        return known().map(server -> Map.of("dashboard-cert", Expiry.validity(server.certificate())))
                .orElse(Map.of());
    }
}
