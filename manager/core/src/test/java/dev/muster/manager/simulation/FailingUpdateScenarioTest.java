package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Durations;
import dev.muster.api.RestartPolicy;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.orchestrator.update.UpdateReconciler;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Updates that fail, and the failure actions: pause, continue, roll back. */
class FailingUpdateScenarioTest {
    private final Simulation cluster = new Simulation(2);
    private final Web web = new Web(cluster);

    @BeforeEach
    void threeNodes() {
        cluster.nodes(3);
        cluster.agents()
                .image("bad", new Behaviour.FailsToStart())
                .image("shaky", new Behaviour.Ends(Duration.ofSeconds(3), TaskState.TASK_FAILED))
                .image("stuck", new Behaviour.Hangs());
    }

    @Test
    void startFirstLeavesTheOldTaskAloneIfTheNewOneFails() {
        web.create(2, Specs.update(1, Duration.ZERO).setOrder(UpdateConfig.Order.START_FIRST));
        web.updateTo("bad");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.PAUSED);
        assertThat(cluster.tasks("web"))
                .filteredOn(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .hasSize(2)
                .allMatch(task -> task.getRevision() == 1);
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, PauseUpdate", "ROLLBACK, RollbackService"})
    void theFailureActionIsAuditedOnceWithItsReason(UpdateConfig.FailureAction action, String act) {
        web.create(3, Specs.update(1, Duration.ZERO).setFailureAction(action));
        web.updateTo("bad");

        assertThat(cluster.state().audit().values()).singleElement().satisfies(entry -> {
            assertThat(entry.getAction()).isEqualTo(act);
            assertThat(entry.getDetail()).contains("due to failure or early termination of task ");
        });
    }

    @Test
    void pausesOnTheFirstFailure() {
        web.create(3, Specs.update(1, Duration.ofSeconds(10)));
        web.updateTo("bad");
        assertThat(cluster.trace().text()).startsWith("""
              0 s  web updating: update in progress
              0 s  web.1b created, to be ready
              0 s  web.1a to be shutdown
              1 s  web.1a is shutdown
              1 s  web.1b to be running
              2 s  web.1b is failed
              2 s  web paused: update paused due to failure or early termination of task web.1b
            """);
        assertThat(web.images()).contains("v1", "v1").doesNotContain("bad");
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Web.LONG);
        assertThat(web.status()).as("the next update starts anew").isEqualTo(UpdateStatus.State.COMPLETED);
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2})
    void aShortHistoryOfTasksHidesNoFailure(long limit) {
        cluster.replace(cluster.state().cluster().orElseThrow().toBuilder()
                .setSpec(ClusterSpec.newBuilder().setTaskHistoryLimit(limit))
                .build());
        web.create(10, Specs.update(2, Duration.ZERO).setMaxFailureRatio(0.3f));
        web.updateTo("shaky");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.PAUSED);
        assertThat(web.images()).as("those that were not reached").contains("v1", "v1", "v1", "v1");
    }

    @Test
    void aFailureSoonAfterTheStartCountsToo() {
        web.create(3, Specs.update(1, Duration.ZERO));
        web.updateTo("shaky");
        assertThat(cluster.trace().text())
                .contains("  5 s  web paused: update paused due to failure or early termination of task web.1b\n");
    }

    @ParameterizedTest
    @CsvSource({"TASK_COMPLETE, 1, false", "TASK_FAILED, 1, true", "TASK_COMPLETE, 2, true"})
    void aShortRunThatAnUpdateStartsIsNoProblemUnlessItFailsOrLeavesSlotsOut(
            TaskState end, int replicas, boolean problem) {
        cluster.agents().image("short", new Behaviour.Ends(Duration.ofSeconds(1), end));
        var spec = Specs.replicated("web", replicas).setUpdate(Specs.update(1, Duration.ofSeconds(3)));
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        cluster.create(spec);
        cluster.run(Web.LONG);

        web.updateTo("short");

        assertThat(web.status()).isEqualTo(UpdateStatus.State.PAUSED);
        assertThat(ServiceHealth.of(cluster.state(), cluster.service("web"), cluster.now())
                        .mark()
                        .isTrouble())
                .isEqualTo(problem);
    }

    @Test
    void aFailureAfterTheMonitoringTimeDoesNotCount() {
        web.create(1, Specs.update(1, Duration.ZERO).setMonitor(Durations.of(Duration.ofSeconds(2))));
        cluster.trace().restart(cluster.now());
        cluster.update("web", spec -> Specs.image(spec, "shaky"));
        cluster.run(Duration.ofSeconds(8));
        assertThat(cluster.trace().text())
                .contains("  4 s  web completed: update completed\n  5 s  web.1b is failed\n");
    }

    @Test
    void rollsBackWhenTheUpdateFails() {
        web.create(3, Specs.update(2, Duration.ofSeconds(10)).setFailureAction(UpdateConfig.FailureAction.ROLLBACK));
        web.updateTo("bad");
        assertThat(cluster.trace().text()).isEqualTo("""
              0 s  web updating: update in progress
              0 s  web.1b created, to be ready
              0 s  web.2b created, to be ready
              0 s  web.1a to be shutdown
              0 s  web.2a to be shutdown
              1 s  web.1a is shutdown
              1 s  web.2a is shutdown
              1 s  web.1b to be running
              1 s  web.2b to be running
              2 s  web.1b is failed
              2 s  web.2b is failed
              2 s  web rollback started: update rolled back due to failure or early termination of task web.2b
              2 s  web.1b to be shutdown
              2 s  web.1c created, to be ready
              2 s  web.2b to be shutdown
              2 s  web.2c created, to be ready
              7 s  web.1c to be running
              7 s  web.2c to be running
              8 s  web.1c is running
              8 s  web.2c is running
             13 s  web rollback completed: rollback completed
            """);
        assertThat(web.images()).containsExactly("v1", "v1", "v1");
        var service = cluster.service("web");
        assertThat(service.hasPreviousSpec()).isFalse();
        assertThat(service.getRevision()).isEqualTo(1);
        assertThat(web.running()).as("web.3a was never touched").anyMatch(task -> task.getSlot() == 3);
    }

    @Test
    void aRollbackIsNotCompleteWhileAReplicaIsStillToBeCreated() {
        var spec = Specs.replicated("web", 1);
        spec.getTaskBuilder().setRestart(Specs.restart(RestartPolicy.Condition.NONE, Duration.ZERO, 0));
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(5));
        var first = cluster.service("web");
        web.updateTo("v2");
        var failed = web.running().getFirst().toBuilder().setDesiredState(TaskState.TASK_SHUTDOWN);
        failed.getStatusBuilder().setState(TaskState.TASK_FAILED);
        var service = cluster.service("web").toBuilder()
                .setSpec(first.getSpec())
                .setRevision(first.getRevision())
                .setUpdateStatus(UpdateStatus.newBuilder().setState(UpdateStatus.State.ROLLBACK_STARTED));
        service.getUpdateProgressBuilder().setRevision(service.getRevision()).setRun(1);
        cluster.replace(failed.build());
        cluster.replace(service.build());
        var decision = new UpdateReconciler()
                .decide(cluster.state(), cluster.now(), new SplittableRandom(1), Touched.EVERYTHING);
        assertThat(decision.changeSets()).isEmpty();
        cluster.run(Duration.ofMinutes(1));
        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
        assertThat(web.images()).containsExactly("v1");
    }

    @Test
    void aRollbackToWhatFailsTooComesToAnEnd() {
        var spec = Specs.replicated("web", 2)
                .setUpdate(Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.ROLLBACK));
        spec.getTaskBuilder().setRestart(Specs.restart(RestartPolicy.Condition.NONE, Duration.ZERO, 0));
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(5));
        cluster.agents().image("v1", new Behaviour.FailsToStart());
        web.updateTo("bad");
        assertThat(web.status()).isNotIn(UpdateStatus.State.UPDATING, UpdateStatus.State.ROLLBACK_STARTED);
        assertThat(cluster.tasks("web").size()).isLessThan(10);
        assertThat(cluster.trace().text().lines().filter(line -> line.contains(" created")))
                .as("each replica is tried in either version, not again and again")
                .hasSizeLessThan(6);
    }

    @Test
    void rollsBackWhatAlreadyRan() {
        web.create(3, Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.ROLLBACK));
        // Fails while watched, and the next slot has begun by then.
        web.updateTo("shaky");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
        assertThat(web.images()).containsExactly("v1", "v1", "v1");
    }

    @Test
    void aRollbackThatFailsPausesAndIsNotRolledBackItself() {
        web.create(2, Specs.update(1, Duration.ZERO));
        cluster.update(
                "web",
                spec -> Specs.image(
                        spec.setRollback(
                                Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.ROLLBACK)),
                        "v2"));
        cluster.run(Web.LONG);
        cluster.agents().image("v2", new Behaviour.FailsToStart());
        cluster.update("web", spec -> Specs.image(spec, "v3"));
        cluster.run(Web.LONG);
        cluster.rollBack("web");
        cluster.run(Duration.ofSeconds(4));
        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_PAUSED);
        assertThat(cluster.service("web").getUpdateStatus().getMessage())
                .startsWith("rollback paused due to failure or early termination of task ");
    }

    @Test
    void twoManualRollbacksAreARedo() {
        web.create(2, Specs.update(1, Duration.ZERO));
        web.updateTo("v2");
        cluster.trace().restart(cluster.now());
        cluster.rollBack("web");
        cluster.run(Web.LONG);
        assertThat(cluster.trace().text())
                .startsWith("  0 s  web rollback started: manually requested rollback\n")
                .endsWith("web rollback completed: rollback completed\n");
        assertThat(web.images()).containsExactly("v1", "v1");
        cluster.rollBack("web");
        cluster.run(Web.LONG);
        assertThat(web.images()).containsExactly("v2", "v2");
        assertThat(cluster.state().revisions()).as("both are kept, no more").hasSize(2);
    }

    @Test
    void continuesPastFailuresWhereAskedTo() {
        web.create(2, Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.CONTINUE));
        cluster.update("web", spec -> Specs.image(spec, "bad"));
        cluster.run(Duration.ofSeconds(30));
        assertThat(web.images()).isEmpty();
        assertThat(cluster.service("web").getUpdateStatus().getMessage())
                .isEqualTo("update in progress; it waits for a task of this version to run");
        cluster.agents().image("bad", new Behaviour.Runs());
        cluster.run(Web.LONG);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
        assertThat(cluster.service("web").getUpdateStatus().getMessage())
                .isEqualTo("update completed; 2 tasks have failed");
    }

    @ParameterizedTest
    @CsvSource({"STOP_FIRST,CONTINUE,0", "START_FIRST,CONTINUE,0", "STOP_FIRST,PAUSE,1", "START_FIRST,ROLLBACK,1"})
    void theOldVersionStaysWhileAllowedFailuresAreAllThatAnUpdateHas(
            UpdateConfig.Order order, UpdateConfig.FailureAction action, float ratio) {
        cluster.agents().image("rejected", new Behaviour.IsRejected());
        web.create(
                2,
                Specs.update(1, Duration.ZERO)
                        .setOrder(order)
                        .setFailureAction(action)
                        .setMaxFailureRatio(ratio));
        cluster.update("web", spec -> Specs.image(spec, "rejected"));
        cluster.run(Duration.ofMinutes(1));
        assertThat(web.status()).isEqualTo(UpdateStatus.State.UPDATING);
        cluster.crash(web.running().getFirst());
        cluster.run(Duration.ofMinutes(1));
        assertThat(web.images()).containsExactly("v1", "v1");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.UPDATING);

        cluster.agents().image("rejected", new Behaviour.Runs());
        cluster.run(Web.LONG);
        assertThat(web.images()).containsExactly("rejected", "rejected");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
    }

    @Test
    void theOldTaskGoesOnceTheNewOneRunsThoughItsFirstTaskHasFailed() {
        web.create(
                1,
                Specs.update(1, Duration.ZERO)
                        .setOrder(UpdateConfig.Order.START_FIRST)
                        .setFailureAction(UpdateConfig.FailureAction.CONTINUE));
        cluster.update("web", spec -> Specs.image(spec, "bad"));
        cluster.run(Duration.ofSeconds(4));
        assertThat(web.images()).containsExactly("v1");
        cluster.agents().image("bad", new Behaviour.Runs());
        cluster.run(Duration.ofMinutes(1));
        assertThat(web.images()).containsExactly("bad");
    }

    @Test
    void toleratesFailuresUpToTheRatio() {
        web.create(4, Specs.update(1, Duration.ZERO).setMaxFailureRatio(0.5f));
        web.updateTo("bad");
        assertThat(web.status()).isEqualTo(UpdateStatus.State.PAUSED);
        assertThat(cluster.service("web").getUpdateProgress().getFailedTasksCount())
                .isEqualTo(3);
    }

    @Test
    void aDrainDuringAnUpdateIsNoFailureOfTheNewVersion() {
        web.create(2, Specs.update(1, Duration.ZERO));
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(Duration.ofMillis(1500));
        var node = cluster.tasks("web").stream()
                .filter(task -> task.getRevision() == 2)
                .findFirst()
                .orElseThrow()
                .getNodeId();
        cluster.availability(node, Availability.AVAILABILITY_DRAIN);
        cluster.run(Web.LONG);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
        assertThat(web.images()).containsExactly("v2", "v2");
    }
}
