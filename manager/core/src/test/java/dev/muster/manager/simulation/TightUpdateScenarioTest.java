package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Updates where the cluster has no room for an old and a new task side by side, or not for all tasks. */
class TightUpdateScenarioTest {
    private final Simulation cluster = new Simulation(6);
    private final Web web = new Web(cluster);

    @BeforeEach
    void threeNodes() {
        cluster.nodes(3);
    }

    static Stream<Named<UnaryOperator<ServiceSpec.Builder>>> tight() {
        return Stream.of(
                Named.of("replicas per node", spec -> {
                    spec.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1);
                    return spec;
                }),
                Named.of("host port", spec -> {
                    Specs.publishedOnHost(spec, 80, 8099);
                    return spec;
                }),
                Named.of("memory", spec -> {
                    Specs.reservations(spec).setMemoryBytes(5L << 30);
                    return spec;
                }),
                Named.of("cpus", spec -> {
                    Specs.reservations(spec).setNanoCpus(2_100_000_000L);
                    return spec;
                }));
    }

    /** A stopping task keeps its ports and reservations, but does not count as a replica. */
    static Stream<Named<UnaryOperator<ServiceSpec.Builder>>> heldWhileStopping() {
        return tight().filter(limit -> !limit.getName().equals("replicas per node"));
    }

    @ParameterizedTest
    @MethodSource("tight")
    void theOldTaskStopsFirstWhereTheNewOneHasNoOtherPlace(UnaryOperator<ServiceSpec.Builder> tight) {
        cluster.create(tight.apply(Specs.replicated("web", 3).setUpdate(startFirst())));
        cluster.run(Duration.ofSeconds(5));
        cluster.always(() -> assertThat(web.running()).hasSizeGreaterThanOrEqualTo(2));
        web.updateTo("v2");
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
    }

    @ParameterizedTest
    @MethodSource("tight")
    void globalServicesToo(UnaryOperator<ServiceSpec.Builder> tight) {
        cluster.create(tight.apply(Specs.global("web").setUpdate(startFirst())));
        cluster.run(Duration.ofSeconds(5));
        web.updateTo("v2");
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
    }

    @ParameterizedTest
    @MethodSource("heldWhileStopping")
    void theSuccessorOfAWaitingTaskWaitsForTheTaskThatStillStops(UnaryOperator<ServiceSpec.Builder> tight) {
        replaceSlowly(tight);

        web.updateTo("v2");

        assertThat(web.images()).containsExactly("v2");
    }

    @ParameterizedTest
    @MethodSource("heldWhileStopping")
    void itAlsoWaitsIfTheWaitingTaskFails(UnaryOperator<ServiceSpec.Builder> tight) {
        replaceSlowly(tight);
        var waiting = cluster.state()
                .taskQueries()
                .tasksDesired(TaskState.TASK_READY)
                .iterator()
                .next();
        cluster.agents().image("v2", new Behaviour.Hangs());
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofSeconds(1));

        cluster.crash(waiting);
        cluster.agents().image("v2", new Behaviour.Runs());
        cluster.run(Web.LONG);

        assertThat(web.images()).containsExactly("v2");
    }

    /** Leaves one task stopping and its replacement waiting. From then on, two tasks must never run together. */
    private void replaceSlowly(UnaryOperator<ServiceSpec.Builder> tight) {
        cluster.removeNode("node2");
        cluster.removeNode("node3");
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(30));
        cluster.create(tight.apply(Specs.global("web").setUpdate(startFirst())));
        cluster.run(Duration.ofSeconds(5));
        cluster.replace(
                web.running().getFirst().toBuilder().setReplaceRequested(true).build());
        cluster.run(Duration.ofSeconds(1));
        cluster.always(() -> assertThat(cluster.tasks("web").stream()
                        .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                        .count())
                .as("running tasks")
                .isLessThan(2));
    }

    @Test
    void aPlaceThatIsTakenMeanwhileIsMadeByTheOldTask() {
        cluster.create(limited(Specs.replicated("web", 2).setUpdate(startFirst())));
        cluster.run(Duration.ofSeconds(5));
        cluster.agents().image("v2", new Behaviour.Hangs());
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofSeconds(5));
        // The third node had a place for the first new task; it is gone before that runs.
        var third = cluster.tasks("web").stream()
                .filter(task -> task.getRevision() == 2)
                .findFirst()
                .orElseThrow()
                .getNodeId();
        cluster.agents().image("v2", new Behaviour.Runs());
        cluster.availability(third, Availability.AVAILABILITY_DRAIN);
        cluster.run(Web.LONG);
        assertThat(web.images()).containsExactly("v2", "v2");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
    }

    @ParameterizedTest
    @MethodSource("orders")
    void aTaskWithoutANodeDoesNotHoldTheOthersUp(UpdateConfig.Order order) {
        cluster.create(limited(Specs.replicated("web", 3)
                .setUpdate(Specs.update(1, Duration.ZERO).setOrder(order))));
        cluster.run(Duration.ofSeconds(5));
        cluster.availability("node2", Availability.AVAILABILITY_DRAIN);
        cluster.run(Web.LONG);
        assertThat(web.images()).containsExactly("v1", "v1");
        cluster.always(() -> assertThat(web.running()).isNotEmpty());
        web.updateTo("v2");
        assertThat(web.images()).containsExactly("v2", "v2");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.UPDATING);
        cluster.availability("node2", Availability.AVAILABILITY_ACTIVE);
        cluster.run(Duration.ofSeconds(10));
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
    }

    static Stream<UpdateConfig.Order> orders() {
        return Stream.of(UpdateConfig.Order.STOP_FIRST, UpdateConfig.Order.START_FIRST);
    }

    @Test
    void anUpdateThatFitsNowhereStopsNoTask() {
        cluster.create(Specs.replicated("web", 3).setUpdate(startFirst()));
        cluster.run(Duration.ofSeconds(5));
        cluster.update("web", spec -> {
            Specs.reservations(spec).setMemoryBytes(9L << 30);
            return spec;
        });
        cluster.run(Web.LONG);
        assertThat(web.running()).hasSize(3);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.UPDATING);
    }

    private static ServiceSpec.Builder limited(ServiceSpec.Builder spec) {
        spec.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1);
        return spec;
    }

    private static UpdateConfig.Builder startFirst() {
        return Specs.update(1, Duration.ZERO).setOrder(UpdateConfig.Order.START_FIRST);
    }
}
