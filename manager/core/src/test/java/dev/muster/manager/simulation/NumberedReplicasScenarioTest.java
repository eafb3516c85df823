package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.volume.ReplicaIdentity;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas with an identity keep their numbers. */
class NumberedReplicasScenarioTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private final Simulation cluster = new Simulation(7);

    private static ServiceSpec.Builder members(long replicas) {
        var spec = Specs.replicated("db", replicas);
        spec.getTaskBuilder().getContainerBuilder().setHostname("db-{{.Task.Slot}}");
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        return spec;
    }

    private List<Long> running() {
        cluster.run(LONG);
        return cluster.tasks("db").stream()
                .filter(TaskStates::runs)
                .map(Task::getSlot)
                .sorted()
                .toList();
    }

    private void crash(long slot) {
        cluster.run(LONG);
        cluster.tasks("db").stream()
                .filter(task -> task.getSlot() == slot && TaskStates.runs(task))
                .forEach(cluster::crash);
        cluster.run(LONG);
    }

    @ParameterizedTest
    @CsvSource({
        "db-{{.Task.Slot}}, true",
        "{{.Service.Name}}-{{- index .Task \"Slot\" }}, true",
        "{{with .Task}}{{.Slot}}{{end}}, true",
        "{{if eq .Task.Slot \"7\"}}first{{end}}, true",
        "{{.Task.Name}}, false",
        "{{.Service.Labels.Slot}}, false",
        "{{.Node.ID}}.Task.Slot, false"
    })
    void anySpellingOfTheSlotGivesAnIdentity(String text, boolean has) {
        for (var container : List.of(
                ContainerSpec.newBuilder().setHostname(text),
                ContainerSpec.newBuilder().addEnv("ID=" + text),
                ContainerSpec.newBuilder().addMounts(Mount.newBuilder().setSource(text)))) {
            assertThat(ReplicaIdentity.has(
                            TaskSpec.newBuilder().setContainer(container).build()))
                    .isEqualTo(has);
        }
    }

    @Test
    void scalingDownRemovesTheHighestSlotsAlthoughALowerOneIsDown() {
        cluster.nodes(3);
        cluster.create(members(5));
        crash(2);

        cluster.scale("db", 3);
        assertThat(running()).containsExactly(1L, 3L);

        cluster.scale("db", 4);
        assertThat(running()).containsExactly(1L, 3L, 4L);
    }

    @Test
    void aRollbackToFewerReplicasBringsBackTheOneThatFailed() {
        cluster.nodes(3);
        cluster.create(members(3));
        cluster.run(LONG);
        cluster.update("db", _ -> Specs.image(members(5), "v2"));
        crash(2);

        cluster.rollBack("db");

        assertThat(running()).containsExactly(1L, 2L, 3L);
    }
}
