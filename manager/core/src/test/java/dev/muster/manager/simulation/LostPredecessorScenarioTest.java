package dev.muster.manager.simulation;

import static dev.muster.manager.simulation.Web.A_WHILE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.ClusterSpec;
import dev.muster.api.NodeState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An old task that has crashed while its successor was being prepared comes back if the update cannot proceed. */
class LostPredecessorScenarioTest {
    private final Simulation cluster = new Simulation(8);
    private final Web web = new Web(cluster);

    /** Leaves the slot with only a new task, which is being prepared on the only node that it can use: node3. */
    private void crashDuringPreparation(UpdateConfig.Order order, long historyLimit) {
        cluster.nodes(3);
        cluster.replace(cluster.state().cluster().orElseThrow().toBuilder()
                .setSpec(ClusterSpec.newBuilder().setTaskHistoryLimit(historyLimit))
                .build());
        cluster.agents().image("v2", new Behaviour.Hangs());
        web.create(1, Specs.update(1, Duration.ZERO).setOrder(order));
        web.change(spec -> Specs.constrained(Specs.image(spec, "v2"), "node.id == node3"));
        cluster.crash(web.running().getFirst());
        cluster.run(A_WHILE);
        assertThat(web.running()).isEmpty();
    }

    private void theUpdateCompletesWhenItCan() {
        cluster.agents().image("v2", new Behaviour.Runs());
        cluster.nodeState("node3", NodeState.NODE_READY);
        cluster.availability("node3", Availability.AVAILABILITY_ACTIVE);
        cluster.run(A_WHILE);
        assertThat(web.images()).containsExactly("v2");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void whenABadUpdateArrivesAtAnyMomentOfAHandover(boolean rollback, boolean hook) {
        for (int millis = 0; millis < 3000; millis += 250) {
            var own = new Simulation(8);
            own.nodes(2);
            own.agents().image("gone", new Behaviour.IsRejected());
            new Web(own).create(1, Specs.update(1, Duration.ZERO));
            own.update("web", spec -> Specs.image(spec, "v2"));
            if (rollback) {
                own.run(A_WHILE);
                own.rollBack("web");
            }
            own.run(Duration.ofMillis(millis));
            own.update("web", spec -> {
                if (hook) {
                    Specs.addPreStart(spec).addCommand("migrate");
                }
                return Specs.image(spec, "gone");
            });
            own.run(A_WHILE);
            assertThat(new Web(own).running())
                    .as("after %d ms: %s", millis, own.tasks("web"))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"STOP_FIRST,5,false", "STOP_FIRST,0,true", "START_FIRST,1,false", "START_FIRST,5,true"})
    void whenTheNewTaskLosesItsNodeAndFindsNoOther(UpdateConfig.Order order, long historyLimit, boolean drained) {
        crashDuringPreparation(order, historyLimit);
        if (drained) {
            cluster.availability("node3", Availability.AVAILABILITY_DRAIN);
        } else {
            cluster.nodeState("node3", NodeState.NODE_DOWN);
        }
        cluster.run(A_WHILE);
        assertThat(web.images()).containsExactly("v1");
        var back = web.running().getFirst().getId();
        cluster.run(A_WHILE);
        assertThat(web.running().getFirst().getId()).isEqualTo(back);
        theUpdateCompletesWhenItCan();
    }

    @ParameterizedTest
    @CsvSource({"STOP_FIRST,0", "STOP_FIRST,1", "START_FIRST,0", "START_FIRST,1"})
    void whenThePreparationFailsAndTheHistoryIsShort(UpdateConfig.Order order, long historyLimit) {
        crashDuringPreparation(order, historyLimit);
        cluster.agents().image("v2", new Behaviour.IsRejected());
        cluster.run(A_WHILE);
        assertThat(web.images()).containsExactly("v1");

        web.change(spec -> Specs.image(spec, "v3"));
        assertThat(cluster.tasks("web")).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_FIRST", "START_FIRST"})
    void whenAFurtherUpdateFailsToo(UpdateConfig.Order order) {
        crashDuringPreparation(order, 5);
        cluster.agents().image("v3", new Behaviour.Hangs());
        web.change(spec -> Specs.image(spec, "v3"));
        cluster.agents().image("v2", new Behaviour.IsRejected());
        cluster.agents().image("v3", new Behaviour.IsRejected());
        cluster.run(A_WHILE);
        assertThat(web.images()).containsExactly("v1");
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_FIRST", "START_FIRST"})
    void whenANodeForTheOldVersionComesOnlyLater(UpdateConfig.Order order) {
        crashDuringPreparation(order, 5);
        cluster.nodeState("node1", NodeState.NODE_DOWN);
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        cluster.nodeState("node3", NodeState.NODE_DOWN);
        cluster.run(A_WHILE);
        cluster.nodeState("node1", NodeState.NODE_READY);
        cluster.run(A_WHILE);
        assertThat(web.images()).containsExactly("v1");
        theUpdateCompletesWhenItCan();
    }
}
