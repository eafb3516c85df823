package dev.muster.manager.control.migration;

import static dev.muster.manager.control.migration.MigrationLab.inStack;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.FinishMigrationRequest;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.StackSpec;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.SwarmOrder.Form;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.Migrations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MigrationStepsTest {
    private final MigrationLab lab = new MigrationLab();
    private final ToySwarm swarm = lab.swarm;

    @Test
    void aGroupMovesWithItsCurrentVolumeItsSecretAndItsSubnet() {
        lab.moveShop();

        var state = lab.cluster.state();
        assertThat(lab.group("shop").getStep()).isEqualTo(Step.MOVED);
        assertThat(lab.nodesOf("shop_db")).containsExactly("node2");
        assertThat(lab.nodesOf("shop_web")).containsExactly("node2", "node3");
        assertThat(swarm.inMuster).containsExactly("data@node2");
        assertThat(swarm.pulled).containsExactly("db@node2", "v1@node2", "v1@node3");
        assertThat(state.secretNamed("password")
                        .orElseThrow()
                        .getSpec()
                        .getData()
                        .toStringUtf8())
                .isEqualTo("value of s1");
        var network = state.networkNamed("shop_net").orElseThrow();
        assertThat(network.getIpam().getConfigs(0).getSubnet()).isEqualTo("10.0.7.0/24");
        assertThat(network.getSpec().hasIpam()).isFalse();
        assertThat(swarm.mountsSecrets).isFalse();
        assertThat(swarm.delayed).isEmpty();
        assertThat(lab.requests.list().toString()).contains("shop_db").doesNotContain("spec of", "image");
    }

    @Test
    void clientsWaitWhileNeitherClusterRunsTheGroup() {
        lab.shop();
        lab.run();

        lab.until(() -> lab.group("shop").getStep() == Step.MOVING_VOLUMES);

        assertThat(swarm.delayed).containsExactly("8080@node1", "8080@node2", "8080@node3");
        assertThat(lab.cluster.service("shop_web").getPortsHeld()).isTrue();
        assertThat(lab.cluster
                        .control()
                        .status()
                        .get(GetHealthRequest.getDefaultInstance())
                        .getInProgressList())
                .contains("group shop is moving between Docker Swarm and Muster, and its services are paused");
        var start = StartServiceRequest.newBuilder().setId("shop_db").build();
        assertThatThrownBy(() -> lab.cluster.control().services().start(start))
                .hasMessageContaining("still runs in Docker Swarm");
    }

    @Test
    void aDatabaseThatFailsAtOnceStartsAgainOnTheNodeWithItsData() {
        lab.shop();
        lab.run();
        lab.until(() -> !lab.nodesOf("shop_db").isEmpty());

        lab.cluster.crash(lab.cluster.tasks("shop_db").getFirst());
        lab.settle();

        assertThat(lab.nodesOf("shop_db")).containsExactly("node2");
    }

    @Test
    void aGroupThatIsNeverReadyGoesBackAndTheNextOneStays() {
        lab.cluster.agents().image("db", new Behaviour.FailsToStart());
        swarm.add(inStack("wiki_web", 2), "node1", "node2");

        lab.moveShop();

        lab.assertShopIsInTheSwarm();
        assertThat(lab.group("shop").getFailure()).startsWith("after 5 min, not ready in Muster: shop_db");
        assertThat(lab.group("wiki").getFailure()).isEqualTo("not begun, because shop has failed");
        lab.back(false);
        assertThat(Migrations.all(lab.cluster.state()))
                .extracting(Migration::getFailure)
                .containsOnly("");
    }

    @Test
    void aGroupWithoutDataAlwaysHasTasksBehindItsPort() {
        swarm.add(Specs.published(inStack("docs_web", 2), 80, 0), "node1", "node2");
        swarm.objects()
                .getServicesBuilder(0)
                .getEndpointBuilder()
                .getPortsBuilder(0)
                .setPublishedPort(30007);
        BooleanSupplier served = () -> {
            boolean here = lab.cluster
                    .state()
                    .serviceNamed("docs_web")
                    .filter(web -> !web.getPortsHeld())
                    .isPresent();
            assertThat(here ? lab.nodesOf("docs_web") : swarm.tasks("docs_web")).isNotEmpty();
            assertThat(swarm.delayed).isEmpty();
            return MigrationSteps.current(lab.cluster.state()).isEmpty();
        };

        lab.run();
        lab.until(served);
        assertThat(swarm.tasks("docs_web")).isEmpty();
        assertThat(lab.cluster.service("docs_web").getEndpoint().getPorts(0).getPublishedPort())
                .isEqualTo(30007);
        lab.back(false);
        lab.until(served);

        assertThat(lab.group("docs").getStep()).isEqualTo(Step.RETURNED);
        assertThat(lab.cluster.state().serviceNamed("docs_web")).isEmpty();
    }

    @Test
    void servicesThatHaveEndedRunAgainInNeitherCluster() {
        swarm.add(inStack("shop_job", 1).setReplicatedJob(ReplicatedJobMode.getDefaultInstance()), "node1");
        var once = inStack("shop_once", 1);
        once.getTaskBuilder()
                .getRestartBuilder()
                .setCondition(RestartPolicy.Condition.ON_FAILURE)
                .setMaxAttempts(2);
        swarm.add(once, "node1");
        swarm.objects()
                .getTasksBuilder(0)
                .setSlot(0)
                .setDesiredState(TaskState.TASK_COMPLETE)
                .getStatusBuilder()
                .setState(TaskState.TASK_COMPLETE);
        swarm.objects()
                .getTasksBuilder(1)
                .setDesiredState(TaskState.TASK_SHUTDOWN)
                .getStatusBuilder()
                .setState(TaskState.TASK_FAILED);

        lab.moveShop();

        assertThat(swarm.forms).containsEntry("shop_job", Form.STORED).containsEntry("shop_once", Form.STORED);
        assertThat(lab.cluster.tasks("shop_job"))
                .extracting(task -> task.getStatus().getState())
                .containsExactly(TaskState.TASK_COMPLETE);
        assertThat(lab.cluster.tasks("shop_once"))
                .extracting(task -> task.getStatus().getState())
                .containsExactly(TaskState.TASK_FAILED);
    }

    @Test
    void aStackFileThatSpellsNoDefaultsRunsNoJobAgain() {
        var file = inStack("shop_job", 1).setReplicatedJob(ReplicatedJobMode.getDefaultInstance());
        var inSwarm = file.clone()
                .setReplicatedJob(
                        ReplicatedJobMode.newBuilder().setMaxConcurrent(1).setTotalCompletions(1));
        inSwarm.getTaskBuilder().getContainerBuilder().getPrivilegesBuilder();
        swarm.add(inSwarm, "node1");
        swarm.objects().getTasksBuilder(0).setSlot(0).getStatusBuilder().setState(TaskState.TASK_COMPLETE);
        lab.run();
        lab.settle();
        var moved = lab.cluster.service("shop_job");

        var stack = StackSpec.newBuilder().setNamespace("shop").addServices(file);
        lab.cluster
                .control()
                .stacks()
                .apply(ApplyStackRequest.newBuilder().setStack(stack).build());
        assertThat(lab.cluster.service("shop_job")).isEqualTo(moved);
        stack.getServicesBuilder(0).getTaskBuilder().getContainerBuilder().addEnv("PASSWORD=new");
        lab.cluster
                .control()
                .stacks()
                .apply(ApplyStackRequest.newBuilder().setStack(stack).build());

        assertThat(lab.cluster.service("shop_job").getRevision()).isEqualTo(2);
    }

    @Test
    void theTimeWithoutALeaderDoesNotCountAgainstTheGroup() {
        lab.shop();
        lab.run();
        lab.until(() -> lab.group("shop").getStep() == Step.STOPPING_SWARM);

        lab.cluster.setClock(lab.cluster.now().plus(Duration.ofHours(1)));
        lab.changeLeader();
        lab.settle();

        assertThat(lab.group("shop").getStep()).isEqualTo(Step.MOVED);
    }

    @Test
    void aDeployInTheSwarmAfterThePlanIsKept() {
        lab.shop();
        lab.run();
        lab.until(() -> lab.group("shop").getStep() == Step.STOPPING_SWARM);

        swarm.forms.put("shop_web", Form.ANY);
        lab.settle();

        assertThat(lab.group("shop").getFailure()).contains("shop_web was changed in the swarm");
        assertThat(swarm.forms).containsEntry("shop_web", Form.ANY).containsEntry("shop_db", Form.STORED);
        assertThat(swarm.tasks("shop_db")).extracting(Task::getNodeId).containsExactly("swarm-node2");
    }

    @Test
    void aHostThatCannotConfirmTheStopKeepsTheGroupInTheSwarm() {
        lab.shop();
        lab.run();
        lab.until(() -> lab.group("shop").getStep() == Step.STOPPING_SWARM);

        swarm.fails = (_, node) -> node.equals("node3");
        lab.settle();

        lab.assertShopIsInTheSwarm();
        assertThat(lab.group("shop").getStarted()).isFalse();
    }

    @Test
    void finishWaitsForTheSwitchAndThenRemovesOnlyMovedServices() {
        lab.shop();
        lab.run();
        swarm.add(inStack("wiki_web", 2), "node1", "node2");
        assertThatThrownBy(() -> lab.finish.finish(FinishMigrationRequest.getDefaultInstance()))
                .hasMessageContaining("on its way");
        assertThat(lab.finish
                        .finish(FinishMigrationRequest.newBuilder()
                                .setForce(true)
                                .setDryRun(true)
                                .build())
                        .getNotesList())
                .noneMatch(note -> note.contains("docker service update"))
                .contains("volume data on node2 has its files in Docker");
        lab.settle();

        lab.finish.finish(FinishMigrationRequest.getDefaultInstance());

        assertThat(swarm.forms)
                .isEqualTo(Map.of("shop_db", Form.REMOVED, "shop_web", Form.REMOVED, "wiki_web", Form.STORED));
        assertThat(Migrations.all(lab.cluster.state())).isEmpty();
        assertThat(lab.nodesOf("shop_db")).containsExactly("node2");
    }

    static IntStream seeds() {
        return IntStream.range(0, 25);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theDatabaseRunsOnlyOnItsDataWhateverIsInterrupted(int seed) {
        var random = new Random(seed * 7919L);
        lab.shop();
        for (int round = 0; round < 3; round++) {
            swarm.fails = (_, _) -> false;
            if (lab.plan().getGroups(0).hasStep()) {
                lab.back(false);
            } else {
                lab.run();
            }
            swarm.fails = (_, _) -> random.nextInt(12) == 0;
            lab.until(() -> {
                if (random.nextInt(10) == 0) {
                    lab.changeLeader();
                } else if (random.nextInt(30) == 0 && lab.group("shop").getStep() != Step.MOVED) {
                    lab.back(false);
                }
                var here = VolumeRecords.users(lab.cluster.state(), List.of("data"), "node2");
                assertThat(swarm.tasks("shop_db"))
                        .allMatch(task ->
                                task.getNodeId().equals("swarm-node2") && swarm.inDocker.contains("data@node2"));
                assertThat(here.isEmpty()
                                || (swarm.inMuster.contains("data@node2")
                                        && swarm.tasks("shop_db").isEmpty()))
                        .isTrue();
                return MigrationSteps.current(lab.cluster.state()).isEmpty();
            });
            if (lab.group("shop").getStep() == Step.MOVED) {
                assertThat(lab.nodesOf("shop_db")).containsExactly("node2");
            } else {
                lab.assertShopIsInTheSwarm();
            }
        }
    }
}
