package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.NodeDescription;
import dev.muster.api.NodeNetwork;
import dev.muster.api.NodeState;
import dev.muster.api.TunnelKey;
import dev.muster.manager.service.placement.Constraint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeClaimsTest {
    private final Cluster3 cluster = new Cluster3();

    private String renamed(String nodeId, String hostname) {
        var said = NodeDescription.newBuilder().setHostname(hostname).build();
        var node = cluster.state().node(nodeId).orElseThrow();
        return NodeClaims.description(cluster.state(), node, said).getHostname();
    }

    @Test
    void aNodeKeepsItsLinkWhileItNamesNone() {
        var link = NodeNetwork.newBuilder()
                .setLinkMtu(1280)
                .addSubnets("10.0.0.0/24")
                .build();
        cluster.node("node1", node -> node.getDescriptionBuilder().setNetwork(link));
        var node = cluster.state().node("node1").orElseThrow();

        assertThat(NodeClaims.description(cluster.state(), node, NodeDescription.getDefaultInstance())
                        .getNetwork())
                .isEqualTo(link);
    }

    @Test
    void aNodeMayBeRenamedButNotToWhatAnotherIsCalled() {
        cluster.node("node1", node -> node.getDescriptionBuilder().setHostname("web-1"));
        cluster.node("node2", node -> node.getDescriptionBuilder().setHostname("db-1"));

        assertThat(renamed("node1", "web-2")).isEqualTo("web-2");
        assertThat(renamed("node1", "DB-1")).isEqualTo("web-1");
        cluster.node("node2", node -> node.getDescriptionBuilder().setHostname("disk-1"));
        assertThat(List.of(renamed("node1", "d\u0131sk-1"), renamed("node1", "di\u017fk-1")))
                .as("letters that count as i and s where constraints are compared")
                .containsOnly("web-1");
        cluster.node("node1", node -> node.clearDescription());
        assertThat(renamed("node1", "disk-1")).as("a host that joins anew").isEqualTo("disk-1");
    }

    @Test
    void aNodeCannotTakeAnothersNameByWayOfAnEmptyOne() {
        var reports = new NodeReports(cluster.log.states(), cluster.log, () -> Cluster3.NOW);

        for (var name : List.of("", "host2")) {
            var _ = reports.describe(
                    "node1", NodeDescription.newBuilder().setHostname(name).build());
        }

        assertThat(cluster.state().nodesCalled("host2")).containsOnlyKeys("node2");
        assertThat(cluster.state().nodesCalled("host1")).containsOnlyKeys("node1");
    }

    @Test
    void nothingThatANodeReportsMeetsAConstraintOnItsLabelsIdOrRole() {
        var said = Markers.fill("said", NodeDescription.newBuilder())
                .setHostname("node2")
                .putAllEngineLabels(Map.of("edge", "yes", "node.labels.edge", "yes", "node.role", "manager"))
                .build();
        var before = cluster.state().node("node1").orElseThrow();
        var reports = new NodeReports(cluster.log.states(), cluster.log, () -> Cluster3.NOW);

        var _ = reports.ready("node1", said, "192.168.0.1");
        var _ = reports.describe("node1", said.toBuilder().setEngineVersion("2").build());

        var node = cluster.state().node("node1").orElseThrow();
        assertThat(node.getSpec()).isEqualTo(before.getSpec());
        assertThat(List.of(
                        "engine.labels.edge==yes",
                        "node.hostname==node2",
                        "node.labels.edge==yes",
                        "node.id==node2",
                        "node.role==manager"))
                .filteredOn(text -> Constraint.parse(text).matches(node))
                .containsExactly("engine.labels.edge==yes", "node.hostname==node2");
    }

    @Test
    void aNodeCannotNameTheTunnelKeyOfAnother() {
        cluster.node("node1", node -> node.getDescriptionBuilder().setNetwork(withKey("one")));
        cluster.node("node2", node -> node.getDescriptionBuilder().setNetwork(withKey("two")));

        assertThat(stored(withKey("new"))).isEqualTo(withKey("new"));
        assertThat(stored(withKey("two"))).isEqualTo(withKey("one"));
    }

    private static NodeNetwork withKey(String key) {
        return NodeNetwork.newBuilder()
                .addTunnelKeys(TunnelKey.newBuilder().setPublicKey(ByteString.copyFromUtf8(key)))
                .build();
    }

    private NodeNetwork stored(NodeNetwork reported) {
        var said = NodeDescription.newBuilder().setNetwork(reported).build();
        var node = cluster.state().node("node1").orElseThrow();
        return NodeClaims.description(cluster.state(), node, said).getNetwork();
    }

    @Test
    void aDescriptionHasALimit() {
        assertThatCode(() -> NodeClaims.requireSizeLimit(
                        "node1",
                        NodeDescription.newBuilder().putEngineLabels("a", "b").build()))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> NodeClaims.requireSizeLimit(
                        "node1",
                        NodeDescription.newBuilder()
                                .putEngineLabels("a", "b".repeat(70_000))
                                .build()))
                .hasMessageContaining("at most 65536 are allowed");
    }

    @Test
    void theDataPathAddressIsAnAddressAndNotAnothersNodes() {
        cluster.node(
                "node2",
                node -> node.getStatusBuilder().setState(NodeState.NODE_READY).setAddress("192.0.2.2"));

        assertThat(address("", "192.0.2.1")).isEqualTo("192.0.2.1");
        assertThat(address("198.51.100.1", "192.0.2.1")).isEqualTo("198.51.100.1");
        assertThat(address("192.0.2.2", "192.0.2.2"))
                .as("whose connection comes from there")
                .isEqualTo("192.0.2.2");
        assertThatThrownBy(() -> address("a text", "192.0.2.1")).hasMessageContaining("is not an IP address");
        assertThatThrownBy(() -> address("192.0.2.2", "192.0.2.1"))
                .hasMessageContaining("is already used by node node2");
    }

    private String address(String said, String seen) {
        return NodeClaims.dataPathAddress(cluster.state(), "node1", said, seen);
    }

    @Test
    void aContainersReportedNameIsNeverAServices() {
        var state = cluster.state();
        var service = state.services()
                .values()
                .iterator()
                .next()
                .getSpec()
                .getAnnotations()
                .getName();

        assertThat(NodeClaims.isContainersName(state, "0123456789ab", false)).isTrue();
        assertThat(NodeClaims.isContainersName(state, "anything", false)).isFalse();
        assertThat(NodeClaims.isContainersName(state, "made-of-a-template", true))
                .isTrue();
        assertThat(NodeClaims.isContainersName(state, "no\nname", true)).isFalse();
        assertThat(NodeClaims.isContainersName(state, service, true)).isFalse();
    }
}
