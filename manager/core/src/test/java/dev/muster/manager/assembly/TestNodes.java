package dev.muster.manager.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.Availability;
import dev.muster.api.ClusterSpec;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.FeatureLevel;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeRole;
import dev.muster.api.Reachability;
import dev.muster.api.TimeAndRandomness;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.dial.Outbound;
import dev.muster.dial.Proxies;
import dev.muster.host.TestPorts;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.consensus.raft.Closing;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.pki.Enrollment;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.TlsContexts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/** Whole managers of one cluster on loopback, for tests: real Raft with its files, real TLS, real gRPC. */
final class TestNodes implements AutoCloseable {
    private static final SecureRandom SECURE = new SecureRandom();
    static final TimeAndRandomness SOURCES =
            new TimeAndRandomness(Clock.systemUTC(), System::nanoTime, new SplittableRandom(1), SECURE);
    private static final ImageResolver NO_REGISTRY = (image, auth) -> new ImageResolver.Unresolved("no registry here");
    static final Duration LONG = Duration.ofSeconds(40);

    private final Path directory;
    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final List<Running> running = new ArrayList<>();
    private volatile Consumer<Throwable> failed = TestNodes::fail;

    /** One of them. */
    record Running(NodeIdentity identity, ManagerConfig config, ManagerNode manager) {
        String id() {
            return identity.nodeId();
        }
    }

    /**
     * @param directory of all that they store
     */
    TestNodes(Path directory) {
        this.directory = directory;
    }

    @Override
    public void close() {
        // Side by side, because each waits for Ratis. The leader is last, so that it has nobody to hand over to.
        var leaders = running.stream().filter(TestNodes::leads).toList();
        running.removeAll(leaders);
        for (var some : List.of(running, leaders)) {
            Closing.all(some.stream().map(Running::manager).toList());
        }
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }

    /** Those that run, in the order in which they came. */
    List<Running> running() {
        return running;
    }

    /** From now on, a manager's fatal failure goes to this listener instead of failing the test. */
    void onFailure(Consumer<Throwable> listener) {
        failed = listener;
    }

    private ManagerContext context() {
        return context(loops, cause -> failed.accept(cause));
    }

    static ManagerContext context(EventLoopGroup loops, Consumer<Throwable> failed) {
        return new ManagerContext(
                loops,
                NO_REGISTRY,
                Repositories.NONE,
                Outbound.DIRECT,
                List.of(),
                failed,
                _ -> {},
                SOURCES,
                new SimpleMeterRegistry(),
                List.of(),
                _ -> false,
                () -> false);
    }

    static void fail(Throwable cause) {
        throw new AssertionError("a manager cannot go on", cause);
    }

    ManagerConfig config(String name) {
        int grpc = TestPorts.reserve();
        int raft = TestPorts.reserve();
        return ManagerConfig.standard(
                directory.resolve(name),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), grpc),
                "127.0.0.1:" + grpc,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), raft),
                "127.0.0.1:" + raft);
    }

    Running remember(Running one) {
        running.add(one);
        return one;
    }

    Running found() {
        return found(FeatureLevel.CURRENT);
    }

    Running found(int level) {
        return found("m1", level);
    }

    Running found(String name, int level) {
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
        var config = config(name).withFeatureLevel(level);
        return remember(new Running(
                cluster.identity(), config, factory(cluster.identity(), config).found(cluster)));
    }

    ManagerFactory factory(NodeIdentity identity, ManagerConfig config) {
        return new ManagerFactory(config, new TlsContexts(identity, Clock.systemUTC()), context());
    }

    Running join(String name, Running through) {
        return joining(List.of(through.config().advertise()), enroll(through), config(name));
    }

    /** The identity of a new node that has the managers' token. */
    static NodeIdentity enroll(Running through) {
        var token = through.manager()
                .control()
                .clusters()
                .get(GetClusterRequest.getDefaultInstance())
                .getManagerToken();
        var managers = List.of(through.config().advertise());
        var identity = new Enrollment(SECURE, Clock.systemUTC(), System::nanoTime)
                .enroll(managers, token, Availability.AVAILABILITY_ACTIVE, Duration.ofMinutes(1));
        assertThat(identity.role()).isEqualTo(NodeRole.ROLE_MANAGER);
        return identity;
    }

    Running joining(List<String> managers, NodeIdentity identity, ManagerConfig config) {
        var manager = factory(identity, config).join(managers, Duration.ofMinutes(1));
        var joined = remember(new Running(identity, config, manager));
        assertThat(manager.awaitMember(LONG)).as("it is a member").isTrue();
        return joined;
    }

    /** Starts one that was stopped, on what it has. */
    Running restart(Running stopped, ManagerConfig config, Consumer<Throwable> failed) {
        var keys = ManagerKeys.open(config.directory(), Optional.empty(), SECURE);
        var context = context(loops, failed);
        var tls = new TlsContexts(stopped.identity(), Clock.systemUTC());
        return remember(new Running(stopped.identity(), config, new ManagerFactory(config, tls, context).resume(keys)));
    }

    void stop(Running one) {
        running.remove(one);
        one.manager().close();
    }

    static void createConfig(Running through, String name) {
        createConfig(through, name, ByteString.copyFromUtf8("x"));
    }

    static void createConfig(Running through, String name, ByteString data) {
        var request = CreateConfigRequest.newBuilder();
        request.getSpecBuilder().setData(data).getAnnotationsBuilder().setName(name);
        through.manager().control().configs().create(request.build());
    }

    static List<String> configs(Running through) {
        return through
                .manager()
                .control()
                .configs()
                .list(ListConfigsRequest.getDefaultInstance())
                .getConfigsList()
                .stream()
                .map(config -> config.getSpec().getAnnotations().getName())
                .sorted()
                .toList();
    }

    static Node node(Running asked, String id) {
        return asked.manager()
                .control()
                .nodes()
                .get(GetNodeRequest.newBuilder().setId(id).build())
                .getNode();
    }

    static void setRole(Running through, String id, NodeRole role) {
        var node = node(through, id);
        through.manager()
                .control()
                .nodes()
                .update(UpdateNodeRequest.newBuilder()
                        .setId(id)
                        .setVersion(node.getMeta().getVersion())
                        .setSpec(node.getSpec().toBuilder().setRole(role))
                        .build());
    }

    static boolean reachable(Running asked, String id) {
        return node(asked, id).getManagerStatus().getReachability() == Reachability.REACHABILITY_REACHABLE;
    }

    static void await(String what, BooleanSupplier condition) {
        Awaitility.await(what)
                .atMost(LONG)
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(condition::getAsBoolean);
    }

    static boolean leads(Running one) {
        return one.manager().term().isPresent();
    }
}
