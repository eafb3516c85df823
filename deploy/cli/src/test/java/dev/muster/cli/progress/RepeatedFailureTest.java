package dev.muster.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.muster.api.Annotations;
import dev.muster.api.Meta;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.RestartHistory;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.UpdateStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RepeatedFailureTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Service WEB = Service.newBuilder()
            .setSpec(ServiceSpec.newBuilder()
                    .setAnnotations(Annotations.newBuilder().setName("web"))
                    .setReplicated(ReplicatedMode.newBuilder().setReplicas(1)))
            .build();

    private final RepeatedFailure cause = new RepeatedFailure();
    private int made;

    private Task ended(TaskState state, String error) {
        return task(state, TaskState.TASK_SHUTDOWN, error);
    }

    private Task task(TaskState state, TaskState desired, String error) {
        made++;
        return Task.newBuilder()
                .setId("t" + made)
                .setSlot(1)
                .setMeta(Meta.newBuilder().setCreatedAt(Timestamp.newBuilder().setSeconds(made)))
                .setDesiredState(desired)
                .setStatus(TaskStatus.newBuilder().setState(state).setErr(error))
                .build();
    }

    private Optional<View.End> check(Service service, long seconds, Task... tasks) {
        return cause.check(new Snapshot(service, List.of(tasks), Set.of(), false), seconds * SECOND, false);
    }

    @Test
    void aTaskThatFailsAgainAndAgainIsNotWaitedFor() {
        Task first = ended(TaskState.TASK_FAILED, "one");
        Task second = ended(TaskState.TASK_FAILED, "two");
        Task next = task(TaskState.TASK_READY, TaskState.TASK_READY, "");
        assertThat(check(WEB, 0, first, second, next)).isEmpty();
        Task third = ended(TaskState.TASK_REJECTED, "three");
        assertThat(check(WEB, 1, third, first, next, second))
                .contains(new View.End.Failed(
                        "task web.1 has failed 3 times, and will be retried: three\nSee `muster service ps"
                                + " --no-trunc web`.",
                        Optional.of("t4")));
    }

    @Test
    void aTaskThatIsKeptUnhealthyHasAMinuteToRecover() {
        Task well = task(TaskState.TASK_RUNNING, TaskState.TASK_RUNNING, "");
        Task kept = well.toBuilder()
                .setStatus(well.getStatus().toBuilder().setUnhealthy(true).setErr("unhealthy: no quorum"))
                .build();
        assertThat(Convergence.runs(kept)).isFalse();
        assertThat(check(WEB, 0, kept)).isEmpty();
        assertThat(check(WEB, 30, well)).isEmpty();
        assertThat(check(WEB, 40, kept)).isEmpty();
        assertThat(check(WEB, 99, kept)).isEmpty();
        assertThat(check(WEB, 100, kept))
                .contains(new View.End.Failed(
                        "task web.1 has failed its health check, and keeps running: unhealthy: no quorum\nSee `muster"
                                + " service ps --no-trunc web`.",
                        Optional.of("t1")));
    }

    private Task after(long restarts, Task task) {
        return task.toBuilder()
                .setRestarts(RestartHistory.newBuilder().setTotal(restarts))
                .build();
    }

    /** With a task history limit of 1 or 2, most tasks that failed are gone before anybody sees them. */
    @Test
    void failuresThatTheClusterKeepsNoTasksOfCountToo() {
        Task starting = task(TaskState.TASK_READY, TaskState.TASK_READY, "");
        assertThat(check(WEB, 0, after(7, starting))).isEmpty();
        assertThat(check(WEB, 1, after(8, task(TaskState.TASK_RUNNING, TaskState.TASK_RUNNING, ""))))
                .as("for a moment")
                .isEmpty();
        assertThat(check(WEB, 2, after(9, starting))).isEmpty();
        assertThat(check(WEB, 3, after(9, ended(TaskState.TASK_FAILED, "why")), after(10, starting)))
                .hasValueSatisfying(
                        end -> assertThat(end.toString()).contains("has failed 3 times, and will be retried: why"));
    }

    @Test
    void aTaskThatIsNotTriedAgainIsNotWaitedForAfterAMoment() {
        Task failed = ended(TaskState.TASK_FAILED, "task: non-zero exit (1)");
        Service once = restarting(RestartPolicy.newBuilder().setCondition(RestartPolicy.Condition.NONE));
        assertThat(check(once, 0, failed)).isEmpty();
        assertThat(check(once, 2, failed)).isEmpty();
        assertThat(check(once, 3, failed).orElseThrow())
                .isInstanceOfSatisfying(
                        View.End.Failed.class,
                        end -> assertThat(end.message())
                                .startsWith("task web.1 has failed, and will not be retried: task: non-zero exit (1)"));
        Service twice = restarting(RestartPolicy.newBuilder().setMaxAttempts(2));
        assertThat(check(twice, 6, failed)).isPresent();
    }

    private static Service restarting(RestartPolicy.Builder policy) {
        Service.Builder service = WEB.toBuilder();
        service.getSpecBuilder().getTaskBuilder().setRestart(policy);
        return service.build();
    }

    @Test
    void aTaskThatIsAlwaysTriedAgainIsWaitedForWhileTheManagersAreBusy() {
        Task failed = ended(TaskState.TASK_REJECTED, "no such path");
        assertThat(check(WEB, 0, failed)).isEmpty();
        assertThat(check(WEB, 29, failed)).isEmpty();
        assertThat(check(WEB, 30, failed)).isPresent();
    }

    @Test
    void aTaskThatRunsAfterFailuresAndAnUpdateThatJudgesItselfAreWaitedFor() {
        Task[] failures = {
            ended(TaskState.TASK_FAILED, ""), ended(TaskState.TASK_FAILED, ""), ended(TaskState.TASK_FAILED, "")
        };
        Task runs = task(TaskState.TASK_RUNNING, TaskState.TASK_RUNNING, "");
        assertThat(check(WEB, 0, failures[0], failures[1], failures[2], runs)).isEmpty();
        Service updating = WEB.toBuilder()
                .setUpdateStatus(UpdateStatus.newBuilder().setState(UpdateStatus.State.UPDATING))
                .build();
        assertThat(check(updating, 60, failures)).isEmpty();
    }

    @Test
    void aTaskThatIsToldToStopAfterFailuresIsNoFailure() {
        Task failed = ended(TaskState.TASK_FAILED, "one");
        Task stopping = task(TaskState.TASK_RUNNING, TaskState.TASK_REMOVE, "");
        assertThat(check(WEB, 0, failed, stopping)).isEmpty();
        assertThat(check(WEB, 60, failed, stopping)).isEmpty();
    }

    @Test
    void failuresCountAnewOnceTheyAreForgiven() {
        Task[] tasks = {
            ended(TaskState.TASK_FAILED, ""),
            ended(TaskState.TASK_FAILED, ""),
            ended(TaskState.TASK_FAILED, ""),
            task(TaskState.TASK_READY, TaskState.TASK_READY, "")
        };
        cause.ignorePastFailures();
        assertThat(check(WEB, 0, tasks)).isEmpty();
        assertThat(check(WEB, 1, tasks)).isEmpty();
        Task next = task(TaskState.TASK_READY, TaskState.TASK_READY, "");
        assertThat(check(
                        WEB,
                        2,
                        tasks[2],
                        ended(TaskState.TASK_FAILED, ""),
                        ended(TaskState.TASK_FAILED, ""),
                        ended(TaskState.TASK_FAILED, "last"),
                        next))
                .hasValueSatisfying(end -> assertThat(end.toString()).contains("has failed 3 times", "last"));
    }

    @Test
    void aTaskThatMayEndIsNotWaitedForOnceItHasEndedWell() {
        Task migration = ended(TaskState.TASK_COMPLETE, "");
        assertThat(check(WEB, 0, migration)).isEmpty();
        assertThat(check(WEB, 4, migration)).isEmpty();
        assertThat(check(WEB, 5, migration).orElseThrow()).isInstanceOf(View.End.Done.class);
    }

    @Test
    void aTaskThatEndsAgainAndAgainInsteadOfRunningOnIsNotWaitedFor() {
        Task[] tasks = {
            ended(TaskState.TASK_COMPLETE, ""),
            ended(TaskState.TASK_COMPLETE, ""),
            ended(TaskState.TASK_COMPLETE, ""),
            task(TaskState.TASK_READY, TaskState.TASK_READY, "")
        };
        assertThat(check(WEB, 0, tasks).orElseThrow())
                .isInstanceOfSatisfying(
                        View.End.Failed.class,
                        end -> assertThat(end.message())
                                .startsWith("task web.1 has ended 3 times, and will be retried: its command exits"));
    }
}
