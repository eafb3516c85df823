package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import dev.muster.api.HostNetwork;
import dev.muster.api.ListVolumesResponse;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeContents;
import dev.muster.api.NodeContentsRequest;
import dev.muster.api.NodeItem;
import dev.muster.api.NodeState;
import dev.muster.api.NodeVolume;
import dev.muster.api.PruneNodeRequest;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.channel.CallFrames;
import dev.muster.manager.control.container.ScriptedNode;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a node's page asks of its node, for which the test answers. */
class NodeContentsTest {
    private static final NodeItem VOLUME = NodeItem.newBuilder()
            .setKind(NodeItem.Kind.NAMED_VOLUME)
            .setId("old")
            .setName("old")
            .setBytes(2048)
            .build();

    private final Managers cluster = new Managers();
    private final Dashboard manager = cluster.manager();
    private final Map<String, String> session = cluster.signIn(manager);

    @BeforeEach
    void node() {
        cluster.log.propose(new ChangeSetBuilder(cluster.now, "test")
                .create(Specs.node("node1").build())
                .build());
    }

    private ScriptedNode answer(MessageLite.Builder message) {
        var node = new ScriptedNode(CallFrames.message(message.build()));
        cluster.node = node;
        return node;
    }

    private String get(String address) {
        return Managers.ask(manager, "GET", address, session, "").answer();
    }

    private String post(String action, Map<String, String> form) {
        return Managers.post(manager, session, action, form);
    }

    @Test
    void thePageDoesNotWaitForTheNodeAndItsPartSaysWhyItFails() {
        assertThat(get("/view/nodes/node1")).contains("Asking the node");

        cluster.node = new ScriptedNode(CallFrames.failure(RpcCode.UNAVAILABLE, "node node1 is not available"));
        assertThat(get("/contents/node1")).endsWith("cannot be shown. Node node1 is not available.");
    }

    @Test
    void listsAreBoundedAndFilteredAndMarkupStaysText() {
        var contents = NodeContents.newBuilder()
                .addItems(NodeItem.newBuilder()
                        .setName("web.1.t1")
                        .setTaskId("t1")
                        .setImage("<b>x"));
        for (int i = 0; i < 50; i++) {
            contents.addItems(VOLUME.toBuilder().setName("volume-" + i));
        }
        contents.getContainersBuilder().setCount(1);
        contents.getVolumesBuilder().setCount(50);
        answer(contents);

        assertThat(get("/contents/node1"))
                .contains("href=\"/tasks/t1\"", "&lt;b&gt;x", "volume-29", "20 smaller ones")
                .doesNotContain("volume-49");
        assertThat(get("/contents/node1?q=volume-49")).contains("volume-49").doesNotContain("volume-29");
    }

    @Test
    void theNetworksOfAHostAreAskedOfItsNodeOnlyWhenTheyAreShown() throws IOException {
        var network = HostNetwork.newBuilder()
                .setName("app_default")
                .setDriver("bridge")
                .setMoreMembers(7);
        network.addMembersBuilder().setName("<b>\"&").addAddresses("172.20.0.2");
        var node = answer(NodeContents.newBuilder().addNetworks(network));
        assertThat(get("/view/nodes/node1")).contains("/contents/node1/networks");
        assertThat(get("/view/networks")).contains("/contents/node1/networks");
        assertThat(get("/view/networks?node=other"))
                .contains("No node has this name.")
                .doesNotContain("/contents/");
        assertThat(node.calls).isEmpty();

        assertThat(get("/contents/node1/networks")).contains("app_default", "&lt;b&gt;", "172.20.0.2", "and 7 more");
        assertThat(NodeContentsRequest.parseFrom(node.calls.getFirst().getRequest())
                        .getNetworks())
                .isTrue();

        change(one -> one.getStatusBuilder().setState(NodeState.NODE_DOWN));
        assertThat(get("/contents/node1/networks")).contains("Node node1 is down.");
    }

    @Test
    void anOverlayNetworkListsItsStandAloneContainersAndCannotBeRemoved() {
        var network = Network.newBuilder().setId("n1");
        network.getSpecBuilder().setAttachable(true).getAnnotationsBuilder().setName("shared");
        cluster.log.propose(new ChangeSetBuilder(cluster.now, "test")
                .create(network.build())
                .build());
        assertThat(get("/view/networks/shared")).contains("/do/remove-network");

        change(one -> one.addAttachmentsBuilder().setNetworkId("n1").setAddress("10.0.1.2/24"));
        change(one -> one.addContainersBuilder()
                .getPlaceBuilder()
                .setNetworkId("n1")
                .setAddress("10.0.1.7/24")
                .addAliases("tool"));

        assertThat(get("/view/networks/shared"))
                .contains("shared connects 1 stand-alone container.", ">tool<", ">10.0.1.7<", "A container uses it")
                .doesNotContain("/do/remove-network");
        assertThat(get("/view/networks")).contains("stand-alone containers").doesNotContain("not used");
    }

    private void change(Consumer<Node.Builder> change) {
        var node = cluster.state().node("node1").orElseThrow().toBuilder();
        change.accept(node);
        cluster.log.propose(
                new ChangeSetBuilder(cluster.now, "test").update(node.build()).build());
        // Pages are cached for a moment.
        cluster.now = cluster.now.plusSeconds(5);
    }

    @Test
    void aCleanUpSendsThePreviewedItemsOnceTheNameIsTyped() throws IOException {
        answer(NodeContents.newBuilder().addItems(VOLUME));
        assertThat(post("plan-prune", Map.of("id", "node1", "reference", "node1", "volumes", "on")))
                .contains("nothing to remove");
        String preview = post("plan-prune", Map.of("id", "node1", "reference", "node1", "named-volumes", "on"));
        assertThat(preview).contains("about 2.05kB", "its data is lost", "muster node prune --named-volumes node1");
        String items = preview.replaceFirst("(?s).*name=\"items\" value=\"([^\"]*)\".*", "$1");
        var node = answer(PruneNodeResponse.newBuilder().addRemoved(VOLUME).setBytes(1024));

        assertThat(post("prune-node", Map.of("id", "node1", "items", items, "name", "old")))
                .contains("Nothing was removed");
        assertThat(node.calls).isEmpty();
        assertThat(post("prune-node", Map.of("id", "node1", "items", items, "name", "node1")))
                .contains("1 item is removed from node1.", "freed 1.02kB");
        assertThat(PruneNodeRequest.parseFrom(node.calls.getFirst().getRequest())
                        .getItemsList())
                .containsExactly(VOLUME);
    }

    @Test
    void theUsersOfAVolumeAreNamedBeforeItsNameIsAskedFor() {
        var form = Map.of("node", "node1", "volume", "orders");
        answer(ListVolumesResponse.newBuilder()
                .addVolumes(NodeVolume.newBuilder().addTasks("t1").addUsers("service orders-db")));
        assertThat(post("check-volume", form))
                .contains("It is used by service orders-db.")
                .doesNotContain("<form");

        answer(ListVolumesResponse.newBuilder().addVolumes(NodeVolume.getDefaultInstance()));
        assertThat(post("check-volume", form))
                .contains("/do/remove-volume", "name=\"name\"")
                .doesNotContain("--force");
    }
}
