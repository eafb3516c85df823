package dev.muster.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.ExternalCa;
import dev.muster.api.NodeRole;
import dev.muster.api.RootCa;
import dev.muster.api.TimeAndRandomness;
import dev.muster.dial.HttpProxy;
import dev.muster.dial.Proxies;
import dev.muster.manager.assembly.recovery.TemporaryCertificate;
import dev.muster.manager.security.trust.CfsslAuthority;
import dev.muster.manager.security.trust.RootUpdate;
import dev.muster.manager.security.trust.Signers;
import dev.muster.manager.security.trust.TrustFailure;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.CertificateRequests;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.Pem;
import dev.muster.pki.TlsContexts;
import dev.muster.pki.TrustRoots;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests that a manager sends to a real external certificate authority, and the answers that it accepts. */
class CfsslAuthorityTest {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final InstantSource CLOCK = InstantSource.system();
    private static final PeerIdentity MANAGER = new PeerIdentity("m1", NodeRole.ROLE_MANAGER, "c1");
    private static final PeerIdentity WORKER = new PeerIdentity("w1", NodeRole.ROLE_WORKER, "c1");

    private CfsslServer server;
    private TrustRoots roots;

    @BeforeEach
    void start() throws Exception {
        server = CfsslServer.start("127.0.0.1", 0, Duration.ofDays(1));
        roots = new TrustRoots(List.of(server.root()));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private ClusterSpec.Builder spec() throws Exception {
        var spec = ClusterSpec.newBuilder();
        spec.addExternalCasBuilder().setProtocol("cfssl").setUrl(server.url()).setCaCertificatePem(server.rootPem());
        return spec;
    }

    private Cluster cluster(ClusterSpec spec) throws Exception {
        return Cluster.newBuilder()
                .setId("c1")
                .setSpec(spec)
                .setRootCa(RootCa.newBuilder().setCertificatePem(ByteString.copyFromUtf8(server.rootPem())))
                .build();
    }

    private static CertificateRequests.Verified request(KeyPair keys) {
        return CertificateRequests.verify(CertificateRequests.create(keys, RANDOM));
    }

    @Test
    void aClusterWithoutTheRootsKeyLetsNodesInWithCertificatesFromOutside() throws Exception {
        var unknown = new Signers(new CfsslAuthority(Optional::empty, Proxies.NONE), RANDOM, CLOCK);
        var keys = NodeKeys.generate(RANDOM);
        var chain = unknown.issue(cluster(spec().build()), request(keys), MANAGER);
        var manager = new NodeIdentity(keys.getPrivate(), chain, roots);
        assertThat(manager.subject()).isEqualTo(MANAGER);
        assertThat(manager.certificate().getSubjectAlternativeNames().stream().<Object>map(name -> name.get(1)))
                .containsExactlyInAnyOrder("swarm-manager", "m1", "swarm-ca");

        var tls = new TlsContexts(manager, CLOCK);
        var signers = new Signers(new CfsslAuthority(() -> Optional.of(tls.keyManager()), Proxies.NONE), RANDOM, CLOCK);
        var worker = signers.issue(cluster(spec().build()), request(NodeKeys.generate(RANDOM)), WORKER);
        assertThat(roots.accepts(worker, CLOCK.instant())).isTrue();
        assertThat(server.asked())
                .containsExactly(
                        "O=c1,OU=swarm-manager,CN=m1 by nobody",
                        "O=c1,OU=swarm-worker,CN=w1 by CN=m1,OU=swarm-manager,O=c1");
    }

    @Test
    void aManagerWithAnExpiredCertificateAsksWithoutOneAndSaysWhenThatFails() throws Exception {
        var past = CLOCK.instant().minus(Duration.ofDays(120));
        var expired = CertificateAuthority.create(RANDOM, past)
                .selfIssue(MANAGER, past, Duration.ofDays(90))
                .under(roots);
        var node = new TlsContexts(expired, CLOCK);
        var temporary = new TemporaryCertificate(
                node, new TimeAndRandomness(CLOCK, System::nanoTime, new SplittableRandom(1), RANDOM), Proxies.NONE);

        temporary.follow(state(ClusterSpec.getDefaultInstance()));
        assertThat(temporary.problem()).contains("certificate expired at", "no external CA is known");
        temporary.follow(state(spec().build()));

        assertThat(temporary.problem()).isEmpty();
        assertThat(roots.accepts(temporary.tls().identity().chain(), CLOCK.instant()))
                .isTrue();
        assertThat(node.identity()).as("the agent's identity").isSameAs(expired);
        assertThat(server.asked()).containsExactly("O=c1,OU=swarm-manager,CN=m1 by nobody");
    }

    private ClusterState state(ClusterSpec spec) throws Exception {
        return ClusterReducer.apply(
                        ClusterState.EMPTY,
                        new ChangeSetBuilder(CLOCK.instant(), "test")
                                .create(cluster(spec))
                                .build())
                .state();
    }

    /** Has one certificate signed. The arguments are the authority's URL and its root. */
    public static final class Client {
        private Client() {}

        public static void main(String[] arguments) {
            var authority = ExternalCa.newBuilder().setUrl(arguments[0]).build();
            var root = Pem.readCertificates(arguments[1].getBytes(StandardCharsets.US_ASCII))
                    .getFirst();
            new CfsslAuthority(Optional::empty, Proxies.NONE)
                    .sign(
                            authority,
                            root,
                            request(NodeKeys.generate(RANDOM)).pem().toByteArray(),
                            WORKER);
        }
    }

    /** Only a new process can have host names of its own. */
    @Test
    void theAuthorityIsReachedAtTheSecondAddressOfItsName(@TempDir Path directory) throws Exception {
        var hosts = "127.0.0.3 " + CfsslServer.NAME + "\n127.0.0.1 " + CfsslServer.NAME + "\n";
        var client = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Djdk.net.hosts.file=" + Files.writeString(directory.resolve("hosts"), hosts),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Client.class.getName(),
                        server.url().replace("127.0.0.1", CfsslServer.NAME),
                        server.rootPem())
                .redirectErrorStream(true)
                .start();
        var output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(server.asked()).as(output).containsExactly("O=c1,OU=swarm-worker,CN=w1 by nobody");
        assertThat(client.waitFor()).as(output).isZero();
    }

    @Test
    void theAuthorityIsReachedThroughTheDaemonsProxy() throws Exception {
        try (var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var firstLine = new FutureTask<>(() -> {
                try (var connection = proxy.accept()) {
                    return new Scanner(connection.getInputStream(), StandardCharsets.US_ASCII).nextLine();
                }
            });
            Thread.startVirtualThread(firstLine);
            var address = new InetSocketAddress(proxy.getInetAddress(), proxy.getLocalPort());
            var authority = new CfsslAuthority(Optional::empty, _ -> Optional.of(new HttpProxy(address, "")));

            assertThatThrownBy(() -> authority.reach(spec().getExternalCas(0), server.root()))
                    .hasMessageContaining("cannot be reached");
            assertThat(firstLine.get())
                    .startsWith("CONNECT " + URI.create(server.url()).getAuthority());
        }
    }

    /** This is the case while the cluster moves to the authority's root. */
    @Test
    void aManagerWhoseCertificateTheAuthorityDoesNotKnowShowsNone() throws Exception {
        var own = CertificateAuthority.create(RANDOM, Instant.now());
        var tls = new TlsContexts(own.selfIssue(MANAGER, Instant.now(), Duration.ofHours(1)), CLOCK);
        var signers = new Signers(new CfsslAuthority(() -> Optional.of(tls.keyManager()), Proxies.NONE), RANDOM, CLOCK);

        var worker = signers.issue(cluster(spec().build()), request(NodeKeys.generate(RANDOM)), WORKER);

        assertThat(roots.accepts(worker, CLOCK.instant())).isTrue();
        assertThat(server.asked()).containsExactly("O=c1,OU=swarm-worker,CN=w1 by nobody");
    }

    @Test
    void passesTheAuthoritysMessageToTheCaller() throws Exception {
        var signers = new Signers(new CfsslAuthority(Optional::empty, Proxies.NONE), RANDOM, CLOCK);
        server.refuse(true);
        var cluster = cluster(spec().build());
        assertThatThrownBy(() -> signers.issue(cluster, request(NodeKeys.generate(RANDOM)), WORKER))
                .isInstanceOfSatisfying(
                        TrustFailure.class, e -> assertThat(e.temporary()).isTrue())
                .hasMessageContaining("Policy violation request");
        server.close();
        assertThatThrownBy(() -> signers.issue(cluster, request(NodeKeys.generate(RANDOM)), WORKER))
                .hasMessageContaining("cannot be reached");
    }

    @Test
    void aServerThatIsNotUnderTheRootIsNotToldAnything() throws Exception {
        try (var stranger = CfsslServer.start("127.0.0.1", 0, Duration.ofDays(1))) {
            var spec = ClusterSpec.newBuilder()
                    .addExternalCas(ExternalCa.newBuilder()
                            .setProtocol("cfssl")
                            .setUrl(stranger.url())
                            .setCaCertificatePem(server.rootPem()))
                    .build();
            var signers = new Signers(new CfsslAuthority(Optional::empty, Proxies.NONE), RANDOM, CLOCK);
            assertThatThrownBy(() -> signers.issue(cluster(spec), request(NodeKeys.generate(RANDOM)), WORKER))
                    .hasMessageContaining("cannot be reached");
            assertThat(stranger.asked()).isEmpty();
        }
    }

    @Test
    void theAuthorityVouchesForTheRootThatComesAfterIt() throws Exception {
        var cluster = cluster(spec().build());
        var wishes = new RootUpdate(new CfsslAuthority(Optional::empty, Proxies.NONE), RANDOM, CLOCK);
        var updated = wishes.update(cluster, spec().setCaForceRotate(1).build())
                .getRootCa()
                .getRotation();
        var next = CertificateAuthority.read(
                updated.getCertificatePem().toByteArray(), updated.getKeyPem().toByteArray(), RANDOM);
        var keys = NodeKeys.generate(RANDOM);
        var leaf = next.issue(keys.getPublic(), WORKER, Instant.now(), Duration.ofHours(1))
                .getFirst();
        var crossed =
                Pem.readCertificates(updated.getCrossSignedPem().toByteArray()).getFirst();
        assertThat(roots.accepts(List.of(leaf, crossed), CLOCK.instant())).isTrue();
        assertThat(server.asked()).containsExactly("CN=swarm-ca as a CA by nobody");
    }

    @Test
    void aRotationToAnAuthorityOutsideNeedsOneThatAnswers() throws Exception {
        var own = CertificateAuthority.create(RANDOM, Instant.now());
        var cluster = Cluster.newBuilder()
                .setId("c1")
                .setRootCa(RootCa.newBuilder()
                        .setCertificatePem(ByteString.copyFrom(own.certificatePem()))
                        .setKeyPem(ByteString.copyFrom(own.keyPem())))
                .build();
        var wishes = new RootUpdate(new CfsslAuthority(Optional::empty, Proxies.NONE), RANDOM, CLOCK);
        var wanted = spec().setSigningCaCertificatePem(ByteString.copyFromUtf8(server.rootPem()))
                .build();
        var rotation = wishes.update(cluster, wanted).getRootCa().getRotation();
        assertThat(rotation.getKeyPem()).isEqualTo(ByteString.EMPTY);
        assertThat(rotation.getCertificatePem().toStringUtf8().strip().replaceAll("\\s", ""))
                .isEqualTo(server.rootPem().strip().replaceAll("\\s", ""));
        server.close();
        assertThatThrownBy(() -> wishes.update(cluster, wanted))
                .hasMessageContaining("at least one valid, reachable external CA");
        var foreign = spec().build();
        assertThatThrownBy(() -> wishes.update(cluster, foreign))
                .hasMessageContaining("is not the cluster's root certificate");
    }
}
