package dev.muster.manager.control.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Actor;
import dev.muster.api.AuditEntry;
import dev.muster.api.CallStart;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.ListAuditRequest;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeCall;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Service web has a replica in each of the slots 1 and 2, and in slot 2 an ended one; service agent a task on each node. */
class ExecsTest {
    private static final Actor ANN =
            Actor.newBuilder().setName("ann").setAddress("192.0.2.1").build();

    private final ControlFixture cluster = new ControlFixture();
    private final ScriptedNode nodes = new ScriptedNode(CallFrames.message(
            ExecOutput.newBuilder().setEnd(ExecEnd.newBuilder().setExitCode(3)).build()));
    private final List<String> recorded = new ArrayList<>();
    private final Logger log = Logger.getLogger(Execs.class.getName());
    private final Handler recorder = new Handler() {
        @Override
        public void publish(LogRecord event) {
            recorded.add(event.getParameters()[0] + ": " + event.getParameters()[1]);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void runTasks() {
        log.addHandler(recorder);
        var web = cluster.service(ControlFixture.spec("web", "nginx")).getId();
        var agent = cluster.service(ControlFixture.spec("agent", "nginx")).getId();
        cluster.change(changes -> changes.create(task("web1", web, 1, ControlFixture.WORKER, TaskState.TASK_RUNNING))
                .create(task("old2", web, 2, ControlFixture.WORKER, TaskState.TASK_FAILED))
                .create(task("web2", web, 2, ControlFixture.MANAGER, TaskState.TASK_STARTING))
                .create(task("agentm", agent, 0, ControlFixture.MANAGER, TaskState.TASK_RUNNING))
                .create(task("agentw", agent, 0, ControlFixture.WORKER, TaskState.TASK_RUNNING)));
        cluster.node.set(nodes);
    }

    @AfterEach
    void stopRecording() {
        log.removeHandler(recorder);
    }

    private static Task task(String id, String service, int slot, String node, TaskState state) {
        return Task.newBuilder()
                .setId(id)
                .setServiceId(service)
                .setServiceName(slot == 0 ? "agent" : "web")
                .setRevision(1)
                .setSlot(slot)
                .setNodeId(node)
                .setDesiredState(TaskState.TASK_RUNNING)
                .setStatus(TaskStatus.newBuilder().setState(state))
                .build();
    }

    private Conversation<ExecInput, ExecOutput> open(String task) {
        var order = ExecOrder.newBuilder().setTask(task).addCommand("ls").build();
        return CurrentActor.as(ANN, () -> cluster.control.execs().open(order));
    }

    @ParameterizedTest
    @CsvSource({
        "web1, web1, 0worker",
        "web, web1, 0worker",
        "WEB, web1, 0worker",
        "web.2, web2, 0manager",
        "web.2.web2, web2, 0manager",
        "agent.w1, agentw, 0worker",
        "agent.0manager, agentm, 0manager",
        "agentw, agentw, 0worker",
        "agent, agentm, 0manager",
    })
    void findsTheTaskThatIsMeant(String reference, String task, String node) {
        open(reference).close();
        assertThat(nodes.calls).extracting(CallStart::getNodeId).containsExactly(node);
        assertThat(nodes.requests(NodeCall.EXEC))
                .singleElement()
                .satisfies(order ->
                        assertThat(List.of(order.getTask(), order.getNodeId())).containsExactly(task, node));
    }

    @ParameterizedTest
    @CsvSource({
        "old2, FAILED_PRECONDITION, task old2 is not running: it is failed",
        "web.3, FAILED_PRECONDITION, web.3 has no task",
        "db, NOT_FOUND, task or service db not found",
        "db.1, NOT_FOUND, service db not found",
        "we, INVALID_ARGUMENT, task we is ambiguous (2 matches found)",
    })
    void saysWhyThereIsNone(String reference, RpcCode code, String message) {
        assertThatThrownBy(() -> open(reference))
                .isInstanceOfSatisfying(
                        RpcFailure.class, failure -> assertThat(failure.code()).isEqualTo(code))
                .hasMessage(message);
        assertThat(nodes.calls).isEmpty();
    }

    @Test
    void aCommandEndsWithCodeOneIfTheLeaderCannotReachItsNode() throws IOException {
        cluster.node.set(new ScriptedNode(CallFrames.failure(RpcCode.UNAVAILABLE, "node w1 is not available")));
        try (var command = open("web")) {
            assertThat(command.next().map(ExecOutput::getEnd))
                    .contains(ExecEnd.newBuilder()
                            .setExitCode(1)
                            .setError("node w1 is not available")
                            .build());
            assertThat(command.next()).isEmpty();
        }
    }

    @Test
    void recordsWhoRunsWhatAndHowItEnds() throws IOException {
        var command = open("web.1");
        assertThat(recorded).containsExactly("exec by ann from 192.0.2.1 in web.1 (task web1 on w1): ls: begins");
        command.next();
        command.close();
        open("web.1").close();
        assertThat(audit(4))
                .allSatisfy(entry -> assertThat(entry.getActor()).isEqualTo(ANN))
                .extracting(
                        entry -> entry.getAction() + " " + entry.getSubjects(0).getName() + " " + entry.getResult())
                .containsExactlyInAnyOrder(
                        "Exec web.1 ", "ExecEnd web.1 ended with code 3", "Exec web.1 ", "ExecEnd web.1 broken off");
        assertThat(recorded.stream().map(line -> line.substring(line.lastIndexOf(' ') + 1)))
                .containsExactly("begins", "3", "begins", "off");
    }

    /** The audit entries of commands, once there are this many; the entries for their ends come a little later. */
    private List<AuditEntry> audit(int entries) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .dontCatchUncaughtExceptions()
                .until(
                        () ->
                                cluster
                                        .control
                                        .audit()
                                        .list(ListAuditRequest.getDefaultInstance())
                                        .getEntriesList()
                                        .stream()
                                        .filter(entry -> entry.getAction().startsWith("Exec"))
                                        .toList(),
                        found -> found.size() >= entries);
    }

    @Test
    void refusesMorePrivilegesThanTheContainerHas() {
        var order = ExecOrder.newBuilder().setTask("web").addCommand("ls").setPrivileged(true);
        assertThatThrownBy(() -> cluster.control.execs().open(order.build()))
                .hasMessageContaining("cannot have more privileges than its container");
        assertThat(nodes.calls).isEmpty();
    }

    @Test
    void thereAreOnlySoManyAtATime() {
        var open = new ArrayList<Conversation<ExecInput, ExecOutput>>();
        for (int i = 0; i < Execs.MAX; i++) {
            open.add(open("web"));
        }
        assertThatThrownBy(() -> open("web"))
                .isInstanceOfSatisfying(
                        RpcFailure.class, failure -> assertThat(failure.code()).isEqualTo(RpcCode.RESOURCE_EXHAUSTED));
        open.getFirst().close();
        open.getFirst().close();
        open("web");
        assertThatThrownBy(() -> open("web")).isInstanceOf(RpcFailure.class);
    }
}
