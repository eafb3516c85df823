package dev.muster.worker.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ListVolumesRequest;
import dev.muster.api.NodeVolume;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.NodeVolumes;
import dev.muster.worker.volume.VolumeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node has two volumes: "data" with five bytes, and the empty "logs". */
class VolumeAnswersTest {
    @TempDir
    Path root;

    private LocalVolumes volumes;
    private VolumeAnswers answers;

    @BeforeEach
    void make() throws IOException {
        volumes = LocalVolumes.open(root.resolve("volumes"), () -> Instant.EPOCH, new HostEvents());
        answers = new VolumeAnswers(new NodeVolumes(volumes, Map::of), _ -> Optional.empty());
        volumes.create(new VolumeRequest("logs", "", Map.of(), Map.of(), false));
        var data = volumes.create(new VolumeRequest("data", "", Map.of(), Map.of("a", "b"), false));
        Files.writeString(data.mountpoint().resolve("file"), "12345");
    }

    private List<NodeVolume> list(ListVolumesRequest.Builder request) {
        return answers.list(request.build()).getVolumesList();
    }

    /** The code of the failure; empty on success. */
    private Optional<RpcCode> remove(String name) {
        try {
            answers.remove(RemoveVolumeRequest.newBuilder().setName(name).build());
            return Optional.empty();
        } catch (RpcFailure e) {
            return Optional.of(e.code());
        }
    }

    @Test
    void tellsAllOrThoseThatAreNamed() {
        assertThat(list(ListVolumesRequest.newBuilder()))
                .extracting(NodeVolume::getName)
                .containsExactly("data", "logs");
        assertThat(list(ListVolumesRequest.newBuilder()
                        .addNames("data")
                        .addNames("gone")
                        .addNames("../volumes/logs")))
                .singleElement()
                .satisfies(volume -> {
                    assertThat(volume.getLabelsMap()).containsEntry("a", "b");
                    assertThat(volume.hasBytes()).isFalse();
                });
    }

    @Test
    void sizesAreCountedWhenAskedFor() {
        assertThat(list(ListVolumesRequest.newBuilder().setSizes(true)))
                .extracting(NodeVolume::getBytes)
                .containsExactly(5L, 0L);
    }

    @Test
    void removesWhatNobodyUsesAndNothingElse() {
        volumes.adopt("task1", "data");
        assertThat(remove("data")).contains(RpcCode.FAILED_PRECONDITION);
        volumes.release("task1", false);
        assertThat(remove("data")).isEmpty();
        assertThat(remove("data")).contains(RpcCode.NOT_FOUND);
        assertThat(remove("../volumes/logs")).contains(RpcCode.NOT_FOUND);
        assertThat(volumes.list()).hasSize(1);
    }
}
