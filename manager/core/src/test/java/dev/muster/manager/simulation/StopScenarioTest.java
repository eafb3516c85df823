package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Dependency;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Stopped;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services that are stopped and started again. */
class StopScenarioTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private final Simulation cluster = new Simulation(5);

    @BeforeEach
    void threeNodes() {
        cluster.nodes(3);
    }

    private static ServiceSpec.Builder web(boolean global) {
        return global ? Specs.global("web") : Specs.replicated("web", 3);
    }

    private void stop(String name) {
        cluster.replace(cluster.service(name).toBuilder()
                .setStopped(Stopped.getDefaultInstance())
                .build());
    }

    private void start(String name) {
        cluster.replace(cluster.service(name).toBuilder().clearStopped().build());
    }

    private List<Task> running(String name) {
        return cluster.tasks(name).stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING && SlotTasks.alive(task))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void staysStoppedThroughAnUpdateAndANewLeaderAndStartsWithTheNewSpec(boolean global) {
        cluster.create(web(global));
        cluster.run(LONG);
        cluster.crash(running("web").getFirst());
        stop("web");
        cluster.race();
        cluster.changeLeader();
        cluster.run(LONG);
        assertThat(cluster.tasks("web")).isEmpty();

        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(LONG);
        assertThat(cluster.tasks("web")).isEmpty();
        assertThat(cluster.service("web").hasUpdateStatus()).isFalse();

        start("web");
        cluster.run(LONG);
        assertThat(running("web"))
                .extracting(task ->
                        cluster.state().revision(task).getTask().getContainer().getImage())
                .containsExactly("v2", "v2", "v2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuickStartWaitsForTheTasksThatStillStop(boolean global) {
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(8));
        cluster.create(web(global));
        cluster.run(LONG);
        cluster.always(() -> assertThat(cluster.tasks("web"))
                .filteredOn(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .hasSizeLessThanOrEqualTo(3));
        stop("web");
        cluster.run(Duration.ofSeconds(1));
        assertThat(running("web")).isEmpty();
        start("web");
        cluster.run(LONG);
        assertThat(running("web")).hasSize(3);
    }

    @Test
    void newTasksWaitForAStoppedDependencyAndRunningOnesStay() {
        cluster.create(Specs.replicated("db", 1));
        cluster.create(Specs.replicated("web", 1)
                .addDependencies(Dependency.newBuilder().setService("db")));
        cluster.run(LONG);
        stop("db");
        cluster.scale("web", 2);
        cluster.run(LONG);
        assertThat(cluster.tasks("web"))
                .filteredOn(TaskStates::active)
                .extracting(task -> task.getStatus().getErr())
                .containsExactlyInAnyOrder("", "waits for db to be started: it is stopped");

        start("db");
        cluster.run(LONG);
        assertThat(running("web")).hasSize(2);
    }
}
