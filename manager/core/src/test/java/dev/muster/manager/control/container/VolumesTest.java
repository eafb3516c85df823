package dev.muster.manager.control.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.ListAuditRequest;
import dev.muster.api.ListVolumesRequest;
import dev.muster.api.ListVolumesResponse;
import dev.muster.api.NodeVolume;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.api.RemoveVolumeResponse;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeCall;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node w1 is asked, and the test answers for it. */
class VolumesTest {
    private final ControlFixture cluster = new ControlFixture();

    private ScriptedNode answer(CallFrame... frames) {
        var node = new ScriptedNode(frames);
        cluster.node.set(node);
        return node;
    }

    private void remove(String name) {
        var request = RemoveVolumeRequest.newBuilder().setNode("w1").setName(name);
        cluster.control.volumes().remove(request.build());
    }

    private void isRefused(RpcCode code, String message) {
        assertThatThrownBy(() -> remove("data"))
                .isInstanceOfSatisfying(
                        RpcFailure.class, failure -> assertThat(failure.code()).isEqualTo(code))
                .hasMessage(message);
    }

    private List<String> audit() {
        return cluster.control.audit().list(ListAuditRequest.getDefaultInstance()).getEntriesList().stream()
                .filter(entry -> entry.getAction().equals("RemoveVolume"))
                .map(entry -> entry.getSubjects(0).getName() + " " + entry.getResult())
                .toList();
    }

    @Test
    void aNodeTellsWhatItHas() {
        var volume = NodeVolume.newBuilder().setName("data").setBytes(7).build();
        var node = answer(CallFrames.message(
                ListVolumesResponse.newBuilder().addVolumes(volume).build()));
        var request = ListVolumesRequest.newBuilder().setNode("w1").setSizes(true);

        assertThat(cluster.control.volumes().list(request.build()).getVolumesList())
                .containsExactly(volume);
        assertThat(node.calls).extracting(CallStart::getNodeId).containsExactly(ControlFixture.WORKER);
        assertThat(node.requests(NodeCall.LIST_VOLUMES)).containsExactly(request.build());
    }

    @Test
    void removingAVolumeIsAudited() {
        var node = answer(CallFrames.message(RemoveVolumeResponse.getDefaultInstance()));
        remove("data");
        assertThat(node.requests(NodeCall.REMOVE_VOLUME).getFirst().getName()).isEqualTo("data");
        assertThat(audit()).containsExactly("data asked of w1");
    }

    @Test
    void theVolumeOfAServiceIsRemovedOnlyByForce() {
        var spec = ControlFixture.spec("db", "postgres:15");
        Specs.addVolume(spec, "data", "/data");
        cluster.service(spec);
        var node = answer(CallFrames.message(RemoveVolumeResponse.getDefaultInstance()));

        assertThatThrownBy(() -> remove("data")).hasMessageContaining("service db needs it");
        assertThat(node.calls).isEmpty();

        cluster.control
                .volumes()
                .remove(RemoveVolumeRequest.newBuilder()
                        .setNode("w1")
                        .setName("data")
                        .setForce(true)
                        .build());
        assertThat(node.calls).hasSize(1);
    }

    @Test
    void passesOnTheNodesRefusal() {
        answer(CallFrames.failure(RpcCode.FAILED_PRECONDITION, "volume is in use"));
        isRefused(RpcCode.FAILED_PRECONDITION, "volume is in use");
        assertThat(audit()).containsExactly("data not done on w1: volume is in use", "data asked of w1");
    }

    @Test
    void aNodeThatCannotBeAskedIsNamed() {
        answer(CallFrames.SUCCESS);
        isRefused(RpcCode.UNAVAILABLE, "node w1 has ended the call without a response");
        answer(CallFrames.failure(RpcCode.UNAVAILABLE, "node w1 is not available"));
        isRefused(RpcCode.UNAVAILABLE, "node w1 is not available");
    }
}
