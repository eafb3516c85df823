package dev.muster.manager.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Dependency;
import dev.muster.api.Durations;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateConfig.FailureAction;
import dev.muster.api.UpdateStatus;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.state.query.Counts;
import java.time.Duration;
import java.util.Comparator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A service with {@code muster.unhealthy=keep}, whose nodes report unhealthy tasks instead of stopping them. */
class KeptUnhealthyScenarioTest {
    private final Simulation cluster = new Simulation(1);
    private final Web web = new Web(cluster);

    private void create(UpdateConfig.Builder update) {
        cluster.nodes(3);
        update.setParallelism(1).setMonitor(Durations.of(Duration.ofSeconds(20)));
        cluster.create(Specs.labelled(Specs.image(Specs.replicated("web", 3), "v1"), "muster.unhealthy", "keep")
                .setUpdate(update));
        cluster.run(Duration.ofMinutes(1));
    }

    private void report(Task task, boolean unhealthy) {
        var next = cluster.state().task(task.getId()).orElseThrow().toBuilder();
        (unhealthy ? Explained.of(Code.UNHEALTHY, "no quorum", "unhealthy: no quorum") : Explained.NONE)
                .into(next.getStatusBuilder())
                .setUnhealthy(unhealthy)
                .setAppliedAt(Timestamps.of(cluster.now()));
        cluster.replace(next.build());
        cluster.settle();
    }

    /** Returns the first new task, after this time. */
    private Task update(Duration wait) {
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        long revision = cluster.service("web").getRevision();
        cluster.run(wait);
        return cluster.state().tasks().values().stream()
                .filter(task -> task.getRevision() == revision)
                .min(Comparator.comparing(TaskTimes::created))
                .orElseThrow();
    }

    private Task updateThatNeverGetsHealthy() {
        cluster.agents()
                .stuck(task -> task.getRevision() == 2
                        && task.getStatus().getState() == TaskState.TASK_STARTING
                        && !TaskStates.stopRequested(task));
        var first = update(Duration.ofMinutes(1));
        report(first, true);
        cluster.run(Web.LONG);
        return first;
    }

    private ServiceHealth health() {
        return ServiceHealth.of(cluster.state(), cluster.service("web"), cluster.now());
    }

    @Test
    void anUnhealthyTaskStaysAndDoesNotCount() {
        create(UpdateConfig.newBuilder());
        var tasks = cluster.tasks("web");

        report(tasks.getFirst(), true);
        cluster.run(Web.LONG);
        assertThat(Counts.of(cluster.state(), cluster.service("web")).getRunning())
                .isEqualTo(2);
        assertThat(health().mark()).isEqualTo(Mark.WARN);
        assertThat(health().reason()).isEqualTo("1 task gets no new connections: its health check fails: no quorum.");

        tasks.forEach(task -> report(task, true));
        assertThat(health().mark()).isEqualTo(Mark.BAD);

        tasks.forEach(task -> report(task, false));
        assertThat(health().mark()).isEqualTo(Mark.OK);
        assertThat(cluster.tasks("web"))
                .map(Task::getId)
                .isEqualTo(tasks.stream().map(Task::getId).toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_FIRST", "START_FIRST"})
    void aNewTaskThatNeverGetsHealthyIsRolledBack(UpdateConfig.Order order) {
        create(UpdateConfig.newBuilder().setOrder(order).setFailureAction(FailureAction.ROLLBACK));

        updateThatNeverGetsHealthy();

        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
        assertThat(web.images()).containsExactly("v1", "v1", "v1");
        assertThat(cluster.tasks("web")).filteredOn(TaskStates::active).hasSize(3);
    }

    @Test
    void aPausedUpdateKeepsTheNewTaskAndNamesIt() {
        create(UpdateConfig.newBuilder().setOrder(UpdateConfig.Order.START_FIRST));

        var first = updateThatNeverGetsHealthy();

        assertThat(web.status()).isEqualTo(UpdateStatus.State.PAUSED);
        assertThat(cluster.state().task(first.getId()).filter(TaskStates::active))
                .isPresent();
        assertThat(web.images()).containsExactly("v1", "v1", "v1");
        assertThat(health().reason()).contains("its health check fails: no quorum");
    }

    @Test
    void anOldTaskThatCrashesBesideAnUnhealthyNewOneIsRestarted() {
        create(UpdateConfig.newBuilder().setOrder(UpdateConfig.Order.START_FIRST));
        updateThatNeverGetsHealthy();

        cluster.crash(web.running().getFirst());
        cluster.run(Web.LONG);

        assertThat(web.images()).containsExactly("v1", "v1", "v1");
    }

    @Test
    void anOptionalDependencyThatIsUnhealthyIsNotWaitedFor() {
        create(UpdateConfig.newBuilder());
        cluster.tasks("web").forEach(task -> report(task, true));
        var onWeb = Dependency.newBuilder().setService("web").setCondition(Dependency.Condition.HEALTHY);

        cluster.create(Specs.replicated("needs", 1).addDependencies(onWeb));
        cluster.create(Specs.replicated("wants", 1).addDependencies(onWeb.setUnlessFailed(true)));
        cluster.run(Web.LONG);

        assertThat(cluster.tasks("needs")).noneMatch(TaskStates::runs);
        assertThat(cluster.tasks("wants")).anyMatch(TaskStates::runs);
    }

    @ParameterizedTest
    @CsvSource({"10, PAUSED", "25, COMPLETED"})
    void aNewTaskThatTurnsUnhealthyFailsTheUpdateOnlyWhileItIsMonitored(int seconds, UpdateStatus.State result) {
        create(UpdateConfig.newBuilder().setDelay(Durations.of(Duration.ofSeconds(10))));

        report(update(Duration.ofSeconds(seconds)), true);
        cluster.run(Web.LONG);

        assertThat(web.status()).isEqualTo(result);
    }

    @Test
    void failuresAddUpAlthoughTheTasksRecover() {
        create(UpdateConfig.newBuilder().setMaxFailureRatio(0.5f));
        var first = update(Duration.ofSeconds(10));
        report(first, true);
        report(first, false);
        assertThat(web.status()).isEqualTo(UpdateStatus.State.UPDATING);

        report(web.running().getLast(), true);

        assertThat(web.status()).isEqualTo(UpdateStatus.State.PAUSED);
    }

    @Test
    void aRollbackDoesNotFailForTasksThatItHasNotTouched() {
        create(UpdateConfig.newBuilder().setFailureAction(FailureAction.ROLLBACK));
        report(cluster.tasks("web").getLast(), true);

        updateThatNeverGetsHealthy();

        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
    }

    @Test
    void anUpdateReplacesTasksThatAreAllUnhealthy() {
        create(UpdateConfig.newBuilder());
        cluster.tasks("web").forEach(task -> report(task, true));

        update(Web.LONG);

        assertThat(web.status()).isEqualTo(UpdateStatus.State.COMPLETED);
        assertThat(web.images()).containsExactly("v2", "v2", "v2");
    }

    @Test
    void anUnhealthyCanaryEndsItsTrial() {
        create(UpdateConfig.newBuilder());
        cluster.update("web", spec -> Specs.labelled(spec, "muster.canary", "tasks=1"));

        report(update(Duration.ofMinutes(1)), true);
        cluster.run(Web.LONG);

        assertThat(web.status()).isEqualTo(UpdateStatus.State.ROLLBACK_COMPLETED);
    }
}
