package dev.muster.manager.control.node;

import static dev.muster.manager.control.ControlFixture.WORKER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeRole;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.RemovedNode;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.ControlFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which removed nodes the cluster remembers. */
class RemovedNodesTest {
    private final ControlFixture fixture = new ControlFixture();

    private void remove(String name) {
        fixture.control
                .nodes()
                .remove(RemoveNodeRequest.newBuilder()
                        .setId(name)
                        .setForce(true)
                        .build());
    }

    private List<String> removed() {
        return fixture.state().cluster().orElseThrow().getRemovedNodesList().stream()
                .map(RemovedNode::getNodeId)
                .toList();
    }

    /** Its certificate may live longer than the cluster's current ones, and an unknown node may speak Raft. */
    @Test
    void aFormerManagerIsRememberedPermanently() {
        var former = ControlFixture.node("0former", "f1", NodeRole.ROLE_WORKER).toBuilder()
                .setDemotedAt(Timestamps.of(ControlFixture.NOW))
                .build();
        fixture.change(
                changes -> changes.create(former).create(ControlFixture.node("0other", "w2", NodeRole.ROLE_WORKER)));
        remove("f1");
        remove("w1");
        assertThat(removed()).containsExactly("0former", WORKER);

        fixture.now = ControlFixture.NOW.plus(Duration.ofDays(3650));
        remove("w2");

        assertThat(removed()).containsExactly("0former", "0other");
    }

    @Test
    void ofThoseThatWereManagersTheLastThousandAreRemembered() {
        var cluster = fixture.state().cluster().orElseThrow().toBuilder();
        for (int i = 0; i <= Nodes.MAX_FORMER_MANAGERS; i++) {
            cluster.addRemovedNodes(RemovedNode.newBuilder().setNodeId("former" + i));
        }
        fixture.change(changes -> changes.update(cluster.build()));

        remove("w1");

        assertThat(removed())
                .hasSize(Nodes.MAX_FORMER_MANAGERS + 1)
                .startsWith("former1")
                .endsWith("former" + Nodes.MAX_FORMER_MANAGERS, WORKER);
    }
}
