package dev.muster.node.api;

import dev.muster.api.NodeDescription;
import dev.muster.api.node.Expiry;
import dev.muster.docker.request.VersionNegotiation;
import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.HttpServer;
import dev.muster.node.host.Host;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.metrics.MetricsRoutes;
import dev.muster.pki.GivenCertificate;
import dev.muster.pki.Pem;
import dev.muster.pki.PkiFailure;
import dev.muster.rpc.UserRole;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;

/**
 * The API over TCP with the operator's own certificate authority, like Docker's {@code tlsverify}: every client with a
 * certificate from that authority is an admin. The cluster is not involved, so this works on any node.
 */
final class OwnAuthorityListener implements AutoCloseable {

    private final SslContext tls;
    private final HttpServer http;

    private OwnAuthorityListener(Host host, ClusterPart part, MetricsRoutes metrics, SslContext tls) {
        this.tls = tls;
        var routes = ApiRoutes.overTcp(
                ApiRoutes.access(OwnAuthorityListener::caller, host, part), host, part, metrics, () -> "");
        this.http = new HttpServer(new VersionNegotiation(routes, host.build().version()));
    }

    /**
     * Empty if the options name no files.
     *
     * @throws IllegalArgumentException if the files cannot be used
     */
    static Optional<OwnAuthorityListener> of(Host host, ClusterPart part, MetricsRoutes metrics) {
        Path authority = host.options().tlsAuthority;
        Path certificate = host.options().tlsCertificate;
        Path key = host.options().tlsKey;
        if (authority == null && certificate == null && key == null) {
            return Optional.empty();
        }
        if (authority == null || certificate == null || key == null || host.options().dockerAddress == null) {
            throw new IllegalArgumentException(
                    "tlscacert, tlscert and tlskey must be used together, and need a TCP address to listen on");
        }
        try {
            var server = GivenCertificate.read(
                    CertificateFiles.read(certificate),
                    CertificateFiles.read(key),
                    CertificateFiles.read(authority),
                    host.sources().clock().instant());
            // A file with several authorities may keep one that was replaced.
            var lastAuthority = Collections.max(
                    Pem.readCertificates(CertificateFiles.read(authority)),
                    Comparator.comparing(X509Certificate::getNotAfter));
            var files = NodeDescription.newBuilder()
                    .putCertificateFiles("tlscert", Expiry.validity(server.certificate()))
                    .putCertificateFiles("tlscacert", Expiry.validity(lastAuthority));
            host.worker().describeListener("api", files.build());
            return Optional.of(new OwnAuthorityListener(host, part, metrics, server.tls()));
        } catch (IOException | PkiFailure e) {
            throw new IllegalArgumentException("cannot use tlscacert, tlscert and tlskey: " + e.getMessage(), e);
        }
    }

    private static HttpCaller caller(Exchange exchange) {
        var certificate =
                exchange.certificate().orElseThrow(() -> new HttpFailure(401, "a client certificate is required"));
        return new HttpCaller(
                "client " + certificate.getSubjectX500Principal().getName(), UserRole.ADMIN, exchange.address());
    }

    void open(InetSocketAddress address) {
        http.listen(address, () -> tls);
    }

    @Override
    public void close() {
        http.close();
    }
}
