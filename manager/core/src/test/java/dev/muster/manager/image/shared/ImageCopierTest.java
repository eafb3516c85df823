package dev.muster.manager.image.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.BlobsGrpc;
import dev.muster.api.NodeRole;
import dev.muster.api.PruneSharedImagesRequest;
import dev.muster.api.ReadBlobRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.SharedImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ImageCopierTest {
    private final TestLayer base = TestLayer.random(1);
    private final TestLayer top = TestLayer.random(2);

    @AutoClose
    private ImageCluster cluster;

    private ImageCluster.Manager first;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        cluster = new ImageCluster(root);
        first = cluster.first;
    }

    private List<String> holders() {
        return cluster.images().getFirst().getHoldersList();
    }

    private void demote(String id) {
        var node = cluster.fixture.state().node(id).orElseThrow();
        cluster.fixture
                .control
                .nodes()
                .update(UpdateNodeRequest.newBuilder()
                        .setId(id)
                        .setVersion(node.getMeta().getVersion())
                        .setSpec(node.getSpec().toBuilder().setRole(NodeRole.ROLE_WORKER))
                        .build());
    }

    private ByteString read(NodeRole certified, TestLayer layer) {
        var channel = cluster.connect(ControlFixture.WORKER, certified, first.address());
        try {
            var chunks = new ArrayList<ByteString>();
            BlobsGrpc.newBlockingStub(channel)
                    .read(ReadBlobRequest.newBuilder()
                            .setDigest(layer.blob().getDigest())
                            .build())
                    .forEachRemaining(chunk -> chunks.add(chunk.getData()));
            return ByteString.copyFrom(chunks);
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void theNameMovesWhenAMajorityHasTheImageAndTheOthersCatchUp() throws Exception {
        var second = cluster.start("m2");
        cluster.start("m3").fail();
        var large = TestLayer.plain(TestLayer.noise(3, 5 << 20));
        var request = TestLayer.uploaded(second.shares, "app", base, large);
        assertThat(second.shares.share(request).getPending()).isTrue();
        assertThat(SharedImages.names(cluster.fixture.state())).isEmpty();
        assertThat(first.shares
                        .prune(PruneSharedImagesRequest.getDefaultInstance())
                        .getBusy())
                .isOne();

        assertThat(second.share(request).getWarningsList())
                .singleElement()
                .asString()
                .contains("m3: unreachable");
        assertThat(SharedImages.names(cluster.fixture.state())).hasSize(1);

        second.stop();
        var third = cluster.start("m3");
        cluster.pass(Duration.ZERO);
        assertThat(holders()).containsExactly(first.id, "m2", "m3");
        assertThat(Files.mismatch(third.file(large), second.file(large))).isEqualTo(-1);
    }

    @Test
    void aFailedShareNamesTheManagersAndCanBeTriedAgain() throws Exception {
        var second = cluster.start("m2");
        second.spareBytes = 400_000;
        cluster.start("m3").fail();
        assertThatThrownBy(() -> first.share("app", base, top))
                .hasMessageContainingAll("app:latest is not shared", "m2: no space", "m3: unreachable");
        assertThat(SharedImages.names(cluster.fixture.state())).isEmpty();
        assertThat(second.files()).isEmpty();

        cluster.pass(Duration.ZERO);
        assertThat(SharedImages.all(cluster.fixture.state())).isEmpty();
        assertThat(first.files()).isEmpty();

        second.spareBytes = 1 << 20;
        assertThat(first.share("app", base, top).getImage().getCopyFailuresMap())
                .isEmpty();
        assertThat(holders()).hasSize(2);
    }

    @Test
    void aDiskThatStaysFullAddsNothingToTheLog() throws Exception {
        first.share("app", base, top);
        var second = cluster.start("m2");
        second.spareBytes = 400_000;
        cluster.pass(Duration.ZERO);
        int proposals = cluster.fixture.proposals();

        second.spareBytes = -(5 << 20);
        cluster.pass(Duration.ofMinutes(1));
        assertThat(holders()).containsExactly(first.id);
        assertThat(cluster.fixture.proposals()).isEqualTo(proposals);
    }

    @Test
    void managersRepairEachOther() throws Exception {
        var second = cluster.start("m2");
        first.share("app", base, top);
        Files.delete(first.file(base));
        Files.setLastModifiedTime(
                Files.write(second.file(top), new byte[top.bytes().size()]), FileTime.fromMillis(0));
        cluster.pass(Duration.ofMinutes(1));
        assertThat(first.file(base)).hasBinaryContent(base.bytes().toByteArray());
        assertThat(second.file(top)).hasBinaryContent(top.bytes().toByteArray());
        assertThat(holders()).hasSize(2);
    }

    @Test
    void silentDamageIsFoundWithinADayAndSharingAgainRepairsIt() throws Exception {
        first.share("app", base);
        var time = Files.getLastModifiedTime(first.file(base));
        Files.setLastModifiedTime(
                Files.write(first.file(base), new byte[base.bytes().size()]), time);
        cluster.pass(Duration.ofHours(25));
        assertThat(holders()).isEmpty();
        assertThat(cluster.images().getFirst().getCopyFailuresOrThrow(first.id)).contains("share the image again");
        assertThat(first.share("app", base).getUnchanged()).isTrue();
        assertThat(holders()).containsExactly(first.id);
    }

    @Test
    void aShareDoesNotRelyOnAnEarlierReport() throws Exception {
        var second = cluster.start("m2");
        first.share("app", base);
        Files.delete(second.file(base));
        second.spareBytes = 0;
        assertThatThrownBy(() -> first.share("other", base)).hasMessageContainingAll("m2: no space");
        assertThat(holders()).containsExactly(first.id);
    }

    @Test
    void aCopyTakesOverUploadsThatWereCutOff() throws Exception {
        var second = cluster.start("m2");
        base.send(second.shares, 0);
        Files.write(second.directory.resolve("partial").resolve(second.file(top).getFileName()), new byte[9]);
        first.share("app", base, top);
        assertThat(holders()).hasSize(2);
        assertThat(second.files()).hasSize(4);
    }

    @Test
    void aRestoredManagerHoldsTheFilesThatItFinds() throws Exception {
        first.share("app", base);
        first.stop();
        cluster.change(first.id, node -> node.clearManagerStatus().setRole(NodeRole.ROLE_WORKER));
        Files.move(first.directory, first.directory.resolveSibling("new"));
        cluster.start("new");
        cluster.pass(Duration.ofDays(9));
        assertThat(holders()).containsExactly("new");
    }

    @Test
    void theLastHolderStaysUntilAnotherHasACopy() throws Exception {
        first.share("app", base);
        cluster.fixture.control.images().checkLeave(first.id);
        cluster.start("m2");
        assertThatThrownBy(() -> demote(first.id))
                .hasMessageContainingAll("m1 has the last copy of the shared image app:latest (m2: still copying)");
        assertThatThrownBy(() -> cluster.fixture.control.images().checkLeave(first.id))
                .hasMessageContainingAll("last copy");
        cluster.pass(Duration.ZERO);
        demote(first.id);
        cluster.start("m3");
        assertThatThrownBy(() -> demote("m2")).hasMessageContainingAll("m2 has the last copy");
    }

    @Test
    void aRevisionDoesNotHoldBackALastHolderThatIsDown() throws Exception {
        cluster.fixture.service(ControlFixture.spec(
                "web", "app@" + first.share("app", base).getImage().getId()));
        cluster.unshare("app");
        cluster.start("m2");
        assertThatThrownBy(() -> demote(first.id)).hasMessageContainingAll("of service web");
        first.fail();
        demote(first.id);
    }

    @Test
    void aWorkerReadsOnlyTheImagesOfItsTasksAndOfTheirUpdate() throws Exception {
        var fixture = cluster.fixture;
        var service = fixture.service(ControlFixture.spec(
                "web", "app@" + first.share("app", base).getImage().getId()));
        var next = fixture.control
                .services()
                .update(Specs.updateOf(service)
                        .setSpec(ControlFixture.spec(
                                "web",
                                "app@" + first.share("app", top).getImage().getId()))
                        .build())
                .getService();
        assertThatThrownBy(() -> read(NodeRole.ROLE_WORKER, base)).hasMessageContainingAll("its own tasks");
        assertThatThrownBy(() -> read(NodeRole.ROLE_MANAGER, base)).hasMessageContainingAll("its own tasks");

        fixture.change(changes -> changes.create(Task.newBuilder()
                .setId("t1")
                .setServiceId(service.getId())
                .setRevision(service.getRevision())
                .setNodeId(ControlFixture.WORKER)
                .setDesiredState(TaskState.TASK_RUNNING)
                .build()));
        assertThat(read(NodeRole.ROLE_WORKER, base)).isEqualTo(base.bytes());
        assertThatThrownBy(() -> read(NodeRole.ROLE_WORKER, top)).hasMessageContainingAll("its own tasks");

        fixture.change(changes -> changes.update(fixture.state().task("t1").orElseThrow().toBuilder()
                .setNextRevision(next.getRevision())
                .build()));
        assertThat(read(NodeRole.ROLE_WORKER, top)).isEqualTo(top.bytes());
    }
}
