package dev.muster.manager.simulation;

import static dev.muster.manager.simulation.Web.A_WHILE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rollback leads to the version that has worked, and skips those that have failed since. */
class RollbackTargetScenarioTest {
    private final Simulation cluster = new Simulation(8);
    private final Web web = new Web(cluster);

    @BeforeEach
    void aWorkingVersion() {
        cluster.nodes(2);
        cluster.agents().image("gone", new Behaviour.IsRejected()).image("bad", new Behaviour.FailsToStart());
        web.create(1, Specs.update(1, Duration.ZERO).setOrder(UpdateConfig.Order.START_FIRST));
        web.change(spec -> Specs.image(spec, "good"));
    }

    private void aRollbackKeepsTheRunningTask() {
        var before = web.running().getFirst().getId();
        cluster.rollBack("web");
        cluster.run(A_WHILE);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
        assertThat(web.running()).singleElement().matches(task -> task.getId().equals(before));
        assertThat(web.images()).containsExactly("good");
    }

    @Test
    void afterTwoFailedUpdates() {
        web.change(spec -> Specs.image(spec, "bad"));
        web.change(spec -> Specs.image(spec, "gone"));
        aRollbackKeepsTheRunningTask();
    }

    @Test
    void afterAnUpdateThatFindsNoNodeAndAChangeOfItsSettings() {
        web.change(spec -> {
            spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.labels.no == where");
            return spec;
        });
        web.change(spec -> spec.setUpdate(spec.getUpdate().toBuilder().setParallelism(2)));
        aRollbackKeepsTheRunningTask();
    }

    @Test
    void aVersionThatHasRunIsNotSkipped() {
        web.change(spec -> Specs.image(spec, "v2"));
        web.change(spec -> Specs.image(spec, "gone"));
        cluster.rollBack("web");
        cluster.run(A_WHILE);
        assertThat(web.images()).containsExactly("v2");
    }

    private void scaleAndRollBack() {
        web.change(spec -> spec.setReplicated(spec.getReplicated().toBuilder().setReplicas(3)));
        cluster.rollBack("web");
        cluster.run(A_WHILE);
    }

    @Test
    void afterAChangeOfReplicasTheImageStays() {
        web.change(spec -> Specs.image(spec, "v2"));
        scaleAndRollBack();
        assertThat(web.running()).hasSize(1);
        assertThat(web.images()).containsExactly("v2");
    }

    @Test
    void aChangeOfReplicasIsUndoneTogetherWithTheFailedUpdateBeforeIt() {
        web.change(spec -> Specs.image(spec, "gone"));
        scaleAndRollBack();
        assertThat(web.running()).hasSize(1);
        assertThat(web.images()).containsExactly("good");
    }
}
