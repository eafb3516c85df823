package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.TaskState;
import dev.muster.manager.orchestrator.slot.NewTasks;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TaskPageTest {
    private final Managers managers = new Managers();
    private final Dashboard dashboard = managers.manager();
    private final Map<String, String> session = managers.signIn(dashboard);

    @BeforeEach
    void runningTask() {
        managers.log.propose(new ChangeSetBuilder(managers.now, "test")
                .create(Specs.node("node1").build())
                .build());
        managers.control
                .services()
                .create(CreateServiceRequest.newBuilder()
                        .setSpec(Specs.replicated("web", 1))
                        .build());
        var task = NewTasks.of(managers.state().serviceNamed("web").orElseThrow(), new Random(1), managers.now)
                .setId("t1")
                .setSlot(1)
                .setNodeId("node1");
        task.getStatusBuilder().setState(TaskState.TASK_RUNNING).setErr("<b>late</b>");
        managers.log.propose(
                new ChangeSetBuilder(managers.now, "test").create(task.build()).build());
    }

    private String get(String address) {
        return Managers.ask(dashboard, "GET", address, session, "").answer();
    }

    private String replace() {
        return Managers.ask(dashboard, "POST", "/do/replace-task", session, "{\"id\": \"t1\"}")
                .answer();
    }

    @Test
    void showsATaskByItsSlotAndSaysWhatIsNotKnown() {
        assertThat(get("/view/tasks/web.1"))
                .contains(
                        "web.1 has been running on node1",
                        "muster service replace t1",
                        "were not recorded",
                        "&lt;b&gt;late")
                .doesNotContain("<b>late");
        assertThat(get("/view/services/web/tasks")).contains("href=\"/tasks/t1\"");
        assertThat(get("/view/tasks/t1/files?path=/etc")).contains("/task/t1/file?path=/etc");
        assertThat(get("/view/tasks/web.2")).contains("There is no task web.2.", "href=\"/services/web/tasks\"");
    }

    @Test
    void theLastLineIsTheLastOneWithTextOrWhyThereIsNone() {
        assertThat(get("/task/t1/last-line")).contains("Its log is empty.");

        var response = ServiceLogsResponse.newBuilder().setWarning("node node1 is not available");
        managers.logs = (_, _, sink) -> sink.send(response.build());
        assertThat(get("/task/t1/last-line")).contains("cannot be read: node node1 is not available.");

        for (String line : List.of("begun\n", "\u001b[31m<b>\"& is full\n", "\n")) {
            response.addMessagesBuilder().setLine(ByteString.copyFromUtf8(line));
        }
        assertThat(get("/task/t1/last-line")).contains("<code>&lt;b&gt;\"&amp; is full</code>");
    }

    @Test
    void aReplacementIsAuditedAndRequestedOnce() {
        assertThat(replace()).contains("web.1 will get a new task.");

        assertThat(managers.state().task("t1").orElseThrow().getReplaceRequested())
                .isTrue();
        assertThat(managers.state().audit().values())
                .anyMatch(entry -> entry.getAction().equals("ReplaceTask")
                        && entry.getSubjects(0).getName().equals("web.1"));
        assertThat(replace()).contains("already being replaced");
    }
}
