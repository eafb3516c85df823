package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.GlobalJobMode;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two amd64 nodes, and an arm64 node that joins them. */
class MixedClusterScenarioTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private final Simulation cluster = new Simulation(5);

    @BeforeEach
    void twoNodes() {
        cluster.nodes(2);
    }

    private void joinArm() {
        var node = Specs.node("arm");
        node.getDescriptionBuilder().getPlatformBuilder().setArchitecture("aarch64");
        cluster.put(node.build());
    }

    /** The node of each task that is wanted, with the reason if it does not run. */
    private List<String> settled(String service) {
        cluster.run(LONG);
        return cluster.tasks(service).stream()
                .filter(SlotTasks::alive)
                .map(task -> (task.getNodeId() + " " + task.getStatus().getErr()).strip())
                .sorted()
                .toList();
    }

    @Test
    void replicasWaitForANodeOfTheirPlatformAndFollowAChangeOfIt() {
        cluster.create(Specs.builtFor(Specs.replicated("web", 2), "arm64"));
        assertThat(settled("web"))
                .hasSize(2)
                .allMatch(line -> line.endsWith("is for linux/arm64, not for linux/amd64"));

        joinArm();
        assertThat(settled("web")).containsExactly("arm", "arm");

        cluster.update("web", spec -> Specs.builtFor(spec, "amd64"));
        assertThat(settled("web")).containsExactly("node1", "node2");
    }

    @Test
    void aGlobalServiceRunsWhereItsImageHasAPlatform() {
        joinArm();
        cluster.create(Specs.builtFor(Specs.global("agent"), "amd64"));
        assertThat(settled("agent")).containsExactly("node1", "node2");

        cluster.update("agent", spec -> Specs.builtFor(Specs.image(spec, "v2"), "amd64", "arm64"));
        assertThat(settled("agent")).containsExactly("arm", "node1", "node2");

        cluster.update("agent", spec -> Specs.builtFor(Specs.image(spec, "v3"), "arm64"));
        assertThat(settled("agent")).containsExactly("arm");
        assertThat(cluster.service("agent").getUpdateStatus().getState()).isEqualTo(UpdateStatus.State.COMPLETED);
    }

    @Test
    void aGlobalServiceThatNoNodeCanRunSaysSoUntilOneJoins() {
        cluster.create(Specs.builtFor(Specs.global("agent"), "arm64"));
        assertThat(settled("agent")).hasSize(2).allMatch(line -> line.contains("unsupported platform"));

        joinArm();
        assertThat(settled("agent")).containsExactly("arm");
    }

    @Test
    void anUpdateToAnImageThatNoNodeCanRunStopsNothing() {
        cluster.create(Specs.builtFor(Specs.global("agent"), "amd64"));
        cluster.run(LONG);

        cluster.update("agent", spec -> Specs.builtFor(Specs.image(spec, "v2"), "arm64"));

        assertThat(settled("agent")).contains("node1", "node2").anyMatch(line -> line.contains("unsupported platform"));
        assertThat(cluster.service("agent").getUpdateStatus().getState()).isNotEqualTo(UpdateStatus.State.COMPLETED);
    }

    @Test
    void aGlobalJobIsCompleteWithoutTheNodesThatCannotRunIt() {
        joinArm();
        cluster.agents().image("batch", new Behaviour.Ends(Duration.ofSeconds(4), TaskState.TASK_COMPLETE));
        var job = Specs.service("job").setGlobalJob(GlobalJobMode.getDefaultInstance());
        cluster.create(Specs.builtFor(Specs.image(job, "batch"), "arm64"));
        cluster.run(LONG);

        assertThat(cluster.tasks("job"))
                .allMatch(task -> task.getStatus().getState() == TaskState.TASK_COMPLETE)
                .extracting(Task::getNodeId)
                .containsExactly("arm");
    }
}
