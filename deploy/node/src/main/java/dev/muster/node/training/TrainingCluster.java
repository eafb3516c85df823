package dev.muster.node.training;

import dev.muster.api.Availability;
import dev.muster.api.ClusterSpec;
import dev.muster.api.RootCa;
import dev.muster.api.TaskState;
import dev.muster.api.TimeAndRandomness;
import dev.muster.dial.Outbound;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.assembly.ManagerFactory;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.assembly.NewCluster;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.node.backup.ResticRepositories;
import dev.muster.pki.Enrollment;
import dev.muster.pki.JoinToken;
import dev.muster.pki.ManagerChannel;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.TlsContexts;
import dev.muster.pki.TrustRoots;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Real managers on the loopback address, and an agent without containers for each node. One thread adds nodes. */
final class TrainingCluster {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path directory;
    private final TimeAndRandomness sources;
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final List<ManagerNode> managers = new ArrayList<>();
    private final List<String> addresses = new CopyOnWriteArrayList<>();
    private final List<TrainingAgent> agents = new ArrayList<>();

    TrainingCluster(Path directory, TimeAndRandomness sources) {
        this.directory = directory;
        this.sources = sources;
    }

    ManagerNode found() throws IOException {
        var request = new NewCluster.Request(
                ClusterSpec.getDefaultInstance(),
                List.of(),
                0,
                0,
                Availability.AVAILABILITY_ACTIVE,
                LOOPBACK,
                TrainingAgent.description(0));
        var cluster = NewCluster.prepare(request, sources, Outbound.DIRECT.proxies());
        var factory = factory(cluster.identity());
        return add(factory, factory.found(cluster));
    }

    ManagerNode addManager() throws IOException {
        var factory = factory(enroll(RootCa::getManagerTokenSecret));
        var manager = add(factory, factory.join(addresses, TIMEOUT));
        if (!manager.awaitMember(TIMEOUT)) {
            throw new IllegalStateException("a manager could not join");
        }
        return manager;
    }

    void addWorker() {
        startAgent(new TlsContexts(enroll(RootCa::getWorkerTokenSecret), sources.clock()));
    }

    private ManagerNode add(ManagerFactory factory, ManagerNode manager) {
        managers.add(manager);
        addresses.add(factory.config().advertise());
        startAgent(factory.tls());
        return manager;
    }

    private void startAgent(TlsContexts tls) {
        var agent = new TrainingAgent(
                agents.size(),
                addresses,
                address -> ManagerChannel.open(address, tls.client(), loops),
                sources.clock());
        agents.add(agent);
        Thread.ofVirtual().name("training-agent").start(agent::run);
    }

    private NodeIdentity enroll(Function<RootCa, String> secret) {
        var cluster = managers.getFirst().states().current().cluster().orElseThrow();
        var roots = TrustRoots.read(cluster.getRootCa().getCertificatePem().toByteArray());
        var token = new JoinToken(roots.digest(), secret.apply(cluster.getRootCa()));
        return new Enrollment(sources.secureRandom(), sources.clock(), sources.nanoTime())
                .enroll(addresses, token.text(), Availability.AVAILABILITY_ACTIVE, TIMEOUT);
    }

    private ManagerFactory factory(NodeIdentity identity) throws IOException {
        Path own = directory.resolve(identity.nodeId());
        ManagerConfig config;
        try (var grpc = freePort();
                var raft = freePort()) {
            config = ManagerConfig.standard(
                    own.resolve("manager"),
                    new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), grpc.getLocalPort()),
                    LOOPBACK + ":" + grpc.getLocalPort(),
                    new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), raft.getLocalPort()),
                    LOOPBACK + ":" + raft.getLocalPort());
        }
        var context = new ManagerContext(
                loops,
                (image, _) -> new ImageResolver.Resolved(image, List.of()),
                new ResticRepositories(own),
                Outbound.DIRECT,
                List.of(),
                cause -> cause.printStackTrace(System.err),
                _ -> {},
                sources.split(),
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
                List.of(),
                _ -> false,
                () -> false);
        return new ManagerFactory(config.withLongTimeouts(), new TlsContexts(identity, sources.clock()), context);
    }

    private static ServerSocket freePort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.ofLiteral(LOOPBACK));
    }

    /** As the last manager knows them. */
    long runningTasks() {
        return managers.getLast().states().current().tasks().values().stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .count();
    }

    /** Whether every agent has its assignments from a manager other than the first. */
    boolean allFollowTheLeader() {
        return agents.stream().allMatch(agent -> addresses.indexOf(agent.leader()) > 0);
    }
}
