package dev.muster.manager.assembly;

import static dev.muster.manager.assembly.TestNodes.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.Availability;
import dev.muster.api.ClusterSpec;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.IssueCertificateRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.Network;
import dev.muster.api.NodeCaGrpc;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.ReadIndexRequest;
import dev.muster.api.ReadIndexResponse;
import dev.muster.api.ReadsGrpc;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.RootCertificateRequest;
import dev.muster.api.Service;
import dev.muster.api.TaskState;
import dev.muster.api.TimeAndRandomness;
import dev.muster.dial.Proxies;
import dev.muster.host.TestPorts;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.security.access.AnonymousLimits;
import dev.muster.pki.Enrollment;
import dev.muster.pki.EnrollmentFailure;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.TlsContexts;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole manager on loopback: real Raft with its files, real TLS, real gRPC. */
@Tag("slow")
class ManagerNodeTest {
    private static final SecureRandom SECURE = new SecureRandom();
    private static final TimeAndRandomness SOURCES =
            new TimeAndRandomness(Clock.systemUTC(), System::nanoTime, new SplittableRandom(1), SECURE);

    @TempDir
    Path directory;

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private ManagerConfig config;
    private NodeIdentity identity;
    private ManagerNode manager;

    @BeforeEach
    void foundCluster() {
        var grpc = TestPorts.reserve();
        var raft = TestPorts.reserve();
        config = ManagerConfig.standard(
                directory.resolve("raft"),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), grpc),
                "127.0.0.1:" + grpc,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), raft),
                "127.0.0.1:" + raft);
        var cluster = NewCluster.prepare(
                new NewCluster.Request(
                        ClusterSpec.getDefaultInstance(),
                        List.of(),
                        0,
                        0,
                        Availability.AVAILABILITY_ACTIVE,
                        "127.0.0.1",
                        NodeDescription.newBuilder().setHostname("m1").build()),
                SOURCES,
                Proxies.NONE);
        identity = cluster.identity();
        manager = new ManagerFactory(config, tls(identity), context()).found(cluster);
    }

    @AfterEach
    void stop() throws InterruptedException {
        manager.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).await(5, TimeUnit.SECONDS);
    }

    private ManagerContext context() {
        return TestNodes.context(loops, ManagerNodeTest::fail);
    }

    private static void fail(Throwable cause) {
        throw new AssertionError("the manager cannot go on", cause);
    }

    private static TlsContexts tls(NodeIdentity identity) {
        return new TlsContexts(identity, Clock.systemUTC());
    }

    private static NewCluster another() {
        return NewCluster.prepare(
                new NewCluster.Request(
                        ClusterSpec.getDefaultInstance(),
                        List.of(),
                        0,
                        0,
                        Availability.AVAILABILITY_ACTIVE,
                        "",
                        NodeDescription.getDefaultInstance()),
                SOURCES,
                Proxies.NONE);
    }

    private String workerToken() {
        return manager.control()
                .clusters()
                .get(GetClusterRequest.getDefaultInstance())
                .getWorkerToken();
    }

    private NodeIdentity join(String token) {
        return new Enrollment(SECURE, Clock.systemUTC(), System::nanoTime)
                .enroll(List.of(config.advertise()), token, Availability.AVAILABILITY_ACTIVE, Duration.ofMinutes(1));
    }

    @Test
    void aNewClusterHasItsManagerAndItsIngressNetwork() {
        var nodes = manager.control().nodes().list(ListNodesRequest.getDefaultInstance());

        var node = nodes.getNodes(0);
        assertThat(node.getId()).isEqualTo(identity.nodeId());
        assertThat(node.getStatus().getState()).isEqualTo(NodeState.NODE_READY);
        assertThat(node.getManagerStatus().getLeader()).isTrue();
        assertThat(node.getManagerStatus().getAddress()).isEqualTo(config.advertise());
        assertThat(manager.managers()).hasSize(1);
        await(
                "the ingress network has its addresses",
                () -> manager.states().current().networks().values().stream()
                        .anyMatch(network -> network.getSpec().getIngress() && network.getVni() != 0));
    }

    @Test
    void aWorkerJoinsByTokenAndMayNotSpeakAsAManager() {
        var worker = join(workerToken());

        assertThat(worker.clusterId()).isEqualTo(identity.clusterId());
        assertThat(worker.role()).isEqualTo(NodeRole.ROLE_WORKER);
        assertThat(manager.states().current().nodes()).containsKey(worker.nodeId());

        var asWorker = ManagerChannel.open(config.advertise(), tls(worker).client(), loops);
        var asManager = ManagerChannel.open(config.advertise(), tls(identity).client(), loops);
        try {
            assertThatThrownBy(() -> readIndex(asWorker))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED));
            assertThat(readIndex(asManager).getIndex()).isPositive();

            manager.control()
                    .nodes()
                    .remove(RemoveNodeRequest.newBuilder()
                            .setId(worker.nodeId())
                            .setForce(true)
                            .build());
            assertThatThrownBy(() -> new Enrollment(SECURE, Clock.systemUTC(), System::nanoTime)
                            .renew(tls(worker), List.of(config.advertise()), Duration.ofMinutes(1)))
                    .isInstanceOf(EnrollmentFailure.class)
                    .hasMessageContaining("was removed from the cluster");
        } finally {
            asWorker.shutdownNow();
            asManager.shutdownNow();
        }
    }

    private static ReadIndexResponse readIndex(ManagedChannel channel) {
        return ReadsGrpc.newBlockingStub(channel)
                .withDeadlineAfter(1, TimeUnit.MINUTES)
                .readIndex(ReadIndexRequest.getDefaultInstance());
    }

    @Test
    void aServiceGoesFromARequestToARunningTaskOnAJoinedNode() {
        var worker = join(workerToken());
        var channel = ManagerChannel.open(config.advertise(), tls(worker).client(), loops);
        try (var agent = new ScriptedAgent(channel, "w1")) {
            await("the node is ready", () -> state(worker.nodeId()) == NodeState.NODE_READY);
            assertThat(manager.states()
                            .current()
                            .node(worker.nodeId())
                            .orElseThrow()
                            .getStatus()
                            .getAddress())
                    .isEqualTo("127.0.0.1");
            var request = CreateServiceRequest.newBuilder();
            request.getSpecBuilder().getAnnotationsBuilder().setName("web");
            request.getSpecBuilder().getReplicatedBuilder().setReplicas(2);
            var task = request.getSpecBuilder().getTaskBuilder();
            task.getContainerBuilder().setImage("nginx:alpine");
            task.getPlacementBuilder().addConstraints("node.role == worker");

            var service = manager.control().services().create(request.build()).getService();

            await("both tasks are assigned", () -> agent.tasks().size() == 2);
            agent.tasks().forEach(assigned -> agent.report(assigned.getId(), TaskState.TASK_RUNNING));
            await("both tasks are counted", () -> running(service) == 2);
            manager.control()
                    .services()
                    .remove(RemoveServiceRequest.newBuilder().setId("web").build());
            await(
                    "the agent is told to remove them",
                    () -> agent.tasks().stream()
                            .allMatch(assigned -> assigned.getDesiredState() == TaskState.TASK_REMOVE));
            agent.tasks().forEach(assigned -> agent.report(assigned.getId(), TaskState.TASK_SHUTDOWN));
            await(
                    "nothing is left of the service",
                    () -> manager.states().current().service(service.getId()).isEmpty()
                            && agent.tasks().isEmpty());
        } finally {
            channel.shutdownNow();
        }
    }

    private NodeState state(String nodeId) {
        return manager.states().current().node(nodeId).orElseThrow().getStatus().getState();
    }

    private long running(Service service) {
        return manager.control()
                .services()
                .get(GetServiceRequest.newBuilder().setId(service.getId()).build())
                .getCounts()
                .getRunning();
    }

    @Test
    void aStrangerGetsNothingButTheWayIn() {
        assertThatThrownBy(() -> join("SWMTKN-1-nonsense")).hasMessageContaining("A valid join token is necessary");
        var other = another();
        var stranger =
                ManagerChannel.open(config.advertise(), tls(other.identity()).client(), loops);
        try {
            assertThatThrownBy(() -> readIndex(stranger)).isInstanceOf(StatusRuntimeException.class);
        } finally {
            stranger.shutdownNow();
        }
    }

    @Test
    void acknowledgedWritesSurviveARestart() throws InterruptedException {
        var request = CreateNetworkRequest.newBuilder();
        request.getSpecBuilder().getAnnotationsBuilder().setName("front");
        var created = manager.control().networks().create(request.build()).getNetwork();
        var token = workerToken();
        manager.close();

        manager = new ManagerFactory(config, tls(identity), context())
                .resume(ManagerKeys.open(config.directory(), Optional.empty(), SECURE));

        assertThat(manager.awaitCluster(Duration.ofMinutes(1))).isTrue();
        await("it leads again", () -> manager.term().isPresent());
        assertThat(manager.states().current().network(created.getId()).map(Network::getSpec))
                .contains(created.getSpec());
        assertThat(join(token).role()).isEqualTo(NodeRole.ROLE_WORKER);
    }

    @Test
    void badSettingsAndLeftoversMakeNoCluster() {
        var request = new NewCluster.Request(
                ClusterSpec.newBuilder().setSnapshotInterval(2_000_000).build(),
                List.of(),
                0,
                0,
                Availability.AVAILABILITY_ACTIVE,
                "",
                NodeDescription.getDefaultInstance());
        assertThatThrownBy(() -> NewCluster.prepare(request, SOURCES, Proxies.NONE))
                .isInstanceOf(ControlFailure.class)
                .hasMessageContaining("invalid snapshot interval");

        var again = NewCluster.prepare(
                new NewCluster.Request(
                        ClusterSpec.getDefaultInstance(),
                        List.of("10.10.0.0/16"),
                        24,
                        4790,
                        Availability.AVAILABILITY_ACTIVE,
                        "",
                        NodeDescription.getDefaultInstance()),
                SOURCES,
                Proxies.NONE);
        assertThatThrownBy(() -> new ManagerFactory(config, tls(again.identity()), context()).found(again))
                .isInstanceOf(ManagerFailure.class)
                .hasMessageContaining("holds the state of another cluster");
    }

    @Test
    void aManagerThatCouldNotListenStartsOnceItCan() throws IOException, InterruptedException {
        manager.close();
        var factory = new ManagerFactory(config, tls(identity), context());
        var keys = ManagerKeys.open(config.directory(), Optional.empty(), SECURE);
        try (var _ =
                new ServerSocket(config.listen().getPort(), 1, config.listen().getAddress())) {
            assertThatThrownBy(() -> factory.resume(keys))
                    .isInstanceOfSatisfying(
                            ManagerFailure.class, e -> assertThat(e.temporary()).isTrue())
                    .hasMessageContainingAll("cannot listen on", "--listen-addr")
                    .hasMessageContaining(":" + config.listen().getPort());
        }

        manager = factory.resume(keys);

        assertThat(manager.awaitCluster(Duration.ofMinutes(1))).isTrue();
    }

    /** A channel for a client without a certificate. */
    private ManagedChannel stranger() throws SSLException {
        var tls = GrpcSslContexts.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .build();
        return ManagerChannel.open(config.advertise(), tls, loops);
    }

    @Test
    void aStrangerIsNotReadForLong() throws SSLException {
        var stranger = stranger();
        try {
            var large = IssueCertificateRequest.newBuilder()
                    .setCsrPem(ByteString.copyFrom(new byte[100 * 1024]))
                    .build();
            assertThatThrownBy(() -> NodeCaGrpc.newBlockingStub(stranger).issueCertificate(large))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            e -> assertThat(e.getStatus().getCode())
                                    .isIn(Status.Code.RESOURCE_EXHAUSTED, Status.Code.CANCELLED));
        } finally {
            stranger.shutdownNow();
        }
    }

    @Test
    void aStrangersConnectionHasFewCalls() throws SSLException {
        var stranger = stranger();
        try {
            var calls = NodeCaGrpc.newBlockingStub(stranger);
            for (int i = 0; i < AnonymousLimits.MAX_CALLS; i++) {
                assertThat(calls.rootCertificate(RootCertificateRequest.getDefaultInstance())
                                .getCertificatePem()
                                .isEmpty())
                        .isFalse();
            }
            assertThatThrownBy(() -> calls.rootCertificate(RootCertificateRequest.getDefaultInstance()))
                    .hasMessageContaining("without a certificate");
        } finally {
            stranger.shutdownNow();
        }
    }
}
