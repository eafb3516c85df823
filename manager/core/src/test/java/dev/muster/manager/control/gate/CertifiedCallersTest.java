package dev.muster.manager.control.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ApiClient;
import dev.muster.api.Cluster;
import dev.muster.api.NodeRole;
import dev.muster.api.Timestamps;
import dev.muster.http.HttpServer;
import dev.muster.http.Router;
import dev.muster.manager.security.trust.ApiSigner;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.pki.ApiCertificates;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.ClientTrust;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.PeerIdentity;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real TLS on loopback, as the API over TCP has it. */
@Timeout(120)
class CertifiedCallersTest {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Duration YEAR = Duration.ofDays(365);
    private static final char[] NO_PASSWORD = {};

    /** The clients' half of TLS asks the real clock too. */
    private final Instant now = InstantSource.system().instant();

    private final AtomicReference<Instant> clock = new AtomicReference<>(now);
    private final CertificateAuthority root = CertificateAuthority.create(RANDOM, now);
    private final AtomicReference<Cluster> cluster = new AtomicReference<>(withRoot(root));
    private final ApiSigner signer = new ApiSigner(RANDOM, clock::get);
    private final CertifiedCallers callers = new CertifiedCallers(this::state, clock::get);
    private final Gate access = new Gate(callers);
    private final Router router = new Router(access);

    @AutoClose
    private HttpServer server;

    private URI address;

    private record Shown(KeyPair keys, X509Certificate certificate) {}

    private static Cluster withRoot(CertificateAuthority authority) {
        var cluster = Cluster.newBuilder().setId("c1");
        cluster.getRootCaBuilder()
                .setCertificatePem(ByteString.copyFrom(authority.certificatePem()))
                .setKeyPem(ByteString.copyFrom(authority.keyPem()));
        return cluster.build();
    }

    private ClusterState state() {
        return new ClusterStateBuilder().put(cluster.get()).build();
    }

    @BeforeEach
    void serve() {
        router.add(
                "GET",
                "/nodes",
                Rule.view(ObjectType.OBJECT),
                exchange -> exchange.respond(
                        200,
                        "text/plain",
                        (exchange.caller().name() + " " + exchange.caller().address()).getBytes(UTF_8)));
        var trust = new ClientTrust("c1", () -> ApiSigner.roots(cluster.get()), callers::knows, clock::get);
        var tls = signer.server(cluster.get(), node(), List.of("127.0.0.1", "localhost"), Optional.of(trust))
                .tls();
        server = new HttpServer(router);
        var bound = server.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> tls);
        address = URI.create("https://127.0.0.1:" + bound.getPort() + "/nodes");
    }

    private NodeIdentity node() {
        return root.selfIssue(new PeerIdentity("m1", NodeRole.ROLE_MANAGER, "c1"), now, YEAR);
    }

    private Shown client(String name, String role) {
        var keys = NodeKeys.generate(RANDOM);
        var certificate = signer.client(cluster.get(), keys.getPublic(), name, YEAR);
        cluster.updateAndGet(before -> before.toBuilder()
                .addApiClients(ApiClient.newBuilder()
                        .setName(name)
                        .setRole(role)
                        .setFingerprint(ByteString.copyFrom(ApiCertificates.fingerprint(certificate)))
                        .setExpiresAt(Timestamps.of(certificate.getNotAfter().toInstant())))
                .build());
        return new Shown(keys, certificate);
    }

    private HttpResponse<String> get(Shown... shown) throws Exception {
        try (var http = connected(shown)) {
            return http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
        }
    }

    private HttpClient connected(Shown... shown) throws Exception {
        var trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, NO_PASSWORD);
        trusted.setCertificateEntry("root", root.certificate());
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        var own = KeyStore.getInstance("PKCS12");
        own.load(null, NO_PASSWORD);
        for (var one : shown) {
            own.setKeyEntry("own", one.keys().getPrivate(), NO_PASSWORD, new Certificate[] {one.certificate()});
        }
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, NO_PASSWORD);
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), RANDOM);
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build();
    }

    @Test
    void aClientIsKnownByHisCertificate() throws Exception {
        assertThat(get(client("ann", "viewer")).body()).isEqualTo("client ann 127.0.0.1");
    }

    @Test
    void aRemovedClientIsToldSo() throws Exception {
        var ann = client("ann", "admin");
        cluster.updateAndGet(before -> before.toBuilder().clearApiClients().build());

        assertThat(get(ann).statusCode()).isEqualTo(401);
        assertThat(get(ann).body()).contains("revoked");
    }

    @Test
    void withoutAClientsCertificateThereIsNoConnection() {
        var keys = NodeKeys.generate(RANDOM);
        var worker = new PeerIdentity("w1", NodeRole.ROLE_WORKER, "c1");
        var other = CertificateAuthority.create(RANDOM, now);

        assertThatThrownBy(this::get).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> get(new Shown(
                        keys, root.issue(keys.getPublic(), worker, now, YEAR).getFirst())))
                .as("a node's")
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> get(new Shown(keys, signer.client(withRoot(other), keys.getPublic(), "ann", YEAR))))
                .as("another cluster's")
                .isInstanceOf(IOException.class);
    }

    @Test
    void aCertificateEndsWithItsTime() throws Exception {
        var ann = client("ann", "admin");
        assertThat(get(ann).statusCode()).isEqualTo(200);

        clock.set(now.plus(YEAR).plusSeconds(1));

        assertThatThrownBy(() -> get(ann)).isInstanceOf(IOException.class);
    }

    @Test
    void aClientStaysWhenTheRootChanges() throws Exception {
        var ann = client("ann", "admin");
        var next = withRoot(CertificateAuthority.create(RANDOM, now)).getRootCa();

        cluster.updateAndGet(before -> before.toBuilder().setRootCa(next).build());

        assertThat(get(ann).statusCode()).isEqualTo(200);
    }

    @Test
    void aStreamEndsWhenItsClientIsRemoved() throws Exception {
        var started = new CountDownLatch(1);
        var gone = new CountDownLatch(1);
        router.add("GET", "/events", Rule.view(ObjectType.OBJECT), exchange -> {
            exchange.onClientGone(gone::countDown);
            try (var out = exchange.stream(200, "text/plain")) {
                out.write("one".getBytes(UTF_8));
                started.countDown();
                awaitQuietly(gone);
            }
        });
        var ann = client("ann", "viewer");
        try (var http = connected(ann)) {
            var request = HttpRequest.newBuilder(address.resolve("/events")).build();
            var answer = http.send(request, BodyHandlers.ofInputStream());
            assertThat(started.await(1, TimeUnit.MINUTES)).isTrue();
            access.closeUnauthorized();
            assertThat(answer.body().readNBytes(3)).isEqualTo("one".getBytes(UTF_8));
            assertThat(gone.getCount()).isEqualTo(1);

            cluster.updateAndGet(before -> before.toBuilder().clearApiClients().build());
            access.closeUnauthorized();

            assertThatThrownBy(() -> answer.body().read()).isInstanceOf(IOException.class);
            assertThat(gone.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            assertThat(latch.await(1, TimeUnit.MINUTES)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
