package dev.muster.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import dev.muster.api.Explained;
import dev.muster.api.GlobalJobMode;
import dev.muster.api.GlobalMode;
import dev.muster.api.JobStatus;
import dev.muster.api.Reason.Code;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.cli.progress.View.End;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConvergenceTest {

    private static final long SECOND = 1_000_000_000L;
    private static final Set<String> NODES = Set.of("n1", "n2");

    private final Convergence convergence = new Convergence(true);

    private static Service service(long replicas) {
        return Service.newBuilder()
                .setId("svc")
                .setSpec(ServiceSpec.newBuilder()
                        .setReplicated(ReplicatedMode.newBuilder().setReplicas(replicas)))
                .build();
    }

    private static Service with(Service service, UpdateStatus.State state, String message) {
        var status = UpdateStatus.newBuilder().setState(state).setMessage(message);
        return service.toBuilder().setUpdateStatus(status).build();
    }

    private static Task task(long slot, TaskState state) {
        return Task.newBuilder()
                .setId("t" + slot)
                .setSlot(slot)
                .setNodeId("n1")
                .setDesiredState(TaskState.TASK_RUNNING)
                .setStatus(TaskStatus.newBuilder().setState(state))
                .build();
    }

    private View observe(Service service, long seconds, Task... tasks) {
        return convergence.observe(new Snapshot(service, List.of(tasks), NODES, false), seconds * SECOND);
    }

    private static String text(View view) {
        return view.lines().stream()
                .map(line -> line.title() + ": " + line.text())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void convergesWhenAllTasksHaveRunForTheMonitorPeriod() {
        View starting = observe(service(2), 0, task(1, TaskState.TASK_RUNNING), task(2, TaskState.TASK_PREPARING));
        assertThat(text(starting)).isEqualTo("""
            overall progress: 1 out of 2 tasks
            1/2: running   [==================================================>]
            2/2: preparing [===============================>                   ]\
            """);
        assertThat(starting.converged()).isFalse();
        View running = observe(service(2), 1, task(1, TaskState.TASK_RUNNING), task(2, TaskState.TASK_RUNNING));
        assertThat(text(running)).endsWith("verify: Waiting 5 seconds to verify that tasks are stable...");
        assertThat(running.converged()).isTrue();
        assertThat(running.end()).isEmpty();
        View later = observe(service(2), 4, task(1, TaskState.TASK_RUNNING), task(2, TaskState.TASK_RUNNING));
        assertThat(text(later)).endsWith("verify: Waiting 2 seconds to verify that tasks are stable...");
        View done = observe(service(2), 6, task(1, TaskState.TASK_RUNNING), task(2, TaskState.TASK_RUNNING));
        assertThat(text(done)).endsWith("verify: Service svc converged");
        assertThat(done.end()).isEqualTo(Optional.of(new End.Done("")));
    }

    @Test
    void aFailureWhileVerifyingStartsTheCountAgain() {
        observe(service(1), 0, task(1, TaskState.TASK_RUNNING));
        View broken = observe(service(1), 3, task(1, TaskState.TASK_STARTING));
        assertThat(text(broken)).endsWith("verify: Detected task failure");
        View again = observe(service(1), 6, task(1, TaskState.TASK_RUNNING));
        assertThat(text(again)).endsWith("verify: Waiting 5 seconds to verify that tasks are stable...");
        assertThat(observe(service(1), 10, task(1, TaskState.TASK_RUNNING)).end())
                .isEmpty();
        assertThat(observe(service(1), 11, task(1, TaskState.TASK_RUNNING)).end())
                .isPresent();
    }

    @Test
    void waitsAsLongAsTheUpdateConfigSays() {
        Service service = service(1).toBuilder()
                .setSpec(service(1).getSpec().toBuilder()
                        .setUpdate(UpdateConfig.newBuilder()
                                .setMonitor(Duration.newBuilder().setSeconds(1))))
                .build();
        observe(service, 0, task(1, TaskState.TASK_RUNNING));
        assertThat(observe(service, 1, task(1, TaskState.TASK_RUNNING)).end()).isPresent();
    }

    @Test
    void nothingToRunIsConverged() {
        assertThat(observe(service(0), 0).converged()).isTrue();
        assertThat(text(observe(service(0), 1))).startsWith("overall progress: 0 out of 0 tasks");
    }

    @Test
    void showsWhyATaskDoesNotRun() {
        Task failed = task(1, TaskState.TASK_FAILED).toBuilder()
                .setStatus(TaskStatus.newBuilder()
                        .setState(TaskState.TASK_FAILED)
                        .setErr("exec:\nno such file " + "x".repeat(100)))
                .build();
        assertThat(text(observe(service(1), 0, failed)))
                .isEqualTo("overall progress: 0 out of 1 tasks\n1/1: exec: no such file " + "x".repeat(100));
        Task unplaced = Task.newBuilder()
                .setSlot(1)
                .setDesiredState(TaskState.TASK_RUNNING)
                .setStatus(
                        TaskStatus.newBuilder().setState(TaskState.TASK_PENDING).setErr("no suitable node"))
                .build();
        assertThat(text(observe(service(1), 0, unplaced))).endsWith("1/1: no suitable node");
    }

    @Test
    void ofSeveralTasksInASlotTheOneThatShouldRunCounts() {
        Task old = task(1, TaskState.TASK_RUNNING).toBuilder()
                .setDesiredState(TaskState.TASK_SHUTDOWN)
                .build();
        View view = observe(service(1), 0, old, task(1, TaskState.TASK_ASSIGNED));
        assertThat(text(view)).contains("0 out of 1").contains("1/1: assigned");
        assertThat(view.converged()).isFalse();
    }

    @Test
    void tasksOnNodesThatAreDownDoNotCount() {
        Task lost =
                task(1, TaskState.TASK_RUNNING).toBuilder().setNodeId("gone").build();
        assertThat(observe(service(1), 0, lost).converged()).isFalse();
    }

    @Test
    void moreThanTwentyTasksShowTheirSumOnly() {
        Task[] tasks = LongStream.rangeClosed(1, 25)
                .mapToObj(slot -> task(slot, TaskState.TASK_NEW))
                .toArray(Task[]::new);
        assertThat(text(observe(service(25), 0, tasks))).isEqualTo("overall progress: 0 out of 25 tasks");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PAUSED          | service update paused: m
        ROLLBACK_PAUSED | service rollback paused: m
        """)
    void aPausedUpdateIsAFailure(UpdateStatus.State state, String message) {
        View view = observe(with(service(1), state, "m"), 0, task(1, TaskState.TASK_RUNNING));
        assertThat(view.end()).isEqualTo(Optional.of(new End.Failed(message, Optional.empty())));
    }

    @Test
    void aRollbackIsShownAndSaidAtTheEnd() {
        Service service =
                service(1).toBuilder().setPreviousSpec(service(2).getSpec()).build();
        View view =
                observe(with(service, UpdateStatus.State.ROLLBACK_STARTED, "why"), 0, task(1, TaskState.TASK_STARTING));
        assertThat(text(view))
                .startsWith("overall progress: rolling back update: 0 out of 1 tasks")
                .contains("rollback: why");
        Service completed = with(service, UpdateStatus.State.ROLLBACK_COMPLETED, "rollback completed");
        observe(completed, 1, task(1, TaskState.TASK_RUNNING));
        assertThat(observe(completed, 6, task(1, TaskState.TASK_RUNNING)).end())
                .isEqualTo(Optional.of(new End.Done("rollback: rollback completed")));
    }

    @Test
    void anUpdateThatHasEndedIsNoSuccessWhileTasksAreMissing() {
        Service service = with(service(2), UpdateStatus.State.COMPLETED, "update completed");
        observe(service, 0, task(1, TaskState.TASK_RUNNING));
        assertThat(observe(service, 60, task(1, TaskState.TASK_RUNNING)).end()).isEmpty();
    }

    @Test
    void anUpdateThatWasRolledBackIsAFailureButNotOfALaterDeploy() {
        Task running = task(1, TaskState.TASK_RUNNING);
        observe(with(service(1), UpdateStatus.State.ROLLBACK_STARTED, "termination of task t9"), 0, running);
        var completed = with(service(1), UpdateStatus.State.ROLLBACK_COMPLETED, "rollback completed").toBuilder();
        var cause = Explained.of(Code.TASK_FAILED, "t9", "termination of task t9");
        completed.getUpdateStatusBuilder().setRollbackCause(cause.text()).setRollbackReason(cause.reason());
        Service back = completed.build();
        assertThat(observe(back, 1, running).end()).get().isInstanceOfSatisfying(End.Failed.class, failed -> {
            assertThat(failed.message()).startsWith("service rolled back: termination of task t9");
            assertThat(failed.task()).contains("t9");
        });

        var later = new Convergence(false);
        later.observe(new Snapshot(back, List.of(running), NODES, false), 0);
        assertThat(later.observe(new Snapshot(back, List.of(running), NODES, false), 6 * SECOND)
                        .end())
                .contains(new End.Done(""));
    }

    @Test
    void aGlobalServiceHasNotConvergedBetweenTwoNodesOfItsUpdate() {
        var global = Service.newBuilder();
        global.getSpecBuilder()
                .setGlobal(GlobalMode.getDefaultInstance())
                .getUpdateBuilder()
                .getDelayBuilder()
                .setSeconds(60);
        Task first = task(0, TaskState.TASK_RUNNING);
        observe(with(global.build(), UpdateStatus.State.UPDATING, ""), 0, first);
        assertThat(observe(with(global.build(), UpdateStatus.State.UPDATING, ""), 30, first)
                        .end())
                .isEmpty();
        assertThat(observe(with(global.build(), UpdateStatus.State.COMPLETED, ""), 200, first)
                        .end())
                .contains(new End.Done(""));
    }

    @Test
    void aGlobalJobThatNoNodeMatchesIsNotCompleteAndSaysWhy() {
        var job = Service.newBuilder()
                .setSpec(ServiceSpec.newBuilder().setGlobalJob(GlobalJobMode.getDefaultInstance()))
                .build();
        var view = convergence.observe(new Snapshot(job, List.of(), NODES, true), 0);
        assertThat(view.end()).isEmpty();
        assertThat(text(view)).isEqualTo("job progress: waiting for a node that meets its constraints");
    }

    @Test
    void globalServicesHaveATaskPerNode() {
        Service global = Service.newBuilder()
                .setId("svc")
                .setSpec(ServiceSpec.newBuilder().setGlobal(GlobalMode.getDefaultInstance()))
                .build();
        assertThat(text(observe(global, 0))).isEqualTo("overall progress: waiting for new tasks");
        assertThat(convergence
                        .observe(new Snapshot(global, List.of(), NODES, true), 0)
                        .end())
                .contains(new End.Done("no tasks: no node meets its constraints"));
        Task one = task(0, TaskState.TASK_RUNNING);
        Task two = one.toBuilder()
                .setNodeId("n2")
                .setStatus(TaskStatus.newBuilder().setState(TaskState.TASK_READY))
                .build();
        assertThat(text(observe(global, 1, one, two))).isEqualTo("""
            overall progress: 1 out of 2 tasks
            n1: running   [==================================================>]
            n2: ready     [=====================================>             ]\
            """);
    }

    @Test
    void jobsConvergeWhenAllIsComplete() {
        Service job = Service.newBuilder()
                .setSpec(ServiceSpec.newBuilder()
                        .setReplicatedJob(ReplicatedJobMode.newBuilder()
                                .setMaxConcurrent(2)
                                .setTotalCompletions(3)))
                .setJobStatus(JobStatus.newBuilder().setIteration(7))
                .build();
        List<Task> tasks = new ArrayList<>();
        tasks.add(ofJob(0, TaskState.TASK_COMPLETE));
        tasks.add(ofJob(1, TaskState.TASK_RUNNING));
        View view = observe(job, 0, tasks.toArray(Task[]::new));
        assertThat(text(view)).isEqualTo("""
            job progress: 1 out of 3 complete [================>                                  ]
            active tasks: 1 out of 2 tasks
            1/3: complete  [==================================================>]
            2/3: running   [==================================================>]\
            """);
        View done = observe(
                job,
                1,
                ofJob(0, TaskState.TASK_COMPLETE),
                ofJob(1, TaskState.TASK_COMPLETE),
                ofJob(2, TaskState.TASK_COMPLETE));
        assertThat(done.end()).isEqualTo(Optional.of(new End.Done("job complete")));
    }

    private static Task ofJob(long slot, TaskState state) {
        return task(slot, state).toBuilder()
                .setJobIteration(7)
                .setDesiredState(TaskState.TASK_COMPLETE)
                .build();
    }
}
