package dev.muster.manager.node.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.ContainerRequest;
import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.ListVolumesRequest;
import dev.muster.api.NodeVolume;
import dev.muster.api.RelayInput;
import dev.muster.api.RelayOutput;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.api.ResponseHead;
import dev.muster.api.VolumeAnswer;
import dev.muster.api.VolumeOrder;
import dev.muster.api.VolumeRefusal;
import dev.muster.api.channel.CallFailure;
import dev.muster.api.channel.NodeCall;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A manager with the channel calls a node without it, through a leader with it and through one without it. */
@Timeout(120)
@ParameterizedClass
@ValueSource(booleans = {true, false})
class LegacyCallTest {
    private static final ByteString BYTES = ByteString.copyFromUtf8("bytes");
    private static final ContainerRequest GET =
            ContainerRequest.newBuilder().setMethod("GET").build();

    @Parameter
    boolean leaderHasChannel;

    @AutoClose
    private TestLeader leader;

    @BeforeEach
    void serve() throws IOException {
        leader = new TestLeader(leaderHasChannel);
    }

    private Conversation<ExecOutput, ExecInput> accept(ExecInput.Builder expected) throws Exception {
        var node = leader.serve(leader.subscriptions.take().getId());
        assertThat(node.next()).contains(expected.build());
        return node;
    }

    private Conversation<ExecOutput, ExecInput> acceptRequest() throws Exception {
        return accept(ExecInput.newBuilder()
                .setOrder(ExecOrder.newBuilder().setNodeId("node1").setRequest(GET)));
    }

    private static ExecOutput exit(int code) {
        return ExecOutput.newBuilder()
                .setEnd(ExecEnd.newBuilder().setExitCode(code))
                .build();
    }

    @Test
    void aCommandSucceedsWithAnyExitCode() throws Exception {
        var order = ExecOrder.newBuilder().addCommand("cat");
        var opening = leader.call(NodeCall.EXEC, order.build());
        var node = accept(ExecInput.newBuilder().setOrder(order.setNodeId("node1")));
        var call = opening.get();
        var input = ExecInput.newBuilder().setData(BYTES).build();
        call.send(input);
        assertThat(node.next()).contains(input);
        node.send(exit(3));
        node.end();
        assertThat(call.next()).contains(exit(3));
        assertThat(call.next()).isEmpty();
    }

    @Test
    void aRelayedRequestCarriesBothBodies() throws Exception {
        var opening = leader.call(NodeCall.RELAY, GET);
        var node = acceptRequest();
        var call = opening.get();
        call.send(RelayInput.newBuilder().setData(BYTES).build());
        call.send(RelayInput.newBuilder().setEndOfData(true).build());
        assertThat(node.next().map(ExecInput::getData)).contains(BYTES);
        assertThat(node.next().map(ExecInput::getEndOfData)).contains(true);
        var head = ResponseHead.newBuilder().setStatus(200).build();
        node.send(ExecOutput.newBuilder().setHead(head).build());
        node.send(ExecOutput.newBuilder().setStdout(BYTES).build());
        node.send(exit(0));
        assertThat(call.next().map(RelayOutput::getHead)).contains(head);
        assertThat(call.next().map(RelayOutput::getData)).contains(BYTES);
        assertThat(call.next()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRelayedRequestFailsWithoutExitCodeZero(boolean exits) throws Exception {
        var opening = leader.call(NodeCall.RELAY, GET);
        var node = acceptRequest();
        if (exits) {
            node.send(exit(1));
        }
        node.end();
        assertThatThrownBy(opening.get()::next).isInstanceOf(CallFailure.class);
    }

    @Test
    void listsVolumes() throws Exception {
        var request = ListVolumesRequest.newBuilder().setSizes(true).build();
        var opening = leader.call(NodeCall.LIST_VOLUMES, request);
        var volume = NodeVolume.newBuilder().setName("data").build();
        accept(ExecInput.newBuilder()
                        .setVolumes(VolumeOrder.newBuilder().setNodeId("node1").setList(request)))
                .send(ExecOutput.newBuilder()
                        .setVolumes(VolumeAnswer.newBuilder().addVolumes(volume))
                        .build());
        assertThat(opening.get().next().orElseThrow().getVolumesList()).containsExactly(volume);
    }

    @Test
    void aRefusalToRemoveAVolumeKeepsItsReason() throws Exception {
        var request = RemoveVolumeRequest.newBuilder().setName("data").build();
        var opening = leader.call(NodeCall.REMOVE_VOLUME, request);
        var refusal =
                VolumeRefusal.newBuilder().setKind(VolumeRefusal.Kind.IN_USE).setText("in use");
        accept(ExecInput.newBuilder()
                        .setVolumes(VolumeOrder.newBuilder().setNodeId("node1").setRemove(request)))
                .send(ExecOutput.newBuilder()
                        .setVolumes(VolumeAnswer.newBuilder().setRefusal(refusal))
                        .build());
        assertThatThrownBy(opening.get()::next)
                .isInstanceOfSatisfying(
                        CallFailure.class, failure -> assertThat(failure.code()).isEqualTo(RpcCode.FAILED_PRECONDITION))
                .hasMessage("in use");
    }
}
