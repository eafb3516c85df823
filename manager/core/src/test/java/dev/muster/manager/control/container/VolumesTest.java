package dev.muster.manager.control.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ExecEnd;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.api.ListAuditRequest;
import dev.muster.api.ListVolumesRequest;
import dev.muster.api.NodeVolume;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.api.VolumeAnswer;
import dev.muster.api.VolumeOrder;
import dev.muster.api.VolumeRefusal;
import dev.muster.manager.control.ControlFixture;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Node w1 is asked, and the test answers for it. */
class VolumesTest {
    private final ControlFixture cluster = new ControlFixture();
    private final List<VolumeOrder> ordered = new ArrayList<>();

    private record Said(Optional<ExecOutput> next) implements Conversation<ExecInput, ExecOutput> {
        @Override
        public void send(ExecInput message) {}

        @Override
        public void end() {}

        @Override
        public void close() {}
    }

    private void answer(Optional<ExecOutput> output) {
        cluster.node.set(order -> {
            ordered.add(order.getVolumes());
            return new Said(output);
        });
    }

    private void answer(VolumeAnswer.Builder answer) {
        answer(Optional.of(ExecOutput.newBuilder().setVolumes(answer).build()));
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
        answer(VolumeAnswer.newBuilder().addVolumes(volume));
        var request = ListVolumesRequest.newBuilder().setNode("w1").setSizes(true);

        assertThat(cluster.control.volumes().list(request.build()).getVolumesList())
                .containsExactly(volume);
        assertThat(ordered)
                .containsExactly(VolumeOrder.newBuilder()
                        .setNodeId(ControlFixture.WORKER)
                        .setList(request)
                        .build());
    }

    @Test
    void removingAVolumeIsAudited() {
        answer(VolumeAnswer.newBuilder());
        remove("data");
        assertThat(ordered.getFirst().getRemove().getName()).isEqualTo("data");
        assertThat(audit()).containsExactly("data asked of w1");
    }

    @Test
    void passesOnTheNodesRefusal() {
        answer(VolumeAnswer.newBuilder()
                .setRefusal(VolumeRefusal.newBuilder()
                        .setKind(VolumeRefusal.Kind.IN_USE)
                        .setText("volume is in use")));
        isRefused(RpcCode.FAILED_PRECONDITION, "volume is in use");
        assertThat(audit()).containsExactly("data not done on w1: volume is in use", "data asked of w1");
    }

    @Test
    void aNodeThatCannotBeAskedIsNamed() {
        answer(Optional.empty());
        isRefused(RpcCode.UNIMPLEMENTED, "node w1 runs an earlier version, which cannot be asked for its volumes");
        answer(Optional.of(ExecOutput.newBuilder()
                .setEnd(ExecEnd.newBuilder().setExitCode(1).setError("node w1 is not available"))
                .build()));
        isRefused(RpcCode.UNAVAILABLE, "node w1 is not available");
    }
}
