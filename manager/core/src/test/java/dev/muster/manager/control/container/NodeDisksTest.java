package dev.muster.manager.control.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.MessageLite;
import dev.muster.api.CallFrame;
import dev.muster.api.ListAuditRequest;
import dev.muster.api.NodeContents;
import dev.muster.api.NodeContentsRequest;
import dev.muster.api.NodeItem;
import dev.muster.api.NodeItem.Kind;
import dev.muster.api.NodeState;
import dev.muster.api.PlanPruneRequest;
import dev.muster.api.PruneNodeRequest;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.PrunePlan;
import dev.muster.api.Service;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeCall;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node w1 is asked, and the test answers for it. */
class NodeDisksTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);

    private final ControlFixture cluster = new ControlFixture();
    private final NodeDisks disks = cluster.control.disks();

    private ScriptedNode answer(CallFrame frame) {
        var node = new ScriptedNode(frame);
        cluster.node.set(node);
        return node;
    }

    private ScriptedNode answer(MessageLite.Builder message) {
        return answer(CallFrames.message(message.build()));
    }

    private static NodeItem.Builder item(Kind kind, String name) {
        return NodeItem.newBuilder().setKind(kind).setId(name).setName(name);
    }

    private static NodeItem.Builder image(String name) {
        return item(Kind.IMAGE, name).addTags("docker.io/library/" + name);
    }

    private PrunePlan plan(boolean rollbacks, Kind... kinds) {
        return disks.plan(PlanPruneRequest.newBuilder()
                .setNode("w1")
                .setRollbacks(rollbacks)
                .addAllKinds(List.of(kinds))
                .build());
    }

    private static List<String> names(PrunePlan plan) {
        return plan.getItemsList().stream().map(NodeItem::getName).toList();
    }

    private Service withoutTasks(String name, String image, String volume) {
        var spec = ControlFixture.spec(name, image);
        spec.getReplicatedBuilder().setReplicas(0);
        Specs.addVolume(spec, volume, "/data");
        return cluster.service(spec);
    }

    private void changeImage(Service service, String image) {
        var spec = service.getSpec().toBuilder();
        spec.getTaskBuilder().getContainerBuilder().setImage(image);
        cluster.control.services().update(Specs.updateOf(service).setSpec(spec).build());
    }

    @Test
    void keepsWhatAServiceWithoutTasksNames() {
        withoutTasks("db", "postgres:15", "orders");
        withoutTasks("queue", "redis:7@" + DIGEST, "{{.Service.Name}}-{{.Task.Slot}}");
        answer(NodeContents.newBuilder()
                .addItems(image("postgres:15"))
                .addItems(image("postgres:14"))
                .addItems(item(Kind.IMAGE, DIGEST))
                .addItems(item(Kind.NAMED_VOLUME, "orders"))
                .addItems(item(Kind.NAMED_VOLUME, "queue-7"))
                .addItems(item(Kind.NAMED_VOLUME, "left-over")));

        assertThat(names(plan(true, Kind.IMAGE, Kind.NAMED_VOLUME))).containsExactly("postgres:14", "left-over");
        assertThat(names(plan(true, Kind.IMAGE, Kind.ANONYMOUS_VOLUME))).containsExactly("postgres:14");
    }

    @Test
    void theImageOfARollbackGoesOnlyIfAskedForAndIsMarked() {
        changeImage(withoutTasks("db", "postgres:14", "orders"), "postgres:15");
        answer(NodeContents.newBuilder().addItems(image("postgres:14")));

        assertThat(names(plan(false, Kind.IMAGE))).isEmpty();
        assertThat(plan(true, Kind.IMAGE).getItemsList())
                .containsExactly(image("postgres:14").addRollbacks("db").build());
    }

    @Test
    void countsALayerOnceAndOnlyIfNoOtherImageKeepsIt() {
        answer(NodeContents.newBuilder()
                .addLayers(NodeContents.Layer.newBuilder().setBytes(1000).setImages(3))
                .addLayers(NodeContents.Layer.newBuilder().setBytes(200).setImages(2))
                .addItems(item(Kind.CONTAINER, "stopped").setBytes(5))
                .addItems(item(Kind.CONTAINER, "running").setBytes(7).setInUse(true))
                .addItems(image("a:1").setBytes(1200).addLayers(0).addLayers(1))
                .addItems(image("b:1")
                        .setBytes(1200)
                        .addLayers(0)
                        .addLayers(1)
                        .setInUse(true)
                        .addUsers("stopped"))
                .addItems(image("c:1")
                        .setBytes(1000)
                        .addLayers(0)
                        .setInUse(true)
                        .addUsers("running")
                        .addUsers("stopped")));

        var both = plan(false, Kind.CONTAINER, Kind.IMAGE);
        assertThat(names(both)).containsExactly("stopped", "a:1", "b:1");
        assertThat(both.getBytes()).isEqualTo(205);
        assertThat(names(plan(false, Kind.IMAGE))).containsExactly("a:1");
        assertThat(plan(false, Kind.IMAGE).getBytes()).isZero();
    }

    @Test
    void aPlanIsBoundedAndSaysWhatIsLeft() {
        var contents = NodeContents.newBuilder();
        for (int i = 0; i < 103; i++) {
            contents.addItems(item(Kind.CONTAINER, "c" + i));
        }
        answer(contents);

        var plan = plan(false, Kind.CONTAINER);
        assertThat(List.of(plan.getItemsCount(), plan.getMore())).containsExactly(100, 3);
    }

    @Test
    void skipsWhatServicesHaveNamedSinceThePlanAndAuditsTheRest() {
        changeImage(withoutTasks("db", "postgres:14", "orders"), "postgres:15");
        var old = item(Kind.NAMED_VOLUME, "old").build();
        var busy = item(Kind.CONTAINER, "busy").build();
        var node = answer(PruneNodeResponse.newBuilder().addRemoved(old));

        var result = disks.prune(PruneNodeRequest.newBuilder()
                .setNode("w1")
                .addItems(item(Kind.NAMED_VOLUME, "orders"))
                .addItems(image("postgres:14"))
                .addItems(old)
                .addItems(busy)
                .build());

        assertThat(node.requests(NodeCall.PRUNE).getFirst().getItemsList()).containsExactly(old, busy);
        assertThat(result.getSkippedList())
                .extracting(PruneNodeResponse.Skipped::getReason)
                .containsExactly("service db uses it now", "a rollback of db needs it now");
        assertThat(cluster.control
                        .audit()
                        .list(ListAuditRequest.getDefaultInstance())
                        .getEntriesList())
                .filteredOn(entry -> entry.getAction().equals("PruneNode"))
                .extracting(entry -> entry.getResult() + " "
                        + entry.getSubjectsList().stream()
                                .map(one -> one.getName())
                                .toList())
                .containsExactly("removed [w1, old]", "requested [w1, old, busy]");
    }

    @Test
    void saysThatANodeIsDown() {
        var request = NodeContentsRequest.newBuilder().setNode("w1").build();

        var down = cluster.state().node(ControlFixture.WORKER).orElseThrow().toBuilder();
        down.getStatusBuilder().setState(NodeState.NODE_DOWN);
        cluster.change(change -> change.update(down.build()));
        assertThatThrownBy(() -> disks.contents(request)).hasMessage("node w1 is down");
    }
}
