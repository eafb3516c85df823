package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.muster.api.Change;
import dev.muster.api.ChangeSet;
import dev.muster.api.StorageOperation;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.WorkVolume;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.simulation.Seeds;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.Touched;
import dev.muster.manager.storage.HostFaults.Fault;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules for data hold in seeded lives, and a bug in each of five rules is found. {@code -Dmuster.seeds=N} runs more. */
@Tag("slow")
class DataSimulationTest {
    private static final int MAX_SEEDS_FOR_BUG = 40;

    static LongStream seeds() {
        return LongStream.range(Seeds.FIRST, Seeds.FIRST + Seeds.count(4));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theRulesHold(long seed) {
        new DataSimulation(seed).run();
    }

    /** A loop that sees another state, or whose decisions are altered. */
    private record Planted(ControlLoop loop, UnaryOperator<ClusterState> seen, Consumer<Change.Builder> altered)
            implements ControlLoop {
        @Override
        public String name() {
            return loop.name();
        }

        @Override
        public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
            var decision = loop.decide(seen.apply(state), now, random, touched);
            var changeSets =
                    decision.changeSets().stream().map(ChangeSet::toBuilder).toList();
            changeSets.forEach(changes -> changes.getChangesBuilderList().forEach(altered));
            return new Decision(
                    changeSets.stream().map(ChangeSet.Builder::build).toList(),
                    decision.nextWakeup(),
                    decision.serviceWakeups());
        }
    }

    private static void assertFound(
            String rule,
            String loopNames,
            UnaryOperator<ClusterState> seen,
            Consumer<Change.Builder> altered,
            Fault... faults) {
        UnaryOperator<ControlLoop> plant =
                loop -> loop.name().matches(loopNames) ? new Planted(loop, seen, altered) : loop;
        assertThat(LongStream.rangeClosed(1, MAX_SEEDS_FOR_BUG)
                        .mapToObj(seed -> catchThrowable(() -> new DataSimulation(seed, plant, List.of(faults)).run()))
                        .filter(Objects::nonNull)
                        .findFirst())
                .hasValueSatisfying(broken -> assertThat(broken).hasMessageContaining(rule));
    }

    @Test
    void aSchedulerThatOverlooksTheTasksOfRemovedServicesIsFound() {
        assertFound(
                SimulatedDisks.ONE_WRITER,
                "scheduler",
                state -> {
                    var seen = new ClusterStateBuilder(state);
                    state.taskQueries()
                            .tasksDesired(TaskState.TASK_REMOVE)
                            .forEach(task -> seen.put(task.toBuilder()
                                    .setStatus(TaskStatus.newBuilder().setState(TaskState.TASK_SHUTDOWN))
                                    .build()));
                    return seen.build();
                },
                _ -> {});
    }

    @Test
    void aRestoreThatDeletesTheNewerStandbyCopyIsFound() {
        assertFound(SimulatedDisks.NEWEST_COPY, "storage-operations", UnaryOperator.identity(), change -> {
            if (change.getObject().getOperation().hasRetire()) {
                change.getObjectBuilder()
                        .getOperationBuilder()
                        .getRetireBuilder()
                        .clearSetAside();
            }
        });
    }

    @Test
    void copiesWithoutANewGenerationAreFound() {
        assertFound(
                SimulatedDisks.NEWEST_COPY,
                "storage-operations",
                UnaryOperator.identity(),
                change -> {
                    if (change.getObject().hasOperation()) {
                        change.getObjectBuilder()
                                .getOperationBuilder()
                                .getVolumesBuilderList()
                                .forEach(WorkVolume.Builder::clearGeneration);
                    }
                },
                Fault.OLD_HOME_DISK);
    }

    @Test
    void aSchedulerThatMixesUpTheHomesOfSlotsIsFound() {
        assertFound(
                SimulatedDisks.OWN_SLOT,
                "scheduler|start",
                state -> {
                    var seen = new ClusterStateBuilder(state);
                    state.volumes().values().stream()
                            .filter(volume -> volume.getName().equals(SimulatedDisks.MEMBERS))
                            .forEach(volume ->
                                    seen.put(volume.toBuilder().setHome("node1").build()));
                    return seen.build();
                },
                _ -> {},
                Fault.LATE_REPORTS);
    }

    @Test
    void aMoveThatDoesNotGetTheImageFirstIsFound() {
        assertFound(SimulatedDisks.REPLACEMENT, "storage-operations", UnaryOperator.identity(), change -> {
            if (change.getObject().getOperation().getStep() == StorageOperation.Step.PREPARING) {
                change.getObjectBuilder().getOperationBuilder().setStep(StorageOperation.Step.COPYING);
            }
        });
    }
}
