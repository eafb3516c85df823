package dev.muster.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ClusterSpec;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.TimeAndRandomness;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.assembly.ManagerFactory;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.certificates.Outbound;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.recovery.ManagerBackup;
import dev.muster.manager.recovery.ManagerRecovery;
import dev.muster.manager.state.ClusterState;
import dev.muster.pki.IdentityDirectory;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.TlsContexts;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.journal.Records;
import dev.muster.worker.log.Deliveries;
import dev.muster.worker.log.LogQuery;
import dev.muster.worker.log.LogSpool;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.Volume;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the data that each released commit wrote for a cluster of one manager and one worker. README.md beside the data says
 * where it is from.
 */
@Timeout(120)
@ParameterizedClass
@ValueSource(strings = {ReleasedDataTest.FIRST, "eeb9e9d5"})
@Tag("slow")
class ReleasedDataTest {
    static final String FIRST = "834ba21";

    /** While their certificates are valid. */
    private static final InstantSource THEN = InstantSource.fixed(Instant.parse("2026-12-26T11:00:00Z"));

    private static final SecureRandom SECURE = new SecureRandom();
    private static final TimeAndRandomness SOURCES = new TimeAndRandomness(
            THEN,
            System::nanoTime,
            (RandomGenerator.SplittableGenerator) RandomGenerator.of("L64X128MixRandom"),
            SECURE);
    private static final ImageResolver NO_REGISTRY = (image, auth) -> new ImageResolver.Unresolved("no registry here");

    @Parameter
    private String version;

    @TempDir
    private Path directory;

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());

    @BeforeEach
    void copy() throws IOException, URISyntaxException {
        var released = Path.of(
                ReleasedDataTest.class.getResource("/released/" + version).toURI());
        try (var files = Files.walk(released)) {
            for (var file : files.toList()) {
                var target = directory.resolve(released.relativize(file).toString());
                if (!Files.isDirectory(file)) {
                    Files.copy(file, target);
                } else if (!Files.exists(target)) {
                    Files.createDirectory(target);
                }
            }
        }
    }

    @AfterEach
    void stop() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }

    private static int freePort() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ManagerConfig config(Path manager) {
        int grpc = freePort();
        int raft = freePort();
        return ManagerConfig.standard(
                manager,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), grpc),
                "127.0.0.1:" + grpc,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), raft),
                "127.0.0.1:" + raft);
    }

    /** Starts a manager on its directory and looks at what it has once it leads. */
    private <T> T whenLeading(ManagerConfig config, NodeIdentity identity, Function<ManagerNode, T> read) {
        var context = new ManagerContext(
                loops,
                NO_REGISTRY,
                Repositories.NONE,
                Outbound.DIRECT,
                cause -> {
                    throw new AssertionError("the manager cannot go on", cause);
                },
                _ -> {},
                SOURCES,
                new SimpleMeterRegistry(),
                List.of());
        var keys = ManagerKeys.open(config.directory(), Optional.empty(), SECURE);
        try (var manager = new ManagerFactory(config, new TlsContexts(identity, THEN), context).resume(keys)) {
            manager.awaitLeading();
            return read.apply(manager);
        }
    }

    @Test
    void aManagerGoesOnWithWhatIsInItsDirectory() {
        var identity = new IdentityDirectory(directory.resolve("node-1")).load().orElseThrow();
        var config = config(directory.resolve("node-1/manager"));
        assertThat(ManagerFactory.hasState(config)).isTrue();

        assertWhole(whenLeading(config, identity, manager -> manager.states().current()));
        assertWhole(whenLeading(config, identity, manager -> manager.states().current()));
    }

    @Test
    void aClusterIsBegunAnewFromAManagersDirectory() {
        var identity = new IdentityDirectory(directory.resolve("node-1")).load().orElseThrow();
        var config = config(directory.resolve("node-1/manager"));
        var self = new ManagerRecovery.Self(identity.nodeId(), identity.clusterId(), "node-1", "127.0.0.1");
        var keys = ManagerKeys.open(config.directory(), Optional.empty(), SECURE);

        ManagerRecovery.force(config, self, keys, ClusterSpec.getDefaultInstance(), SOURCES);
        assertWhole(whenLeading(config, identity, manager -> manager.states().current()));
    }

    @Test
    void aBackupIsRestored() {
        var backup = ManagerBackup.read(directory.resolve("cluster.backup"), Optional.empty(), SOURCES);
        assertWhole(backup.state());
        var identity = backup.newManager(SOURCES);
        var config = config(directory.resolve("restored"));
        var self = new ManagerRecovery.Self(identity.nodeId(), identity.clusterId(), "host", "127.0.0.1");

        ManagerRecovery.restore(config, self, backup, SOURCES);
        assertWhole(whenLeading(config, identity, manager -> manager.states().current()));
    }

    @Test
    void nodesRememberWhatTheyHad() throws InterruptedException {
        for (var node : List.of("node-1", "node-2")) {
            assertThat(new IdentityDirectory(directory.resolve(node)).load()).isPresent();
            var journal = Journal.open(directory.resolve(node).resolve("journal"));
            assertThat(journal.tasks().orElseThrow().getChangesList()).isNotEmpty();
            assertThat(journal.networks().orElseThrow().getChangesList()).isNotEmpty();
            assertThat(journal.session().orElseThrow().getManagersList()).isNotEmpty();
        }
        if (!version.equals(FIRST)) {
            assertContainersVolumesAndLogs(directory.resolve("node-2"));
        }
    }

    private void assertWhole(ClusterState state) {
        if (version.equals(FIRST)) {
            ReleasedStates.assertFirst(state);
        } else {
            ReleasedStates.assertSecond(state);
        }
    }

    /** Only the second version has stand-alone containers. */
    private void assertContainersVolumesAndLogs(Path node) throws InterruptedException {
        var containers = new Records<>(
                        node.resolve("containers"), StandaloneContainer.parser(), StandaloneContainer::getKey)
                .all();
        assertThat(containers).singleElement().asString().contains("alone", "always", "own:/d", "10.77.0.9/24");

        var volumes = LocalVolumes.open(node.resolve("volumes"), THEN, new HostEvents());
        assertThat(volumes.list()).extracting(Volume::name).containsExactly("own", "shop_data");
        assertThat(node.resolve("volumes/shop_data/_data/f")).hasContent("kept");

        List<String> lines = new ArrayList<>();
        try (var logs = LogSpool.open(
                node.resolve("logs"),
                THEN,
                new Deliveries(System::nanoTime, SOURCES.random().split(), new SimpleMeterRegistry()))) {
            logs.read(
                    logs.containers().getFirst(),
                    LogQuery.everything(),
                    line -> lines.add(line.text().strip()));
        }
        assertThat(lines).containsExactly("hello");
    }
}
