package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.ClusterVolume;
import dev.muster.api.CsiReport;
import dev.muster.api.CsiStep;
import dev.muster.api.CsiWork;
import dev.muster.api.Secret;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CsiAssignmentsTest {
    private static final List<String> NODES = List.of("creator", "attacher", "waiting", "user", "other");

    private final ClusterState state = state();

    /** One volume is being created. The other is in use on one node, and is being attached to a second by a third. */
    private static ClusterState state() {
        var secret = Secret.newBuilder().setId("s1");
        secret.getSpecBuilder()
                .setData(ByteString.copyFromUtf8("hidden"))
                .getAnnotationsBuilder()
                .setName("array");
        var fresh = volume("fresh").setStep(step(CsiWork.Type.CREATE, "create", "creator"));
        var used = volume("used");
        used.addAttachmentsBuilder().setId("a1").setNodeId("user");
        used.addAttachmentsBuilder()
                .setId("a2")
                .setNodeId("waiting")
                .setStep(step(CsiWork.Type.ATTACH, "attach", "attacher"));
        return new ClusterStateBuilder()
                .put(secret.build())
                .put(fresh.build())
                .put(used.build())
                .build();
    }

    private static ClusterVolume.Builder volume(String name) {
        var volume = ClusterVolume.newBuilder().setId(name);
        volume.getSpecBuilder().putSecrets("password", "array");
        return volume;
    }

    private static CsiStep.Builder step(CsiWork.Type type, String workId, String worker) {
        return CsiStep.newBuilder().setType(type).setWorkId(workId).setWorker(worker);
    }

    @Test
    void aVolumesSecretsGoOnlyToTheNodesThatCallItsDriver() {
        assertThat(NODES)
                .filteredOn(id -> CsiAssignments.of(state, id).toString().contains("hidden"))
                .containsExactly("creator", "attacher", "user");
    }

    @Test
    void aNodeCannotReportTheWorkOfAnother() {
        assertThat(mayReport("create")).containsExactly("creator");
        assertThat(mayReport("attach")).containsExactly("attacher");
    }

    private List<String> mayReport(String workId) {
        var report = CsiReport.newBuilder().setWorkId(workId).build();
        return NODES.stream()
                .filter(id -> CsiAssignments.reported(state, id, report, Instant.EPOCH)
                        .isPresent())
                .toList();
    }
}
