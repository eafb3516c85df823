package dev.muster.worker;

import static dev.muster.worker.RealHost.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.HostNetwork;
import dev.muster.api.NodeContents;
import dev.muster.api.NodeContentsRequest;
import dev.muster.api.NodeItem;
import dev.muster.api.PortConfig;
import dev.muster.api.PruneNodeRequest;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.StandaloneContainer.Phase;
import dev.muster.api.StandaloneSpec;
import dev.muster.worker.container.Standalone;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.mount.Mounts;
import dev.muster.worker.task.StopOrder;
import dev.muster.worker.volume.VolumeRequest;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The steps of stand-alone containers on real containerd: needs root. */
@Tag("kernel")
class StandaloneRealTest {
    private static final StopOrder KILL = new StopOrder(Optional.of("KILL"), Optional.empty());

    private RealHost host;
    private WorkerNode worker;

    @BeforeEach
    void start() throws Exception {
        host = RealHost.make();
        worker = host.startWorker();
        worker.containers().node().images().ensure(host.image(), host.auth(), PullProgress.ignored());
    }

    @AfterEach
    void stop() throws Exception {
        if (host != null) {
            for (var container : worker.containers().standalones().all()) {
                container.remove(true, true);
            }
            worker.leave();
            worker.close();
            worker.clearHost();
            host.close();
        }
    }

    @Test
    void thePolicyRestartsAContainerUpToItsLimit() throws Exception {
        var spec = spec("sh", "-c", "exit 3");
        spec.getRestartBuilder().setName("on-failure").setMaximumRetryCount(2);
        var container = create(spec);

        container.start();
        await("the last run has ended", () -> container.now().getPhase() == Phase.RESTING);

        assertThat(container.now().getRuns()).isEqualTo(3);
        assertThat(container.until("not-running").exitCode()).isEqualTo(3);
    }

    @Test
    void autoRemovalSkipsARestartAndFollowsAStopByTheNextDaemon() throws Exception {
        var container = create(spec("sleep", "1000").setAutoRemove(true));
        container.start();
        container.restart(KILL);
        worker.close();
        worker = host.startWorker();
        var adopted = worker.containers().own("one", "");
        assertThat(adopted.now()).isEqualTo(container.now());

        assertThat(adopted.stop(KILL)).isTrue();
        await("removed", () -> worker.containers().standalones().all().isEmpty());

        assertThat(adopted.until("removed").exitCode()).isEqualTo(137);
    }

    @Test
    void aFailedStartByAUserIsNotTriedAgain() throws Exception {
        var spec = spec("/missing");
        spec.getRestartBuilder().setName("always");
        var container = create(spec);

        assertThatThrownBy(container::start).hasMessageContaining("/missing");

        assertThat(container.now().getPhase()).isEqualTo(Phase.RESTING);
        assertThat(container.until("not-running").exitCode()).isEqualTo(128);
    }

    @Test
    void aRangeOfHostPortsGivesEachContainerOneOfThem() throws Exception {
        var spec = spec("sleep", "1000").clearNetworks();
        spec.addPortsBuilder().setTargetPort(80).setPublishedPort(7100).setLastPublishedPort(7101);

        for (int port : List.of(7100, 7101)) {
            var container = create(spec.setName("on" + port));
            container.start();
            assertThat(container.now().getStatus().getHostPortsList())
                    .extracting(PortConfig::getPublishedPort)
                    .containsExactly(port);
        }
        assertThatThrownBy(create(spec.setName("third"))::start)
                .hasMessageContaining("all host ports 7100-7101/tcp are in use");
    }

    @Test
    void managersLearnTheNetworksOfTheHostWithTheirRunningContainers() throws Exception {
        var spec = spec("sleep", "1000");
        spec.getNetworksBuilder(0).setTarget("bridge");
        create(spec).start();
        create(spec.setName("resting"));

        var bridge = worker.contents(
                        NodeContentsRequest.newBuilder().setNetworks(true).build())
                .getNetworks(0);

        assertThat(bridge.getName()).isEqualTo("bridge");
        assertThat(bridge.getMembersList())
                .extracting(HostNetwork.Member::getName)
                .containsExactly("one");
        assertThat(bridge.getMembers(0).getAddressesList()).isNotEmpty();
    }

    @Test
    void aCleanUpRemovesOnlyWhatIsStillUnusedAndUnchanged() throws Exception {
        var writer = create(spec("sh", "-c", "echo data >/v/file").addBinds("old:/v"));
        writer.start();
        writer.until("not-running").exitCode();
        var late = create(spec("sleep", "1000").setName("late").addBinds("busy:/v"));
        var again = new VolumeRequest("again", "", Map.of(), Map.of(), false);
        worker.volumes().create(again);
        var listed = worker.contents(NodeContentsRequest.getDefaultInstance());
        late.start();
        worker.volumes().remove("again", false);
        worker.volumes().create(again);
        worker.volumes().create(new VolumeRequest("unlisted", "", Map.of(), Map.of(), false));
        assertThat(worker.contents(NodeContentsRequest.getDefaultInstance())).isSameAs(listed);

        var result = prune(listed);

        assertThat(result.getRemovedList()).extracting(NodeItem::getName).containsExactly("one", "old");
        assertThat(result.getRemoved(1).getUsersList()).containsExactly("one");
        assertThat(result.getBytes()).isPositive();
        assertThat(result.getSkippedList())
                .extracting(one -> one.getItem().getKind() + ": " + one.getReason())
                .containsExactly(
                        "CONTAINER: it is in use now",
                        "IMAGE: it is in use now",
                        "NAMED_VOLUME: it is a new volume with the same name",
                        "NAMED_VOLUME: it is in use now");

        late.stop(KILL);
        var rest = worker.contents(NodeContentsRequest.getDefaultInstance());
        assertThat(rest.getVolumes().getCount()).isEqualTo(3);
        assertThat(prune(rest).getBytes())
                .isGreaterThanOrEqualTo(rest.getImages().getBytes())
                .isPositive();
        assertThat(worker.contents(NodeContentsRequest.getDefaultInstance()).getItemsList())
                .isEmpty();
    }

    private PruneNodeResponse prune(NodeContents contents) {
        return worker.prune(PruneNodeRequest.newBuilder()
                .addAllItems(contents.getItemsList())
                .build());
    }

    private StandaloneSpec.Builder spec(String... command) {
        var spec = StandaloneSpec.newBuilder().setName("one");
        spec.getContainerBuilder().setImage(host.image().toString()).addAllCommand(List.of(command));
        spec.addNetworksBuilder().setTarget("none");
        return spec;
    }

    private Standalone create(StandaloneSpec.Builder spec) throws InterruptedException {
        return worker.containers().own(worker.containers().create(spec.build()).getId(), "");
    }

    @Test
    void aVolumeOfRcloneOutlivesTheDaemonAndIsUnmountedWithItsContainer() throws Exception {
        var home = host.home();
        var remote = Files.createDirectories(home.resolve("remote"));
        var mountpoint = home.resolve("rclone/shared");
        var socket = Files.createDirectories(home.resolve("plugins")).resolve("rclone.sock");
        var rclone = new ProcessBuilder(
                        "rclone",
                        "serve",
                        "docker",
                        "--socket-addr=" + socket,
                        "--base-dir=" + mountpoint.getParent(),
                        "--cache-dir=" + home.resolve("cache"),
                        "--config=/dev/null",
                        "--no-spec")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            await(
                    "the node reports it",
                    () -> worker.description().getPluginsList().stream()
                            .anyMatch(plugin -> plugin.getName().equals("rclone")));
            worker.volumes()
                    .create(new VolumeRequest(
                            "shared", "rclone", Map.of("remote", remote.toString()), Map.of(), false));
            var container = create(spec("sh", "-c", "echo hello >/data/file; sleep 1000")
                    .addBinds("shared:/data")
                    .setVolumeDriver("rclone"));
            container.start();
            await("the file arrives", () -> remote.resolve("file").toFile().length() > 0);
            worker.close();
            worker = host.startWorker();
            assertThat(worker.volumes().inspect("shared").orElseThrow().mountpoint())
                    .isEqualTo(mountpoint);
            assertThat(MountTable.isMountPoint(mountpoint)).isTrue();

            worker.containers().own("one", "").remove(true, true);

            assertThat(MountTable.isMountPoint(mountpoint)).isFalse();
            worker.volumes().remove("shared", false);
            assertThat(remote.resolve("file")).hasContent("hello");
        } finally {
            rclone.destroy();
            rclone.waitFor(Duration.ofSeconds(30));
            Mounts.unmount(mountpoint);
        }
    }
}
