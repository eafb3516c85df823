package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rollback leads to the version that has worked, and skips those that have failed since. */
class RollbackTargetScenarioTest {
    private static final Duration A_WHILE = Duration.ofMinutes(2);

    private final Simulation cluster = new Simulation(8);
    private final Web web = new Web(cluster);

    @BeforeEach
    void aWorkingVersion() {
        cluster.nodes(2);
        cluster.agents()
                .image("gone", new ToyAgents.Behaviour.IsRejected())
                .image("bad", new ToyAgents.Behaviour.FailsToStart());
        web.create(1, Specs.update(1, Duration.ZERO).setOrder(UpdateConfig.Order.START_FIRST));
        change(spec -> Specs.image(spec, "good"));
    }

    private void change(UnaryOperator<ServiceSpec.Builder> spec) {
        cluster.update("web", spec);
        cluster.run(A_WHILE);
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
        change(spec -> Specs.image(spec, "bad"));
        change(spec -> Specs.image(spec, "gone"));
        aRollbackKeepsTheRunningTask();
    }

    @Test
    void afterAnUpdateThatFindsNoNodeAndAChangeOfItsSettings() {
        change(spec -> {
            spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.labels.no == where");
            return spec;
        });
        change(spec -> spec.setUpdate(spec.getUpdate().toBuilder().setParallelism(2)));
        aRollbackKeepsTheRunningTask();
    }

    @Test
    void aVersionThatHasRunIsNotSkipped() {
        change(spec -> Specs.image(spec, "v2"));
        change(spec -> Specs.image(spec, "gone"));
        cluster.rollBack("web");
        cluster.run(A_WHILE);
        assertThat(web.images()).containsExactly("v2");
    }

    private void scaleAndRollBack() {
        change(spec -> spec.setReplicated(spec.getReplicated().toBuilder().setReplicas(3)));
        cluster.rollBack("web");
        cluster.run(A_WHILE);
    }

    @Test
    void afterAChangeOfReplicasTheImageStays() {
        change(spec -> Specs.image(spec, "v2"));
        scaleAndRollBack();
        assertThat(web.running()).hasSize(1);
        assertThat(web.images()).containsExactly("v2");
    }

    @Test
    void aChangeOfReplicasIsUndoneTogetherWithTheFailedUpdateBeforeIt() {
        change(spec -> Specs.image(spec, "gone"));
        scaleAndRollBack();
        assertThat(web.running()).hasSize(1);
        assertThat(web.images()).containsExactly("good");
    }
}
