package dev.muster.manager.node.dispatcher;

import static dev.muster.manager.node.dispatcher.Cluster3.BACK;
import static dev.muster.manager.node.dispatcher.Cluster3.FRONT;
import static dev.muster.manager.node.dispatcher.Cluster3.INGRESS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.ClusterLogin;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.api.Generation;
import dev.muster.api.Ids;
import dev.muster.api.Kind;
import dev.muster.api.TaskState;
import dev.muster.api.label.IngressLabel;
import dev.muster.manager.state.ClusterStates;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AssignmentFeedTest {
    private final Cluster3 cluster = new Cluster3();
    private final ClusterStates.Subscription updates = cluster.log.states().subscribe();
    private final Generations generations = new Generations(0, 7);
    private NetworkTables tables = new NetworkTables(cluster.state());
    private final AssignmentFeed feed = new AssignmentFeed("node1", List.of(), tables, new StopOrder(), generations);
    private SortedMap<ItemKey, Assignment> agent = new TreeMap<>();

    @BeforeEach
    void takeTheWhole() {
        var messages = take();
        assertThat(messages).hasSize(1);
        assertThat(messages.getFirst().getType()).isEqualTo(AssignmentsMessage.Type.COMPLETE);
        assertThat(agent).isEqualTo(AssignmentSets.of(cluster.state(), "node1"));
    }

    @Test
    void saysNothingWhenNothingOfItsNodeChanges() {
        cluster.task("db1", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));
        cluster.network(FRONT, network -> network.setAddressCursor("10.0.1.99"));
        cluster.task("web1", task -> task.getStatusBuilder().setMessage("echo"));

        assertThat(take()).isEmpty();
    }

    @Test
    void saysOnlyTheDifference() {
        cluster.task("web2", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));

        var messages = take();

        assertThat(messages).hasSize(1);
        assertThat(messages.getFirst().getType()).isEqualTo(AssignmentsMessage.Type.INCREMENTAL);
        assertThat(messages.getFirst().getChangesList())
                .containsExactlyInAnyOrder(
                        AssignmentMessages.remove(ItemKey.endpoint(FRONT, "web2")),
                        AssignmentMessages.remove(ItemKey.endpoint(INGRESS, "web2")));
    }

    /** Otherwise all nodes would be sent all tables, just when the managers are busiest. */
    @Test
    void saysOnlyTheDifferenceEvenIfMoreWasTouchedThanIsFollowed() {
        cluster.task("web2", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));
        var update = RandomAssignmentsTest.tooMuch(updates.poll().orElseThrow());
        var changes = TableChanges.of(update);
        feed.mark(tables.after(update, changes), changes);

        var messages = feed.poll();

        assertThat(messages)
                .extracting(AssignmentsMessage::getType)
                .containsExactly(AssignmentsMessage.Type.INCREMENTAL);
        assertThat(messages.getFirst().getChangesList())
                .containsExactlyInAnyOrder(
                        AssignmentMessages.remove(ItemKey.endpoint(FRONT, "web2")),
                        AssignmentMessages.remove(ItemKey.endpoint(INGRESS, "web2")));
    }

    @Test
    void manyChangesWhileNobodyTakesAreOneSetOfBoundedSize() {
        for (int i = 0; i < 2000; i++) {
            var address = "192.168.9." + i % 250;
            cluster.node("node2", node -> node.getStatusBuilder().setAddress(address));
            mark();
        }

        var messages = take();

        assertThat(messages).hasSize(1);
        assertThat(messages.getFirst().getChangesList()).hasSizeLessThan(2 * agent.size());
        assertThat(agent).isEqualTo(AssignmentSets.of(cluster.state(), "node1"));
    }

    @Test
    void aStandbyNodeHasItsWorkAndTheLoginOnlyWhileItStandsBy() {
        cluster.task("web1", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));
        take();
        var work = ItemKey.work("standby-" + Ids.revision("0web", 1));

        cluster.task("web2", task -> task.getLeaseBuilder().setStandbyNode("node1"));
        take();
        assertThat(agent).containsKey(work);
        cluster.create(
                ClusterLogin.newBuilder().setId("docker.io").setAuth("first").build());
        take();
        assertThat(agent).containsKey(ItemKey.login("docker.io"));
        assertThat(agent.values()).noneMatch(Assignment::hasSecret);

        cluster.task("web2", task -> task.getLeaseBuilder().setStandbyNode("node3"));
        take();
        assertThat(agent).doesNotContainKeys(work, ItemKey.login("docker.io"));
    }

    @Test
    void aFurtherTaskComesWithoutWhatTheNodeHasAlready() {
        var task =
                Cluster3.webTask("web3", 3, "node1").toBuilder().clearNetworks().build();
        cluster.create(task);
        cluster.delete(Kind.KIND_TASK, "web1");

        assertThat(take().getFirst().getChangesList())
                .extracting(change -> change.hasSet()
                        ? "+" + ItemKey.of(change.getSet()).id()
                        : "-" + change.getRemove().getId())
                .containsExactlyInAnyOrder("+web3", "-web1", "-" + FRONT + "/web1", "-" + INGRESS + "/web1");
    }

    @Test
    void aNodeThatServesNoPortsHearsNothingOfPublishedTasks() {
        cluster.node("node3", node -> node.getDescriptionBuilder().putEngineLabels(IngressLabel.LABEL.key(), "false"));
        mark();
        assertThat(AssignmentSets.of(cluster.state(), "node3").values())
                .extracting(Assignment::getItemCase)
                .containsOnly(Assignment.ItemCase.NETWORK, Assignment.ItemCase.PEER);

        cluster.task("web2", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));
        assertThat(TableChanges.of(updates.poll().orElseThrow()).concerned(cluster.state()))
                .containsOnly("node1", "node2");

        cluster.node(
                "node3",
                node -> node.getSpecBuilder().getAnnotationsBuilder().putLabels(IngressLabel.LABEL.key(), "true"));
        assertThat(AssignmentSets.of(cluster.state(), "node3")).containsKey(ItemKey.service(INGRESS, "0web"));
    }

    @Test
    void aNodeThatEntersANetworkGetsAllOfItAndOneThatLeavesLosesAllOfIt() {
        cluster.node("node1", node -> node.addAttachments(Cluster3.attachment(BACK, "10.0.2.11/24")));
        take();
        assertThat(agent)
                .containsKeys(ItemKey.network(BACK), ItemKey.peer(BACK, "node2"), ItemKey.endpoint(BACK, "db1"));

        cluster.task("db1", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));
        cluster.node("node1", node -> node.removeAttachments(2));
        take();
        assertThat(agent).isEqualTo(AssignmentSets.of(cluster.state(), "node1"));
    }

    @Test
    void generationsGrowWithEveryMessageAndNameTheLeadership() {
        var seen = new ArrayList<Generation>();
        for (int i = 0; i < 3; i++) {
            var address = "192.168.9." + i;
            cluster.node("node2", node -> node.getStatusBuilder().setAddress(address));
            take().forEach(message -> seen.add(message.getGeneration()));
        }

        assertThat(seen).extracting(Generation::getNumber).containsExactly(2L, 3L, 4L);
        assertThat(seen).extracting(Generation::getTerm).containsOnly(7L);
    }

    @Test
    void largeSetsAreCutIntoMessagesThatBelongTogether() {
        var changes = cluster.state().revisions().get(Cluster3.revision("0db")).toBuilder();
        var payload = ByteString.copyFrom(new byte[900_000]);
        for (int i = 0; i < 3; i++) {
            cluster.create(Config.newBuilder()
                    .setId("big" + i)
                    .setSpec(ConfigSpec.newBuilder()
                            .setAnnotations(Annotations.newBuilder().setName("big" + i))
                            .setData(payload))
                    .build());
            changes.getTaskBuilder().getContainerBuilder().addConfigsBuilder().setConfigId("big" + i);
        }
        cluster.create(changes.setId("0db.2").setRevision(2).clearMeta().build());
        cluster.create(Cluster3.databaseTask("db2", "node1").toBuilder()
                .setRevision(2)
                .clearNetworks()
                .build());

        var messages = take();

        assertThat(messages).hasSizeGreaterThanOrEqualTo(3);
        assertThat(messages.subList(0, messages.size() - 1)).allMatch(AssignmentsMessage::getMore);
        assertThat(messages.getLast().getMore()).isFalse();
        assertThat(messages).allMatch(message -> message.getSerializedSize() < AssignmentMessages.MAX_BYTES + 1000);
        assertThat(agent).containsKeys(ItemKey.config("big0"), ItemKey.config("big1"), ItemKey.config("big2"));
    }

    @Test
    void aVersionIsConfirmedWhenTheSetThatCarriedItIsAcknowledged() {
        cluster.node("node2", node -> node.getStatusBuilder().setAddress("192.168.9.9"));
        var messages = take();
        long version = cluster.state().version();
        assertThat(feed.confirmed(version)).isFalse();

        feed.acknowledge(Generation.newBuilder().setTerm(6).setNumber(99).build());
        assertThat(feed.confirmed(version)).as("of another leadership").isFalse();

        feed.acknowledge(messages.getLast().getGeneration());
        assertThat(feed.confirmed(version)).isTrue();

        cluster.task("db1", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));
        mark();
        assertThat(feed.confirmed(cluster.state().version()))
                .as("nothing in it concerns the node")
                .isTrue();
    }

    /** After a change of leader all nodes connect at the same time, and the state changes with each. */
    @Test
    void aNetworksTableIsMadeOnceForAllNodesAndStates() {
        var made = tables.of(TableId.whole(INGRESS));
        cluster.node("node3", node -> node.getStatusBuilder().setMessage("is back"));
        mark();
        assertThat(tables.of(TableId.whole(INGRESS))).isSameAs(made);

        cluster.task("web2", task -> task.setStatus(Cluster3.status(TaskState.TASK_FAILED)));
        mark();
        var shared = tables.of(TableId.whole(INGRESS));
        assertThat(shared.rows()).hasSize(made.rows().size() - 1);
        shared.rows()
                .forEach(
                        (key, change) -> assertThat(change).isSameAs(made.rows().get(key)));
        for (var nodeId : List.of("node2", "node3")) {
            var whole = new AssignmentFeed(nodeId, List.of(), tables, new StopOrder(), generations).poll();
            var sent = Collections.newSetFromMap(new IdentityHashMap<AssignmentChange, Boolean>());
            sent.addAll(whole.getFirst().getChangesList());
            assertThat(shared.rows().values()).as("sent to %s as it is", nodeId).allMatch(sent::contains);
        }
    }

    /** What a container calls itself depends on the names of services, which no table of its network tells of. */
    @Test
    void aServiceTakesItsNameFromContainersWhoseNodesHaveTheirTables() {
        var neighbour = new AssignmentFeed("node2", List.of(), tables, new StopOrder(), generations);
        var known = Cluster3.apply(new TreeMap<>(), neighbour.poll());
        cluster.task(
                "db1", task -> task.getStatusBuilder().getContainerBuilder().setHostname("printer"));
        known = mark(neighbour, known);
        assertThat(names(known)).contains("printer");

        cluster.service(
                "0web",
                service -> service.getSpecBuilder().getAnnotationsBuilder().setName("printer"));
        known = mark(neighbour, known);
        assertThat(names(known)).doesNotContain("printer");
    }

    private SortedMap<ItemKey, Assignment> mark(AssignmentFeed other, SortedMap<ItemKey, Assignment> known) {
        var update = updates.poll().orElseThrow();
        var changes = TableChanges.of(update);
        tables = tables.after(update, changes);
        other.mark(tables, changes);
        return Cluster3.apply(known, other.poll());
    }

    private static List<String> names(SortedMap<ItemKey, Assignment> known) {
        return known.get(ItemKey.endpoint(BACK, "db1")).getEndpoint().getNamesList();
    }

    private void mark() {
        updates.poll().ifPresent(update -> {
            var changes = TableChanges.of(update);
            tables = tables.after(update, changes);
            feed.mark(tables, changes);
        });
    }

    private List<AssignmentsMessage> take() {
        mark();
        var messages = feed.poll();
        agent = Cluster3.apply(agent, messages);
        return messages;
    }
}
