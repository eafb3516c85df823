package dev.muster.manager.orchestrator.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ChangeSet;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.TaskState;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StartReconcilerTest {
    private final Simulation cluster = new Simulation(6);

    /** It is to be removed, which may take several tries while its node reports: it must not start meanwhile. */
    @Test
    void aTaskOfAJobsEarlierIterationDoesNotStart() {
        cluster.nodes(1);
        cluster.agents().image("bad", new Behaviour.FailsToStart());
        cluster.create(
                Specs.image(Specs.service("job").setReplicatedJob(ReplicatedJobMode.getDefaultInstance()), "bad"));
        cluster.run(Duration.ofSeconds(2));
        assertThat(cluster.tasks("job"))
                .filteredOn(task -> task.getDesiredState() == TaskState.TASK_READY)
                .as("waits for its restart")
                .hasSize(1);
        assertThat(startedInAMinute()).hasSize(1);

        cluster.update("job", spec -> {
            spec.getTaskBuilder().setForceUpdate(1);
            return spec;
        });
        assertThat(startedInAMinute()).isEmpty();
    }

    private List<ChangeSet> startedInAMinute() {
        var later = cluster.now().plus(Duration.ofMinutes(1));
        return new StartReconciler()
                .decide(cluster.state(), later, new SplittableRandom(1), Touched.EVERYTHING)
                .changeSets();
    }
}
