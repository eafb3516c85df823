package dev.muster.manager.node.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.ExecOrder;
import dev.muster.api.ListenRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.api.channel.CallFailure;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeCall;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.wire.GrpcConversation;
import java.io.IOException;
import java.util.Iterator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Another manager calls node1 through the leader; node2 is not connected. */
@Timeout(120)
class ChannelEndpointTest {
    /** The leader knows nothing about this call. */
    private static final NodeCall<Node, Node, Node> BUILD =
            new NodeCall<>("Build", Node.parser(), Node.parser(), Node.parser());

    private static final Node MESSAGE = Node.newBuilder().setId("message").build();

    @AutoClose
    private TestLeader leader;

    @BeforeEach
    void serve() throws IOException {
        leader = new TestLeader();
    }

    private Iterator<CallAnnouncement> listen(String session) {
        return NodeChannelGrpc.newBlockingStub(leader.channel)
                .listen(ListenRequest.newBuilder().setSessionId(session).build());
    }

    private Conversation<CallFrame, CallFrame> accept(String id) throws IOException {
        var node = GrpcConversation.<CallFrame, CallFrame>open(NodeChannelGrpc.newStub(leader.channel)::accept);
        node.send(CallFrame.newBuilder().setId(id).build());
        return node;
    }

    @Test
    void joinsTheCallerWithTheNode() throws Exception {
        var announcements = listen("s1");
        var opening = leader.call(BUILD, MESSAGE);
        var node = accept(announcements.next().getId());
        assertThat(node.next().map(CallFrame::getStart))
                .contains(CallStart.newBuilder()
                        .setNodeId("node1")
                        .setCall("Build")
                        .setRequest(MESSAGE.toByteString())
                        .build());
        var call = opening.get();
        call.send(MESSAGE);
        node.send(node.next().orElseThrow());
        node.send(CallFrames.SUCCESS);
        assertThat(call.next()).contains(MESSAGE);
        assertThat(call.next()).isEmpty();
    }

    @Test
    void waitsForANodeThatDoesNotListenYet() throws Exception {
        var _ = leader.call(NodeCall.EXEC, ExecOrder.getDefaultInstance());
        // The leader reads its clock each time that it finds no listener.
        leader.clockReads.acquire(2);

        var node = accept(listen("s1").next().getId());

        assertThat(node.next().orElseThrow().getStart().getCall()).isEqualTo("Exec");
    }

    @Test
    void tellsANodeThatReadsNothingThatTheCallerHasGone() throws Exception {
        var announcements = listen("s1");
        var opening = leader.call(BUILD, MESSAGE);
        var announcement = announcements.next();
        accept(announcement.getId());
        opening.get().close();
        assertThat(announcements.next())
                .isEqualTo(announcement.toBuilder().setCancel(true).build());
    }

    @Test
    void onlyItsNodeAcceptsACallAndOnlyOnce() throws Exception {
        var announcements = listen("s1");
        var _ = leader.call(BUILD, MESSAGE);
        var id = announcements.next().getId();
        leader.caller = "node2";
        assertThatThrownBy(accept(id)::next).isInstanceOf(IOException.class);
        leader.caller = "node1";
        assertThat(accept(id).next().map(CallFrame::hasStart)).contains(true);
        assertThatThrownBy(accept(id)::next).isInstanceOf(IOException.class);
    }

    @Test
    void refusesAListenerWithoutASession() {
        assertThatThrownBy(listen("s0")::next).hasMessage("ABORTED: session s0 is not known");
    }

    @Test
    void namesANodeThatIsNotConnected() {
        leader.timePasses = true;
        assertThatThrownBy(leader.follower.open("node2", BUILD, MESSAGE)::next)
                .isInstanceOfSatisfying(
                        CallFailure.class, failure -> assertThat(failure.code()).isEqualTo(RpcCode.UNAVAILABLE))
                .hasMessage("node host2 is not available");
    }
}
