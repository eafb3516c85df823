package dev.muster.manager.simulation;

import static dev.muster.manager.simulation.Web.A_WHILE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Network;
import dev.muster.api.NodeState;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.state.query.Counts;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An old task stops only when its successor is prepared, and an update is complete only when its tasks run. */
class PreparedUpdateScenarioTest {
    private static final String TIGHT = "dev.muster.manager.simulation.TightUpdateScenarioTest#tight";
    private static final String NOWHERE = "node.labels.no == where";

    private final Simulation cluster = new Simulation(8);
    private final Web web = new Web(cluster);

    @BeforeEach
    void threeNodes() {
        cluster.nodes(3);
        cluster.agents()
                .image("gone", new Behaviour.IsRejected())
                .image("bad", new Behaviour.FailsToStart())
                .image("stuck", new Behaviour.Hangs());
    }

    private static UpdateConfig.Builder oneByOne() {
        return Specs.update(1, Duration.ZERO);
    }

    private List<String> ids() {
        return web.running().stream().map(Task::getId).toList();
    }

    private static ServiceSpec.Builder hostPort(ServiceSpec.Builder spec, int port) {
        spec.getEndpointBuilder()
                .clearPorts()
                .addPorts(PortConfig.newBuilder()
                        .setTargetPort(80)
                        .setPublishedPort(port)
                        .setPublishMode(PublishMode.PUBLISH_HOST));
        return spec;
    }

    @ParameterizedTest
    @MethodSource(TIGHT)
    void aVersionThatCannotBePreparedCostsNoTaskAndAGoodOneGoesThrough(UnaryOperator<ServiceSpec.Builder> tight) {
        cluster.create(tight.apply(Specs.replicated("web", 3).setUpdate(oneByOne())));
        cluster.run(A_WHILE);
        var before = ids();
        web.change(spec -> Specs.image(spec, "gone"));
        assertThat(web.status()).isEqualTo(UpdateStatus.State.PAUSED);
        assertThat(ids()).isEqualTo(before);

        cluster.always(() -> assertThat(cluster.tasks("web"))
                .filteredOn(task -> List.of(TaskState.TASK_STARTING, TaskState.TASK_RUNNING)
                        .contains(task.getStatus().getState()))
                .hasSizeGreaterThanOrEqualTo(2)
                .extracting(Task::getSlot)
                .doesNotHaveDuplicates());
        web.change(spec -> Specs.image(spec, "v2"));
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
    }

    @ParameterizedTest
    @MethodSource(TIGHT)
    void globalServicesToo(UnaryOperator<ServiceSpec.Builder> tight) {
        cluster.create(tight.apply(Specs.global("web").setUpdate(oneByOne())));
        cluster.run(A_WHILE);
        var before = ids();
        web.change(spec -> Specs.image(spec, "gone"));
        assertThat(ids()).isEqualTo(before);
        assertThat(Counts.of(cluster.state(), cluster.service("web")).getDesired())
                .isEqualTo(3);
        web.change(spec -> Specs.image(spec, "v2"));
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2})
    void theTasksStaySpread(long parallelism) {
        web.create(6, Specs.update(parallelism, Duration.ZERO));
        var before = web.running().stream().map(Task::getNodeId).toList();
        web.change(spec -> Specs.image(spec, "v2"));
        assertThat(web.running()).extracting(Task::getNodeId).containsExactlyInAnyOrderElementsOf(before);
        // The old node only breaks a tie, so slots that are all placed in one pass may trade their nodes.
        if (parallelism > 0) {
            assertThat(web.running()).extracting(Task::getNodeId).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_FIRST", "START_FIRST"})
    void aConstraintThatNoNodeMeetsCostsNoTaskAndIsRolledBack(UpdateConfig.Order order) {
        web.create(2, oneByOne().setOrder(order));
        var before = ids();
        cluster.always(() -> assertThat(ids()).isEqualTo(before));
        web.change(spec -> Specs.constrained(spec, NOWHERE));
        assertThat(web.status()).isEqualTo(UpdateStatus.State.UPDATING);
        cluster.rollBack("web");
        cluster.run(A_WHILE);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
        assertThat(cluster.tasks("web"))
                .filteredOn(task -> task.getDesiredState() != TaskState.TASK_SHUTDOWN)
                .hasSize(2)
                .noneMatch(Task::hasStopsFirstSince);
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_FIRST", "START_FIRST"})
    void oldTasksThatCrashOrAreDrainedComeBackWhileTheNewVersionCannotRun(UpdateConfig.Order order) {
        web.create(2, oneByOne().setOrder(order));
        for (var broken : List.<UnaryOperator<ServiceSpec.Builder>>of(
                spec -> Specs.image(spec, "gone"), spec -> Specs.constrained(Specs.image(spec, "v2"), NOWHERE))) {
            web.change(broken);
            var status = web.status();
            web.running().forEach(cluster::crash);
            cluster.run(A_WHILE);
            assertThat(web.images()).containsExactly("v1", "v1");
            var node = web.running().getFirst().getNodeId();
            cluster.availability(node, Availability.AVAILABILITY_DRAIN);
            cluster.run(A_WHILE.multipliedBy(2));
            assertThat(web.images()).containsExactly("v1", "v1");
            assertThat(web.running()).noneMatch(task -> task.getNodeId().equals(node));
            assertThat(web.status()).isEqualTo(status);
            cluster.availability(node, Availability.AVAILABILITY_ACTIVE);
        }
    }

    @ParameterizedTest
    @CsvSource({"STOP_FIRST,true", "STOP_FIRST,false", "START_FIRST,true", "START_FIRST,false"})
    void anOldTaskThatIsLostDuringAPreparationComesBackWhenThatFails(UpdateConfig.Order order, boolean crashes) {
        web.create(1, oneByOne().setOrder(order));
        web.change(spec -> Specs.image(spec, "stuck"));
        var old = web.running().getFirst();
        if (crashes) {
            cluster.crash(old);
        } else {
            cluster.nodeState(old.getNodeId(), NodeState.NODE_DOWN);
        }
        cluster.run(A_WHILE);
        cluster.agents().image("stuck", new Behaviour.IsRejected());
        cluster.run(A_WHILE);
        assertThat(web.images()).containsExactly("v1");
        assertThat(ids()).doesNotContain(old.getId());
        assertThat(web.status()).isEqualTo(UpdateStatus.State.PAUSED);

        web.change(spec -> Specs.image(spec, "v2"));
        assertThat(web.images()).containsExactly("v2");
    }

    @Test
    void aFailedPreparationDoesNotBringBackATaskThatMustNotBeRestarted() {
        var spec = Specs.replicated("web", 1).setUpdate(oneByOne());
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        cluster.create(spec);
        cluster.run(A_WHILE);
        web.change(next -> Specs.image(next, "stuck"));
        cluster.crash(web.running().getFirst());
        cluster.run(A_WHILE);
        cluster.agents().image("stuck", new Behaviour.IsRejected());
        cluster.run(A_WHILE);
        assertThat(web.running()).isEmpty();
    }

    @Test
    void aSlowPreparationDoesNotUseUpTheTimeForStopping() {
        web.create(1, oneByOne());
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(8));
        web.change(spec -> Specs.image(spec, "stuck"));
        assertThat(web.images()).containsExactly("v1");
        cluster.agents().image("stuck", new Behaviour.Runs());
        cluster.trace().restart(cluster.now());
        cluster.run(A_WHILE);
        assertThat(cluster.trace().text()).startsWith("""
              0 s  web.1a to be shutdown
              8 s  web.1a is shutdown
              8 s  web.1b to be running
            """);
    }

    @Test
    void theNodesOfTheNextBatchPullAhead() {
        web.create(6, Specs.update(2, Duration.ZERO));
        web.change(spec -> Specs.image(spec, "stuck"));
        assertThat(web.running()).extracting(Task::getNextRevision).containsExactly(0L, 0L, 2L, 2L, 0L, 0L);
    }

    @Test
    void servicesThatSwapTheirHostPortsDoNotWaitForEachOther() {
        cluster.create(hostPort(Specs.global("web"), 80));
        cluster.create(hostPort(Specs.global("api"), 81));
        cluster.run(A_WHILE);
        cluster.updateAll(
                spec -> hostPort(spec, spec.getAnnotations().getName().equals("web") ? 81 : 80), "web", "api");
        cluster.run(A_WHILE);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
        assertThat(cluster.service("api").getUpdateStatus().getState()).isEqualTo(UpdateStatus.State.COMPLETED);
    }

    @Test
    void aNetworkWithoutAFreeAddressDoesNotStopAnUpdate() {
        var network = Network.newBuilder().setId("small");
        network.getSpecBuilder().getAnnotationsBuilder().setName("small");
        network.getSpecBuilder().getIpamBuilder().addConfigsBuilder().setSubnet("10.9.0.0/28");
        cluster.put(network.build());
        cluster.create(Specs.on(Specs.replicated("web", 20), "small").setUpdate(oneByOne()));
        cluster.run(A_WHILE);
        int most = web.running().size();
        cluster.scale("web", most);
        cluster.run(A_WHILE);
        web.change(spec -> Specs.image(spec, "v2"));
        assertThat(web.images()).hasSize(most).hasSizeBetween(2, 14).containsOnly("v2");
    }

    @Test
    void aDrainWaitsAMinuteForThePreparation() {
        web.create(1, oneByOne());
        cluster.agents().image("v1", new Behaviour.Hangs());
        cluster.trace().restart(cluster.now());
        cluster.availability(web.running().getFirst().getNodeId(), Availability.AVAILABILITY_DRAIN);
        cluster.run(A_WHILE);
        assertThat(cluster.trace().text()).isEqualTo("""
              0 s  web.1b created, to be ready
             60 s  web.1a to be shutdown
             61 s  web.1a is shutdown
             61 s  web.1b to be running
            """);
    }

    @Test
    void anUpdateOfTasksWithoutANodeIsCompleteOnlyWhenTheyRun() {
        cluster.create(Specs.constrained(Specs.replicated("web", 1), NOWHERE));
        cluster.run(A_WHILE);
        web.change(spec -> Specs.image(spec, "v2"));
        assertThat(web.status()).isEqualTo(UpdateStatus.State.UPDATING);
        cluster.node("node1", node -> Specs.labelled(node, "no", "where"));
        cluster.run(A_WHILE);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
    }

    @Test
    void replicasThatAnUpdateAddsHaveToRunToo() {
        web.create(1, oneByOne());
        web.change(spec -> {
            spec.getReplicatedBuilder().setReplicas(4);
            spec.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1);
            return Specs.image(spec, "v2");
        });
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.UPDATING);
    }

    @Test
    void aRollbackToReplicasThatCannotRunIsPaused() {
        cluster.create(Specs.image(Specs.replicated("web", 1), "bad"));
        cluster.scale("web", 0);
        cluster.run(A_WHILE);
        cluster.rollBack("web");
        cluster.run(A_WHILE);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_PAUSED);
    }
}
