package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.BlobSource;
import dev.muster.api.FindSourceRequest;
import dev.muster.api.FindSourceResponse;
import dev.muster.api.Ids;
import dev.muster.api.LayerReport;
import dev.muster.api.NodeState;
import dev.muster.api.SharedImage;
import dev.muster.blob.BlobTickets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 3 is the manager; the tasks on nodes 1 and 2 get the image next. */
class LayerSourcesTest {
    private static final String IMAGE = "sha256:" + "a".repeat(64);
    private static final String LAYER = "sha256:" + "b".repeat(64);
    private static final ByteString KEY = ByteString.copyFrom(new byte[BlobTickets.KEY_BYTES]);

    private final Cluster3 cluster = new Cluster3();
    private final LayerSources sources = new LayerSources(cluster::state, () -> 0);
    private Set<String> concerned;

    @BeforeEach
    void share() {
        cluster.node("node3", node -> node.getManagerStatusBuilder().setAddress("manager:2377"));
        var next = cluster.state().revision("0web", 1).orElseThrow().toBuilder()
                .clearMeta()
                .setId(Ids.revision("0web", 2))
                .setRevision(2);
        next.getTaskBuilder().getContainerBuilder().setImage("app:1@" + IMAGE);
        cluster.create(next.build());
        for (int i = 1; i <= 2; i++) {
            cluster.task("web" + i, task -> task.setNextRevision(2));
        }
        try (var subscription = cluster.log.states().subscribe()) {
            cluster.create(SharedImage.newBuilder()
                    .setId(IMAGE)
                    .addBlobs(Blob.newBuilder().setDigest(IMAGE))
                    .addBlobs(Blob.newBuilder().setDigest(LAYER).setDiffId(LAYER))
                    .addHolders("node3")
                    .build());
            concerned =
                    NodeChanges.of(subscription.poll().orElseThrow()).tasks().keySet();
        }
        sources.report(
                "node1",
                List.of(LayerReport.newBuilder()
                        .setImage(IMAGE)
                        .setDigest(LAYER)
                        .setTicketKey(KEY)
                        .build()));
    }

    private FindSourceResponse find(String node, String digest, String... failed) {
        return sources.find(
                node,
                FindSourceRequest.newBuilder()
                        .setImage(IMAGE)
                        .setDigest(digest)
                        .addAllFailed(List.of(failed))
                        .build(),
                Duration.ZERO);
    }

    @Test
    void namesAWorkerWithATicketThenAManagerThenNobody() {
        assertThat(find("node2", LAYER).getSource())
                .isEqualTo(BlobSource.newBuilder()
                        .setNodeId("node1")
                        .setAddress("192.168.0.1:2377")
                        .setTicket(BlobTickets.issue(KEY, "node2"))
                        .build());
        assertThat(find("node2", LAYER, "node1").getSource().getAddress()).isEqualTo("manager:2377");
        assertThat(find("node2", LAYER, "node1", "node3")).isEqualTo(FindSourceResponse.getDefaultInstance());
    }

    @Test
    void skipsAWorkerThatIsDown() {
        cluster.node("node1", node -> node.getStatusBuilder().setState(NodeState.NODE_DOWN));

        assertThat(find("node2", LAYER).getSource().getNodeId()).isEqualTo("node3");
    }

    @Test
    void refusesBlobsThatNoTaskOfTheNodeNeeds() {
        assertThatThrownBy(() -> find("node3", LAYER)).hasMessageContaining("its own tasks");
        assertThatThrownBy(() -> find("node2", "sha256:" + "c".repeat(64))).hasMessageContaining("its own tasks");
    }

    @Test
    void onlyNodesThatNeedTheImageHearOfIt() {
        assertThat(concerned).containsExactlyInAnyOrder("node1", "node2");

        for (var key : List.of(ItemKey.sharedImage(IMAGE), ItemKey.revision(Ids.revision("0web", 2)))) {
            assertThat(Stream.of("node1", "node2", "node3")
                            .filter(node ->
                                    AssignmentSets.of(cluster.state(), node).containsKey(key)))
                    .containsExactly("node1", "node2");
        }
    }
}
