package dev.muster.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.ClusterSpec;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.TimeAndRandomness;
import dev.muster.dial.Outbound;
import dev.muster.manager.ManagerConfig;
import dev.muster.manager.ManagerContext;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.assembly.ManagerFactory;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.assembly.recovery.ManagerBackup;
import dev.muster.manager.assembly.recovery.ManagerRecovery;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.node.upgrade.StateConversions;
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
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Opens the data that each released commit wrote for a cluster of one manager and one worker. */
@Timeout(120)
@ParameterizedClass
@EnumSource(Release.class)
@Tag("slow")
class ReleasedDataTest {
    private static final ImageResolver NO_REGISTRY = (image, auth) -> new ImageResolver.Unresolved("no registry here");

    @Parameter
    private Release release;

    @TempDir
    private Path directory;

    private TimeAndRandomness sources;

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());

    @BeforeEach
    void copy() throws IOException, URISyntaxException {
        release.copyTo(directory);
        sources = release.sources();
    }

    @AfterEach
    void stop() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }

    private static int freePort(int from) {
        try (var socket = new ServerSocket(from, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (BindException _) {
            return freePort(from + 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ManagerConfig config(Path manager) {
        // Below the ephemeral ports, which any connection can take meanwhile, and below those of the other tests.
        int grpc = freePort(11_000);
        int raft = freePort(grpc + 1);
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
                StateConversions.ALL,
                cause -> {
                    throw new AssertionError("the manager cannot go on", cause);
                },
                _ -> {},
                sources,
                new SimpleMeterRegistry(),
                List.of(),
                _ -> false,
                () -> false);
        var keys = ManagerKeys.open(config.directory(), Optional.empty(), sources.secureRandom());
        try (var manager =
                new ManagerFactory(config, new TlsContexts(identity, sources.clock()), context).resume(keys)) {
            manager.awaitLeading();
            return read.apply(manager);
        }
    }

    @Test
    void aManagerGoesOnWithWhatIsInItsDirectory() {
        var identity = new IdentityDirectory(directory.resolve("node-1")).load().orElseThrow();
        var config = config(directory.resolve("node-1/manager"));
        assertThat(ManagerFactory.hasState(config)).isTrue();

        release.assertWhole(
                whenLeading(config, identity, manager -> manager.states().current()));
        release.assertWhole(
                whenLeading(config, identity, manager -> manager.states().current()));
    }

    @Test
    void aClusterIsStartedAnewFromAManagersDirectory() {
        var identity = new IdentityDirectory(directory.resolve("node-1")).load().orElseThrow();
        var config = config(directory.resolve("node-1/manager"));
        var self = new ManagerRecovery.Self(identity.nodeId(), identity.clusterId(), "node-1", "127.0.0.1");
        var keys = ManagerKeys.open(config.directory(), Optional.empty(), sources.secureRandom());

        ManagerRecovery.force(config, self, keys, ClusterSpec.getDefaultInstance(), sources);
        release.assertWhole(
                whenLeading(config, identity, manager -> manager.states().current()));
    }

    @Test
    void aBackupIsRestored() {
        var backup = ManagerBackup.read(directory.resolve("cluster.backup"), Optional.empty(), sources);
        release.assertWhole(backup.state());
        var identity = backup.newManager(sources);
        var config = config(directory.resolve("restored"));
        var self = new ManagerRecovery.Self(identity.nodeId(), identity.clusterId(), "host", "127.0.0.1");

        ManagerRecovery.restore(config, self, backup, sources);
        release.assertWhole(
                whenLeading(config, identity, manager -> manager.states().current()));
    }

    @Test
    void nodesRememberWhatTheyHad() throws InterruptedException, URISyntaxException {
        for (var node : List.of("node-1", "node-2")) {
            assertThat(new IdentityDirectory(directory.resolve(node)).load()).isPresent();
            var journal = Journal.open(directory.resolve(node).resolve("journal"));
            assertThat(journal.tasks().orElseThrow().getChangesList()).isNotEmpty();
            assertThat(journal.networks().orElseThrow().getChangesList()).isNotEmpty();
            assertThat(journal.session().orElseThrow().getManagersList()).isNotEmpty();
        }
        switch (release) {
            case FIRST -> {
                // It had no stand-alone containers.
            }
            case SECOND -> assertSecondWorker(directory.resolve("node-2"));
            case THIRD -> {
                assertShopWorker(directory.resolve("node-2"));
                assertThat(contents(directory.resolve("node-2"))).containsOnlyKeys("shop_data");
            }
            case FOURTH -> {
                assertShopWorker(directory.resolve("node-2"));
                assertFourthVolumes(directory.resolve("node-1"), directory.resolve("node-2"));
            }
            case FIFTH -> {
                assertShopWorker(directory.resolve("node-2"));
                assertThat(contents(directory.resolve("node-1")))
                        .isEqualTo(Map.of(
                                "copied", "copied", "dropped", "dropped", "moved", "moved", "plain", "plain-1",
                                "slot-2", "slot-2"));
                assertThat(contents(directory.resolve("node-2")).values())
                        .containsExactly("anonymous", "guarded", "plain-2", "kept", "slot-1");
            }
        }
    }

    private void assertSecondWorker(Path node) throws InterruptedException {
        assertThat(containers(node)).singleElement().asString().contains("alone", "always", "own:/d", "10.77.0.9/24");
        assertThat(volumes(node)).extracting(Volume::name).containsExactly("own", "shop_data");
        assertThat(node.resolve("volumes/shop_data/_data/f")).hasContent("kept");
        assertThat(logLines(node)).containsExactly("hello");
    }

    private void assertShopWorker(Path node) throws InterruptedException {
        var networks = new Records<>(node.resolve("networks"), Network.parser(), Network::getId).all();
        assertThat(networks).singleElement().satisfies(network -> {
            assertThat(network.getSpec().getAnnotations().getName()).isEqualTo("local");
            assertThat(network.getSpec().getDriver().getName()).isEqualTo("bridge");
            assertThat(network.getIpam().getConfigsList())
                    .extracting(config -> config.getSubnet() + " " + config.getGateway())
                    .containsExactly("172.30.5.0/24 172.30.5.1");
        });
        assertThat(containers(node)).singleElement().satisfies(alone -> {
            assertThat(alone.getSpec().getName()).isEqualTo("alone");
            assertThat(alone.getPhase()).isEqualTo(StandaloneContainer.Phase.RUNNING);
            assertThat(alone.getContainer().getArgsList()).containsExactly("sleep", "9000");
            assertThat(alone.getSpec().getNetworksList())
                    .extracting(network -> network.getTarget() + " " + network.getIpv4Address())
                    .containsExactly("local 172.30.5.9");
            assertThat(alone.getPlacesList())
                    .extracting(NetworkAttachment::getNetworkId)
                    .containsExactly(networks.getFirst().getId());
        });
        assertThat(volumes(node))
                .extracting(Volume::name, Volume::labels)
                .contains(tuple("shop_data", ReleasedShop.VOLUME_LABELS));
        assertThat(node.resolve("volumes/shop_data/_data/f")).hasContent("kept");
        assertThat(logLines(node)).containsExactly("migrated");
    }

    private void assertFourthVolumes(Path manager, Path worker) throws URISyntaxException {
        assertThat(contents(manager)).isEqualTo(Map.of("copied", "copied", "plain", "plain-2", "slot-2", "slot-2"));
        assertThat(contents(worker))
                .isEqualTo(Map.of("moved", "moved", "plain", "plain-1", "shop_data", "kept", "slot-1", "slot-1"));

        // StorageLayoutTest checks that a node looks for its copies in these places.
        var records = release.backedUpState().volumes();
        int standby = records.get("copied").getStandby().getDirectory();
        assertThat(worker.resolve("volumes/.storage/standby/copied/" + standby + "/_data/f"))
                .hasContent("copied");
        var aside = records.get("moved").getOldCopy().getAside();
        assertThat(manager.resolve("volumes/.storage/aside/" + aside + "/moved/_data/f"))
                .hasContent("moved");
    }

    /** The line in the file {@code f}, by the name of its volume. */
    private Map<String, String> contents(Path node) {
        var contents = new TreeMap<String, String>();
        for (var volume : volumes(node)) {
            var file = node.resolve("volumes/" + volume.name() + "/_data/f");
            contents.put(volume.name(), contentOf(file.toFile()).strip());
        }
        return contents;
    }

    private static List<StandaloneContainer> containers(Path node) {
        return new Records<>(node.resolve("containers"), StandaloneContainer.parser(), StandaloneContainer::getKey)
                .all();
    }

    private List<Volume> volumes(Path node) {
        return LocalVolumes.open(node.resolve("volumes"), sources.clock(), new HostEvents())
                .list();
    }

    /** Of the one container whose log is among the resources. */
    private List<String> logLines(Path node) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        try (var logs = LogSpool.open(
                node.resolve("logs"),
                sources.clock(),
                new Deliveries(System::nanoTime, sources.random().split(), new SimpleMeterRegistry()))) {
            logs.read(
                    logs.containers().getFirst(),
                    LogQuery.everything(),
                    line -> lines.add(line.text().strip()));
        }
        return lines;
    }
}
