package dev.muster.manager.node.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ExecGrpc;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.rpc.Conversation;
import dev.muster.wire.GrpcConversation;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A manager without the channel calls node1 through a leader that has it; node2 is not connected. */
@Timeout(120)
class LegacyExecEndpointTest {
    @AutoClose
    private TestLeader leader;

    @BeforeEach
    void serve() throws IOException {
        leader = new TestLeader(true);
    }

    private static ExecInput order(String nodeId) {
        return ExecInput.newBuilder()
                .setOrder(ExecOrder.newBuilder().setTask("t1").setNodeId(nodeId).addCommand("ls"))
                .build();
    }

    private Conversation<ExecInput, ExecOutput> ask(String nodeId) throws IOException {
        var manager = GrpcConversation.<ExecInput, ExecOutput>open(ExecGrpc.newStub(leader.channel)::ask);
        manager.send(order(nodeId));
        return manager;
    }

    @Test
    void joinsWhoAsksWithTheNodeThatComes() throws Exception {
        var manager = ask("node1");
        var notice = leader.subscriptions.take();
        assertThat(notice.getExec()).isTrue();
        var node = leader.serve(notice.getId());
        assertThat(node.next()).contains(order("node1"));

        var input =
                ExecInput.newBuilder().setData(ByteString.copyFromUtf8("in")).build();
        manager.send(input);
        assertThat(node.next()).contains(input);
        var output = ExecOutput.newBuilder()
                .setStdout(ByteString.copyFromUtf8("out"))
                .build();
        node.send(output);
        node.end();

        assertThat(manager.next()).contains(output);
        assertThat(manager.next()).isEmpty();
        assertThat(node.next()).isEmpty();
    }

    @Test
    void aNodeThatReadsNothingHearsThatTheUserHasGone() throws Exception {
        var manager = ask("node1");
        var notice = leader.subscriptions.take();
        leader.serve(notice.getId());
        manager.close();
        assertThat(leader.subscriptions.take())
                .isEqualTo(notice.toBuilder().setClose(true).build());
    }

    @Test
    void anOrderIsForItsNodeAlone() throws Exception {
        ask("node1");
        var id = leader.subscriptions.take().getId();
        leader.caller = "node2";
        var thief = leader.serve(id);
        assertThatThrownBy(thief::next).isInstanceOf(IOException.class);
        leader.caller = "node1";
        assertThat(leader.serve(id).next()).contains(order("node1"));
        var late = leader.serve(id);
        assertThatThrownBy(late::next).isInstanceOf(IOException.class);
    }

    @Test
    void aNodeThatIsNotConnectedIsNamed() throws Exception {
        leader.timePasses = true;
        var end = ask("node2").next().orElseThrow().getEnd();
        assertThat(end.getExitCode()).isEqualTo(1);
        assertThat(end.getError()).isEqualTo("node host2 is not available");
    }
}
