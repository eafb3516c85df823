package dev.muster.manager.node.dispatcher;

import static dev.muster.manager.node.dispatcher.Cluster3.FRONT;
import static dev.muster.manager.node.dispatcher.Cluster3.INGRESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Task;
import dev.muster.api.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** In which order a stop reaches the nodes. */
class StopOrderTest {
    private final DispatcherFixture fixture = new DispatcherFixture();
    private final Cluster3 cluster = fixture.cluster;

    @Test
    void aTaskStopsWhenEveryNodeHasStoppedSendingToIt() {
        var own = fixture.agent("node1");
        var other = fixture.agent("node2");
        var ingressOnly = fixture.agent("node3");

        cluster.task("web1", task -> task.setDesiredState(TaskState.TASK_SHUTDOWN));
        own.take();
        other.take();
        ingressOnly.take();

        assertThat(own.serving(FRONT, "web1")).isFalse();
        assertThat(other.serving(FRONT, "web1")).isFalse();
        assertThat(ingressOnly.serving(INGRESS, "web1")).isFalse();
        assertThat(own.desired("web1")).as("nobody has confirmed").isEqualTo(TaskState.TASK_RUNNING);

        own.acknowledge();
        other.acknowledge();
        own.take();
        assertThat(own.desired("web1")).as("one routes to it still").isEqualTo(TaskState.TASK_RUNNING);

        ingressOnly.acknowledge();
        own.take();
        assertThat(own.desired("web1")).isEqualTo(TaskState.TASK_SHUTDOWN);
        assertThat(own.last).hasSize(1);
        assertThat(own.last.getFirst().getChangesList()).hasSize(1);
    }

    @Test
    void aNodeThatDoesNotConfirmHoldsAStopUpForABoundedTime() {
        var own = fixture.agent("node1");
        var hanging = fixture.agent("node2");
        cluster.task("web1", task -> task.setDesiredState(TaskState.TASK_SHUTDOWN));
        own.take();
        own.acknowledge();

        fixture.pass(StopOrder.BOUND.minusMillis(1));
        own.take();
        assertThat(own.desired("web1")).isEqualTo(TaskState.TASK_RUNNING);

        fixture.pass(Duration.ofMillis(1));
        own.take();
        assertThat(own.desired("web1")).isEqualTo(TaskState.TASK_SHUTDOWN);
        assertThat(hanging.serving(FRONT, "web1")).as("it never took it").isTrue();
    }

    @Test
    void aStopThatWaitsDelaysNothingElseOfItsNode() {
        var own = fixture.agent("node2");
        var hanging = fixture.agent("node1");
        cluster.task("web2", task -> task.setDesiredState(TaskState.TASK_SHUTDOWN));
        cluster.create(Cluster3.webTask("web3", 3, "node2").toBuilder()
                .setDesiredState(TaskState.TASK_READY)
                .setStatus(Cluster3.status(TaskState.TASK_ASSIGNED))
                .build());
        own.take();
        assertThat(own.desired("web2")).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(own.desired("web3")).isEqualTo(TaskState.TASK_READY);

        cluster.task("web3", task -> task.setDesiredState(TaskState.TASK_RUNNING));
        own.take();
        assertThat(own.desired("web3")).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(own.desired("web2")).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(hanging.feed.confirmed(cluster.state().version())).isFalse();
    }

    @Test
    void tasksOfOneChangeWaitSideBySide() {
        var one = fixture.agent("node1");
        var two = fixture.agent("node2");
        cluster.propose(Cluster3.changes().update(stopping("web1")).update(stopping("web2")));
        one.take();
        two.take();
        one.acknowledge();
        two.acknowledge();
        one.take();
        two.take();

        assertThat(one.desired("web1")).isEqualTo(TaskState.TASK_SHUTDOWN);
        assertThat(two.desired("web2")).isEqualTo(TaskState.TASK_SHUTDOWN);
    }

    @Test
    void aNodeThatHasGoneIsNotWaitedFor() {
        var own = fixture.agent("node1");
        var other = fixture.agent("node2");
        other.feed.close();
        cluster.task("web1", task -> task.setDesiredState(TaskState.TASK_SHUTDOWN));
        own.take();
        own.acknowledge();
        own.take();

        assertThat(own.desired("web1")).isEqualTo(TaskState.TASK_SHUTDOWN);
    }

    @Test
    void aTaskThatServesNothingStopsAtOnce() {
        cluster.create(Cluster3.webTask("web3", 3, "node1").toBuilder()
                .setStatus(Cluster3.status(TaskState.TASK_STARTING))
                .build());
        var own = fixture.agent("node1");
        var _ = fixture.agent("node2");
        cluster.task("web3", task -> task.setDesiredState(TaskState.TASK_SHUTDOWN));
        own.take();

        assertThat(own.desired("web3")).isEqualTo(TaskState.TASK_SHUTDOWN);
    }

    /** A service whose tasks are told to stop together, in a network that all nodes are in. */
    @Test
    void aConfirmationCostsTheSameHoweverManyNodesThereAre() {
        int nodes = 200;
        for (int number = 4; number <= nodes; number++) {
            cluster.create(Cluster3.node(number, List.of(Cluster3.attachment(FRONT, "10.0.1." + number + "/24"))));
        }
        var listeners = new TreeMap<String, CountingListener>();
        cluster.state().nodes().keySet().forEach(nodeId -> listeners.put(nodeId, new CountingListener()));
        var updates = cluster.log.states().subscribe();
        cluster.propose(Cluster3.changes().update(stopping("web1")).update(stopping("web2")));
        var order = new StopOrder();
        assertThat(order.begin(updates.poll().orElseThrow(), nodeId -> Optional.ofNullable(listeners.get(nodeId)), 0))
                .as("who has to hear of it")
                .isEqualTo(listeners.keySet());

        long version = cluster.state().version();
        listeners.forEach((nodeId, listener) -> {
            assertThat(order.release(0)).as("%s has not confirmed", nodeId).isEmpty();
            listener.confirmed = version;
            order.confirmed(listener, version);
        });
        assertThat(order.release(0)).containsExactly("node1", "node2");
        assertThat(order.holds("web1")).isFalse();
        assertThat(listeners.values())
                .as("how often each was asked: once for each network of the tasks")
                .allMatch(listener -> listener.asked <= 2);
    }

    private static final class CountingListener implements StopOrder.Listener {
        private long confirmed = -1;
        private int asked;

        @Override
        public boolean confirmed(long version) {
            asked++;
            return confirmed >= version;
        }
    }

    private Task stopping(String taskId) {
        return cluster.state().task(taskId).orElseThrow().toBuilder()
                .setDesiredState(TaskState.TASK_SHUTDOWN)
                .build();
    }
}
