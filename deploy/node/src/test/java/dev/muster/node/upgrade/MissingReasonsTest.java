package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class MissingReasonsTest {
    private final SpecChange created =
            SpecChange.created("web", ControlFixture.spec("web", "app").build(), ControlFixture.NOW);
    private final Service.Builder service = created.service().toBuilder();
    private final TaskStatus.Builder status = TaskStatus.newBuilder().setState(TaskState.TASK_FAILED);

    private ClusterState converted() {
        var task = Task.newBuilder()
                .setId("t1")
                .setServiceId("web")
                .setRevision(1)
                .setSlot(1)
                .setDesiredState(TaskState.TASK_SHUTDOWN)
                .setStatus(status);
        var stored = new ClusterStateBuilder()
                .put(service.build())
                .put(created.revision().orElseThrow())
                .put(task.build());
        return ConvertedState.of(stored.build(), new MissingReasons());
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/error-texts.txt", delimiter = '|')
    void theErrorOfATaskGetsItsReason(Code code, @Nullable String subject, String error, @Nullable String words) {
        status.setErr(error);

        var read = Explained.of(converted().task("t1").orElseThrow());

        assertThat(read).isEqualTo(Explained.of(code, subject == null ? "" : subject, error));
        assertThat(Cause.of(read).text()).isEqualTo(words == null ? error : words);
    }

    @Test
    void aStoredReasonStays() {
        var error = Explained.of(Code.OTHER, "task: non-zero exit (1)");
        error.into(status);

        assertThat(Explained.of(converted().task("t1").orElseThrow())).isEqualTo(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PAUSED | update paused on request | ON_REQUEST
        PAUSED | update paused due to failure or early termination of task abc | TASK_FAILED
        ROLLBACK_STARTED | update rolled back due to failure or early termination of task abc | NONE
        UPDATING | update in progress; it waits for db to start | WAITS_FOR_SERVICE
        UPDATING | update in progress; it waits for a task of this version to run | NO_TASK_HAS_RUN
        COMPLETED | update completed; 1 task has failed | SOME_TASKS_FAILED
        COMPLETED | update completed | NONE
        """)
    void theMessageOfAnUpdateGetsItsReason(UpdateStatus.State state, String message, Code code) {
        service.getUpdateStatusBuilder().setState(state).setMessage(message);

        assertThat(Explained.of(converted().service("web").orElseThrow().getUpdateStatus())
                        .code())
                .isEqualTo(code);
    }

    @Test
    void anEndpointAndARollbackGetTheirReasons() {
        var cause = "update rolled back due to failure or early termination of task abc";
        service.getUpdateStatusBuilder().setRollbackCause(cause);
        service.getEndpointBuilder().setErr("service needs ingress network, but no ingress network is present");

        var converted = converted().service("web").orElseThrow();

        assertThat(Explained.ofRollback(converted.getUpdateStatus()))
                .isEqualTo(Explained.of(Code.TASK_FAILED, "abc", cause));
        assertThat(Explained.of(converted.getEndpoint()).code()).isEqualTo(Code.NO_INGRESS);
    }
}
