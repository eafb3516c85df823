package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Change;
import dev.muster.api.GlobalMode;
import dev.muster.api.ManagerStatus;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.orchestrator.Orchestrators;
import dev.muster.manager.orchestrator.reaper.HistoryReconciler;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Services that want more tasks than a manager has memory for. */
class LargeServicesTest {
    private static final long ABSURD = 3_000_000;
    private static final int SOME_THOUSAND = 5000;

    private final Simulation cluster = new Simulation(4);

    static Stream<ServiceSpec.Builder> absurd() {
        return Stream.of(
                Specs.replicated("a", ABSURD),
                Specs.replicated("b", -1),
                Specs.service("c")
                        .setReplicatedJob(ReplicatedJobMode.newBuilder()
                                .setMaxConcurrent(ABSURD)
                                .setTotalCompletions(ABSURD)));
    }

    @ParameterizedTest
    @MethodSource("absurd")
    void onePassCreatesSomeThousandTasksAndNoServiceWaitsForAnother(ServiceSpec.Builder absurd) {
        cluster.create(absurd);
        var modest = cluster.create(Specs.replicated("modest", 3));
        var job = cluster.create(Specs.service("job").setReplicatedJob(ReplicatedJobMode.getDefaultInstance()));
        var born = Orchestrators.loops().stream()
                .map(loop -> loop.decide(cluster.state(), cluster.now(), new SplittableRandom(1), Touched.EVERYTHING))
                .flatMap(LargeServicesTest::creations)
                .toList();
        assertThat(born).hasSizeBetween(1000, SOME_THOUSAND);
        assertThat(born).filteredOn(modest::equals).hasSize(3);
        assertThat(born).filteredOn(job::equals).hasSize(1);
    }

    @Test
    void allTasksAreThereInTheEnd() {
        cluster.create(Specs.replicated("web", 6000));
        cluster.create(Specs.service("agent").setGlobal(GlobalMode.getDefaultInstance()));
        cluster.run(Duration.ofSeconds(1));
        assertThat(cluster.tasks("web").size()).isEqualTo(6000);
    }

    @Test
    void aFullStateTakesNoMoreTasksAndCanBeScaledDown() {
        var manager = Specs.node("manager").setManagerStatus(ManagerStatus.getDefaultInstance());
        manager.getSpecBuilder().setAvailability(Availability.AVAILABILITY_PAUSE);
        manager.getDescriptionBuilder().setHeapBytes(128L << 20);
        cluster.put(manager.build());
        cluster.create(Specs.replicated("web", ABSURD));
        cluster.run(Duration.ofMinutes(1));
        assertThat(cluster.tasks("web").size()).isBetween(1000, 6000);
        assertThat(cluster.state().heapBytes()).isLessThan(14L << 20);
        cluster.scale("web", 2);
        cluster.run(Duration.ofMinutes(1));
        assertThat(cluster.tasks("web")).hasSize(2);
    }

    @Test
    void ofALargeServiceThatFailsAsAWholeFewerTriesAreKept() {
        var spec = Specs.replicated("web", 500);
        spec.getTaskBuilder().setRestart(Specs.restart(RestartPolicy.Condition.ANY, Duration.ZERO, 1000));
        var service = cluster.create(spec);
        var state = new ClusterStateBuilder(cluster.state());
        for (int i = 0; i < 500 * 30; i++) {
            state.put(Task.newBuilder()
                    .setId("task" + i)
                    .setServiceId(service)
                    .setSlot(1 + i % 500)
                    .setDesiredState(TaskState.TASK_SHUTDOWN)
                    .setStatus(TaskStatus.newBuilder().setState(TaskState.TASK_FAILED))
                    .build());
        }
        var decision = new HistoryReconciler()
                .decide(state.build(), cluster.now(), new SplittableRandom(1), Touched.EVERYTHING);
        assertThat(decision.changeSets().stream()
                        .mapToInt(changeSet -> changeSet.getChangesCount())
                        .sum())
                .as("twenty tries and a living one stay in each slot")
                .isEqualTo(500 * (30 - 21));
    }

    private static Stream<String> creations(Decision decision) {
        return decision.changeSets().stream()
                .flatMap(changeSet -> changeSet.getChangesList().stream())
                .filter(change -> change.getAction() == Change.Action.CREATE
                        && change.getObject().hasTask())
                .map(change -> change.getObject().getTask().getServiceId());
    }
}
