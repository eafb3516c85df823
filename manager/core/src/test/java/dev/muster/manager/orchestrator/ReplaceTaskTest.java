package dev.muster.manager.orchestrator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.placement.ReplaceRule;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.query.SlotNames;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A user's request to replace a task, with all loops. */
class ReplaceTaskTest {
    private final Simulation cluster = new Simulation(1);

    private List<Task> active() {
        return cluster.tasks("web").stream().filter(TaskStates::active).toList();
    }

    private long running() {
        return cluster.tasks("web").stream().filter(TaskStates::up).count();
    }

    private void replacesOnlyOneOfTwo(ServiceSpec.Builder spec, int least, int most) {
        cluster.nodes(2);
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(5));
        Task old = active().getFirst();
        Task other = active().getLast();
        cluster.always(() -> assertThat(running()).isBetween((long) least, (long) most));

        cluster.replace(old.toBuilder().setReplaceRequested(true).build());
        cluster.run(Duration.ofSeconds(3));

        assertThat(active()).hasSize(2).contains(other).allMatch(TaskStates::up);
        Task next = SlotNames.current(cluster.state(), SlotNames.of(cluster.state(), old))
                .orElseThrow();
        assertThat(next.getReplaces()).isEqualTo(old.getId());
        assertThat(next.getRestarts().getTotal()).isZero();
        assertThat(next.getFailuresList()).isEmpty();
        assertThat(ReplaceRule.refusal(
                                cluster.state(),
                                cluster.state().task(old.getId()).orElseThrow())
                        .orElseThrow())
                .startsWith("has ended");
    }

    @Test
    void stopsFirstWhateverTheRestartPolicyIs() {
        var spec = Specs.replicated("web", 2);
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        replacesOnlyOneOfTwo(spec, 1, 2);
    }

    @Test
    void startsFirstIfUpdatesDo() {
        var spec = Specs.replicated("web", 2);
        spec.getUpdateBuilder().setOrder(UpdateConfig.Order.START_FIRST);
        replacesOnlyOneOfTwo(spec, 2, 3);
    }

    @Test
    void replacesTheTaskOfAGlobalServiceOnItsNode() {
        replacesOnlyOneOfTwo(Specs.global("web"), 1, 2);
    }

    @Test
    void aTaskThatReplacesAWaitingOneWaitsForTheSameTask() {
        cluster.nodes(1);
        cluster.agents().times(Duration.ZERO, Duration.ofSeconds(30));
        cluster.create(Specs.replicated("web", 1));
        cluster.run(Duration.ofSeconds(5));
        Task stopping = active().getFirst();
        cluster.update("web", spec -> Specs.image(spec, "web:2"));
        cluster.run(Duration.ofSeconds(3));
        Task waiting = active().getFirst();
        assertThat(waiting.getReplaces()).isEqualTo(stopping.getId());

        cluster.replace(waiting.toBuilder().setReplaceRequested(true).build());
        cluster.run(Duration.ofSeconds(3));

        assertThat(active()).singleElement().satisfies(next -> {
            assertThat(next.getId()).isNotEqualTo(waiting.getId());
            assertThat(next.getReplaces()).isEqualTo(stopping.getId());
        });
        cluster.run(Duration.ofMinutes(1));
        assertThat(active()).singleElement().matches(TaskStates::up);
    }
}
