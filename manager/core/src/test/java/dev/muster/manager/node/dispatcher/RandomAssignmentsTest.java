package dev.muster.manager.node.dispatcher;

import static dev.muster.manager.node.dispatcher.Cluster3.BACK;
import static dev.muster.manager.node.dispatcher.Cluster3.FRONT;
import static dev.muster.manager.node.dispatcher.Cluster3.INGRESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Assignment;
import dev.muster.api.Kind;
import dev.muster.api.NodeState;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.label.IngressLabel;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.Touched;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RandomAssignmentsTest {
    private final Cluster3 cluster = new Cluster3();
    private final ClusterStates.Subscription updates = cluster.log.states().subscribe();
    private final Generations generations = new Generations(0, 7);
    private NetworkTables tables = new NetworkTables(cluster.state());

    /** Random changes, taken at random times: each take leads the agent exactly to what the state says. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void incrementsLeadToTheSameAsTheWhole(long seed) {
        var random = new Random(seed);
        var others = new TreeMap<String, AssignmentFeed>();
        var agents = new TreeMap<String, SortedMap<ItemKey, Assignment>>();
        for (var nodeId : List.of("node1", "node2", "node3")) {
            others.put(nodeId, new AssignmentFeed(nodeId, List.of(), tables, new StopOrder(), generations));
            agents.put(nodeId, new TreeMap<>());
        }
        for (int step = 0; step < 400; step++) {
            randomChange(random, step);
            if (random.nextInt(3) == 0) {
                updates.poll().ifPresent(polled -> {
                    var update = random.nextInt(5) == 0 ? tooMuch(polled) : polled;
                    var changes = TableChanges.of(update);
                    tables = tables.after(update, changes);
                    var concerned = changes.concerned(update.after());
                    others.forEach((nodeId, other) -> {
                        if (concerned.contains(nodeId)) {
                            other.mark(tables, changes);
                        }
                    });
                    for (var network : List.of(
                            TableId.whole(INGRESS),
                            new TableId(INGRESS, true),
                            TableId.whole(FRONT),
                            TableId.whole(BACK))) {
                        assertThat(tables.of(network).rows())
                                .as("seed %d, table of %s", seed, network)
                                .isEqualTo(new NetworkTables(update.after())
                                        .of(network)
                                        .rows());
                    }
                });
                for (var nodeId : others.keySet()) {
                    if (random.nextInt(3) == 0) {
                        others.get(nodeId).hurry();
                        agents.put(
                                nodeId,
                                Cluster3.apply(
                                        agents.get(nodeId), others.get(nodeId).poll()));
                        assertThat(stable(agents.get(nodeId)))
                                .as("seed %d, step %d, %s", seed, step, nodeId)
                                .isEqualTo(stable(AssignmentSets.of(cluster.state(), nodeId)));
                    }
                }
            }
        }
    }

    static ClusterStates.Update tooMuch(ClusterStates.Update update) {
        return new ClusterStates.Update(update.before(), update.after(), Touched.EVERYTHING).listed();
    }

    private void randomChange(Random random, int step) {
        var nodeId = "node" + (1 + random.nextInt(3));
        switch (random.nextInt(9)) {
            case 0 -> {
                int slot = 1 + random.nextInt(9);
                var task = random.nextBoolean()
                        ? Cluster3.webTask("task" + step, slot, nodeId)
                        : Cluster3.databaseTask("task" + step, nodeId);
                cluster.create(task.toBuilder()
                        .setStatus(Cluster3.status(TaskState.TASK_ASSIGNED))
                        .build());
            }
            case 1, 2, 3 -> randomTask(random).ifPresent(id -> cluster.task(id, task -> advance(random, task)));
            case 4 -> randomTask(random).ifPresent(id -> cluster.delete(Kind.KIND_TASK, id));
            case 5 ->
                cluster.node(
                        nodeId,
                        node -> node.getStatusBuilder()
                                .setState(random.nextBoolean() ? NodeState.NODE_DOWN : NodeState.NODE_READY)
                                .setAddress("192.168.7." + random.nextInt(3)));
            case 6 ->
                cluster.node(nodeId, node -> {
                    var network = List.of(INGRESS, FRONT, BACK).get(random.nextInt(3));
                    var kept = node.getAttachmentsList().stream()
                            .filter(attachment -> !attachment.getNetworkId().equals(network))
                            .toList();
                    boolean enters = kept.size() == node.getAttachmentsCount();
                    node.clearAttachments().addAllAttachments(kept);
                    if (enters) {
                        node.addAttachments(Cluster3.attachment(network, "10.0.9." + random.nextInt(200) + "/24"));
                    }
                });
            case 7 ->
                cluster.node(
                        nodeId,
                        node -> node.getSpecBuilder()
                                .getAnnotationsBuilder()
                                .putLabels(IngressLabel.LABEL.key(), String.valueOf(random.nextBoolean())));
            default ->
                cluster.service(
                        "0web",
                        service ->
                                service.getSpecBuilder().getAnnotationsBuilder().setName("web" + random.nextInt(4)));
        }
    }

    private Optional<String> randomTask(Random random) {
        var ids = List.copyOf(cluster.state().tasks().keySet());
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.get(random.nextInt(ids.size())));
    }

    private static void advance(Random random, Task.Builder task) {
        var states = List.of(
                TaskState.TASK_PREPARING,
                TaskState.TASK_RUNNING,
                TaskState.TASK_RUNNING,
                TaskState.TASK_FAILED,
                TaskState.TASK_ORPHANED);
        var next = states.get(random.nextInt(states.size()));
        if (TaskStates.mayObserve(task.getStatus().getState(), next)) {
            task.setStatus(Cluster3.status(next));
            task.getStatusBuilder().getContainerBuilder().setHostname("web" + random.nextInt(4));
        }
        if (random.nextInt(4) == 0 && task.getDesiredState() != TaskState.TASK_REMOVE) {
            task.setDesiredState(random.nextBoolean() ? TaskState.TASK_SHUTDOWN : TaskState.TASK_REMOVE);
        }
    }

    /** Leaves out the fields whose changes are not sent to agents. */
    private static SortedMap<ItemKey, Assignment> stable(SortedMap<ItemKey, Assignment> items) {
        var stable = new TreeMap<ItemKey, Assignment>();
        items.forEach((key, item) -> {
            var builder = item.toBuilder();
            if (item.hasTask()) {
                builder.getTaskBuilder().clearMeta().clearStatus();
            }
            stable.put(key, builder.build());
        });
        return stable;
    }
}
