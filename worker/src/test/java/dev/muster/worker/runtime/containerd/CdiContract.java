package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.api.ContainerSpec;
import dev.muster.api.DeviceRequest;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.ExecPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Devices from a CDI file in NVIDIA's shape, with any OCI runtime. /dev/fuse is the GPU, and a text file its library. */
interface CdiContract {
    String FILE = """
        cdiVersion: 0.7.0
        kind: nvidia.com/gpu
        devices:
        - name: "0"
          containerEdits:
            additionalGids: [44]
            deviceNodes: [{path: /dev/nvidia0, hostPath: /dev/fuse, fileMode: 432, uid: 0, gid: 44, permissions: rwm}]
        - name: "1"
          containerEdits:
            deviceNodes: [{path: /dev/nvidia1, hostPath: /dev/kmsg, fileMode: 384}]
        containerEdits:
          env: [NVIDIA_VISIBLE_DEVICES=void]
          mounts:
          - {hostPath: %s, containerPath: /usr/lib/gpu/libcuda.so.550, options: [ro, nosuid, nodev, rbind, rprivate]}
        """;

    String HOOK = """
          hooks:
          - hookName: createContainer
            path: /bin/sh
            args: [sh, -c, 'cd "$(sed "s/.*bundle.:.//; s/\\".*//")/rootfs" && ln -s $LIBRARY usr/lib/gpu/libcuda.so.1']
            env: [LIBRARY=libcuda.so.550, PATH=/usr/bin:/bin]
        """;

    ContainerRuntime runtime();

    Path cdiDirectory();

    String started(ContainerSpec spec, ContainerMount... mounts);

    String output(String id, String script) throws InterruptedException;

    private void describe(String more) throws IOException {
        assumeTrue(Files.exists(Path.of("/dev/fuse")), "the kernel has no /dev/fuse");
        Path library = Files.writeString(Files.createDirectories(cdiDirectory()).resolve("libcuda"), "cuda");
        Files.writeString(cdiDirectory().resolve("nvidia.yaml"), FILE.formatted(library) + more);
    }

    private static ContainerSpec.Builder withGpu(String id) {
        return ContainerSpec.newBuilder()
                .setUser("1000:1000")
                .addEnv("NVIDIA_VISIBLE_DEVICES=all")
                .addDeviceRequests(DeviceRequest.newBuilder().addDeviceIds(id));
    }

    private String outputAs(String user, String id, String script) throws InterruptedException {
        var command = new ExecCommand(
                List.of("sh", "-c", script),
                List.of(),
                Optional.of(user),
                List.of(),
                Optional.empty(),
                Optional.empty());
        return runtime()
                .exec(id, new ExecPlan(command, Duration.ofMinutes(1), 1000))
                .output()
                .strip();
    }

    @Test
    default void anOrdinaryUserOpensItsGpuThroughTheGroupAndNobodyOpensAnother() throws Exception {
        describe("");
        String id = started(withGpu("0").build());
        String use = ": <>/dev/nvidia0 && echo $(id -G) $NVIDIA_VISIBLE_DEVICES $(cat /usr/lib/gpu/*) /dev/nvidia*";
        assertThat(output(id, use)).isEqualTo("1000 44 void cuda /dev/nvidia0");
        assertThat(outputAs("7:7", id, use)).isEqualTo("7 44 void cuda /dev/nvidia0");
        assertThat(outputAs("0", id, "mknod /tmp/other c 1 11 && : </tmp/other 2>&1"))
                .contains("not permitted");
        assertThat(output(started(withGpu("1").build()), "stat -c '%u:%g %a' /dev/nvidia1"))
                .isEqualTo("1000:1000 600");
    }

    @Test
    default void aHookLinksTheLibraryEvenInAReadOnlyRoot() throws Exception {
        describe(HOOK);
        String id = started(withGpu("0").setReadOnly(true).build());
        assertThat(output(id, "cat /usr/lib/gpu/libcuda.so.1")).isEqualTo("cuda");
        assertThat(outputAs("0", id, "touch /x 2>&1")).contains("Read-only");
    }

    @Test
    default void noContainerStartsWithoutItsDevice() throws IOException {
        describe("");
        assertThatThrownBy(() -> started(withGpu("2").build()))
                .hasMessageContainingAll(
                        "this node does not have gpu=2", "There are nvidia.com/gpu=0, nvidia.com/gpu=1");
    }
}
