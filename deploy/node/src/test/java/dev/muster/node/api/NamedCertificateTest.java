package dev.muster.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Cluster;
import dev.muster.api.HostCertificate;
import dev.muster.api.Timestamps;
import dev.muster.dial.HostAuthorities;
import dev.muster.http.HttpServer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateLoader;
import dev.muster.manager.state.object.StoredObjects;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.GivenCertificate;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.Pem;
import dev.muster.pki.RouteCertificates;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

class NamedCertificateTest {
    private static final String NAME = "admin.example.com";

    private final Instant now = Instant.now();
    private final SecureRandom random = new SecureRandom();
    private final CertificateAuthority root = CertificateAuthority.create("test", random, now);
    private final NamedCertificate named = new NamedCertificate();

    private HostCertificate issue() {
        var keys = NodeKeys.generate(random);
        var issued = RouteCertificates.issue(root, keys.getPublic(), NAME, now, Duration.ofDays(1));
        return HostCertificate.newBuilder()
                .setChainPem(new String(Pem.certificates(List.of(issued)), UTF_8))
                .setKeyPem(new String(Pem.privateKey(keys.getPrivate()), UTF_8))
                .setExpiresAt(Timestamps.of(now.plus(Duration.ofDays(1))))
                .build();
    }

    private static ClusterState state(HostCertificate certificate) {
        var cluster = Cluster.newBuilder().setId("c1");
        cluster.getSpecBuilder().getRoutesBuilder().setDashboard(NAME);
        var loader = new ClusterStateLoader();
        loader.add(StoredObjects.wrap(cluster.build()));
        loader.add(
                StoredObjects.wrap(certificate.toBuilder().setId("acme:" + NAME).build()));
        return loader.load(1);
    }

    /** Makes a request, and returns the server's certificate. */
    private String served(InetSocketAddress address, String name) throws Exception {
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, HostAuthorities.trustOnly(List.of(root.certificate())).getTrustManagers(), null);
        try (var socket = (SSLSocket) tls.getSocketFactory().createSocket(address.getAddress(), address.getPort())) {
            var parameters = socket.getSSLParameters();
            parameters.setServerNames(name.isEmpty() ? List.of() : List.of(new SNIHostName(name)));
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(UTF_8));
            assertThat(socket.getInputStream().readNBytes(12)).asString(UTF_8).isEqualTo("HTTP/1.1 200");
            return new String(
                    Pem.certificates(
                            List.of((X509Certificate) socket.getSession().getPeerCertificates()[0])),
                    UTF_8);
        }
    }

    @Test
    void goesOnlyToClientsThatAskForTheNameAndFollowsRenewals() throws Exception {
        var usual = issue();
        var tls = GivenCertificate.read(
                        usual.getChainPem().getBytes(UTF_8), usual.getKeyPem().getBytes(UTF_8), now)
                .tls();
        try (var http = new HttpServer(exchange -> exchange.respond(200, "text/plain", new byte[1]))) {
            var address = http.listenByName(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    name -> named.tls(name).orElse(tls),
                    _ -> false);
            for (var certificate : List.of(issue(), issue())) {
                named.follow(state(certificate), now);
                assertThat(served(address, "Admin.example.com")).isEqualTo(certificate.getChainPem());
            }
            assertThat(served(address, "other.example.com")).isEqualTo(usual.getChainPem());
            assertThat(served(address, "")).isEqualTo(usual.getChainPem());
        }
    }

    @Test
    void saysWhyThereIsNone() {
        named.follow(
                state(HostCertificate.newBuilder()
                        .setProblem("the name has no address")
                        .build()),
                now);
        assertThat(named.problem()).endsWith("the name has no address");

        var state = state(issue());
        named.follow(state, now);
        named.follow(state, now.plus(Duration.ofDays(2)));
        assertThat(named.served()).isEmpty();
        assertThat(named.problem()).contains("expired");
    }
}
