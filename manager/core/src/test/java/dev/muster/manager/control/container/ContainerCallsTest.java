package dev.muster.manager.control.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import dev.muster.api.Actor;
import dev.muster.api.ContainerRequest;
import dev.muster.api.ContainerStatus;
import dev.muster.api.ExecOrder;
import dev.muster.api.ListAuditRequest;
import dev.muster.api.RelayInput;
import dev.muster.api.RelayOutput;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.channel.NodeCall;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Service web has a running replica in slot 1, after one that has ended, and one in slot 2 that has no container yet. */
class ContainerCallsTest {
    private final ControlFixture cluster = new ControlFixture();
    private final ScriptedNode node = new ScriptedNode();

    @BeforeEach
    void runTasks() {
        var web = cluster.service(ControlFixture.spec("web", "nginx")).getId();
        cluster.change(changes -> changes.create(task("new1", web, 1, "ab12", TaskState.TASK_RUNNING))
                .create(task("old1", web, 1, "ab34", TaskState.TASK_FAILED))
                .create(task("new2", web, 2, "", TaskState.TASK_PREPARING)));
        cluster.node.set(node);
    }

    private static Task task(String id, String service, int slot, String container, TaskState state) {
        return Task.newBuilder()
                .setId(id)
                .setServiceId(service)
                .setServiceName("web")
                .setRevision(1)
                .setSlot(slot)
                .setNodeId(ControlFixture.WORKER)
                .setDesiredState(TaskState.TASK_RUNNING)
                .setStatus(TaskStatus.newBuilder()
                        .setState(state)
                        .setContainer(ContainerStatus.newBuilder().setContainerId(container)))
                .build();
    }

    @ParameterizedTest
    @CsvSource({"new1, new1", "ab12, new1", "ab3, old1", "web.1, new1", "web, new1", "web.1.old1, old1", "old, old1"})
    void findsTheContainerThatIsMeantAlsoAfterItsEnd(String reference, String task) {
        assertThat(cluster.control.containers().find(reference).getId()).isEqualTo(task);
    }

    @ParameterizedTest
    @CsvSource({
        "web.2, NOT_FOUND, No such container: web.2",
        "new2, NOT_FOUND, No such container: new2",
        "ab, INVALID_ARGUMENT, Multiple IDs found with provided prefix: ab",
    })
    void saysWhyThereIsNone(String reference, RpcCode code, String message) {
        assertThatThrownBy(() -> cluster.control.containers().find(reference))
                .isInstanceOfSatisfying(
                        RpcFailure.class, failure -> assertThat(failure.code()).isEqualTo(code))
                .hasMessage(message);
    }

    @Test
    void theNodeGetsTheRequestAndOthersGetTheirTurnWhenItIsOver() {
        var request =
                ContainerRequest.newBuilder().setPath("/containers/ab12/json").build();
        var task = cluster.control.containers().find("web");
        var open = new ArrayList<Conversation<RelayInput, RelayOutput>>();
        for (int i = 0; i < ContainerCalls.MAX; i++) {
            open.add(cluster.control.containers().ask(task, request));
        }
        assertThat(node.calls.getFirst().getNodeId()).isEqualTo(ControlFixture.WORKER);
        assertThat(node.requests(NodeCall.RELAY)).first().isEqualTo(request);
        assertThatThrownBy(() -> cluster.control.containers().ask(task, request))
                .hasMessageContaining("are in progress");
        open.getFirst().close();
        open.getFirst().close();
        cluster.control.containers().ask(task, request);
        assertThatThrownBy(() -> cluster.control.containers().ask(task, request))
                .isInstanceOf(RpcFailure.class);
    }

    /** A user's message may look like a manager's message to a node, but only a manager may say who the caller is. */
    @Test
    void aCommandBringsNoRequestAlong() {
        var request = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(
                        ContainerRequest.newBuilder().setRole("admin").build().toByteString())
                .build();
        var order = ExecOrder.newBuilder()
                .setTask("web")
                .addCommand("ls")
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(12, request).build())
                .build();
        cluster.control.execs().open(order).close();
        assertThat(node.requests(NodeCall.EXEC))
                .singleElement()
                .matches(sent -> sent.getUnknownFields().asMap().isEmpty());
    }

    @Test
    void keepsWhoDoesWhat() {
        var ann = Actor.newBuilder().setName("ann").build();
        CurrentActor.as(ann, () -> {
            cluster.control.containers().record(cluster.control.containers().find("web"), "StopContainer", "");
            return ann;
        });
        assertThat(cluster.control
                        .audit()
                        .list(ListAuditRequest.getDefaultInstance())
                        .getEntriesList())
                .anySatisfy(entry -> {
                    assertThat(entry.getAction()).isEqualTo("StopContainer");
                    assertThat(entry.getResult()).isEqualTo("requested");
                    assertThat(entry.getActor()).isEqualTo(ann);
                    assertThat(entry.getSubjects(0).getName()).isEqualTo("web.1");
                });
    }
}
