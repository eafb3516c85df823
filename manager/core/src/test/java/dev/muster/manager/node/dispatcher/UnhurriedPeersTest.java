package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.label.IngressLabel;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class UnhurriedPeersTest {
    private final DispatcherFixture fixture = new DispatcherFixture();
    private final Cluster3 cluster = fixture.cluster;

    @Test
    void nodesThatServeNoPortsHearOfEachOtherLaterUnlessOneBeginsToServe() {
        servesPorts("node3", false);
        var agent = fixture.agent("node3");
        fixture.pass(Duration.ofSeconds(1));
        agent.take();

        joinWithoutPorts("node4");
        agent.take();
        assertThat(agent.has).doesNotContainKey(ItemKey.peer(Cluster3.INGRESS, "node4"));
        fixture.pass(Duration.ofSeconds(1));
        agent.take();
        assertThat(agent.has).containsKey(ItemKey.peer(Cluster3.INGRESS, "node4"));

        joinWithoutPorts("node5");
        agent.take();
        servesPorts("node5", true);
        agent.take();
        assertThat(agent.has).containsKey(ItemKey.peer(Cluster3.INGRESS, "node5"));
    }

    private void servesPorts(String nodeId, boolean serves) {
        cluster.node(
                nodeId,
                node -> node.getSpecBuilder().getAnnotationsBuilder().putLabels(IngressLabel.LABEL.key(), "" + serves));
    }

    private void joinWithoutPorts(String nodeId) {
        var node = cluster.state().node("node3").orElseThrow().toBuilder()
                .setId(nodeId)
                .clearMeta();
        cluster.create(
                node.setAttachments(0, Cluster3.attachment(Cluster3.INGRESS, "10.0.0.1" + nodeId.substring(4) + "/24"))
                        .build());
    }
}
