package dev.muster.worker.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.DeviceRequest;
import dev.muster.api.container.DeviceRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CdiDirectoriesTest {
    private static final String TWO_GPUS = """
        cdiVersion: 0.7.0
        kind: nvidia.com/gpu
        devices:
        - {name: 0, containerEdits: {deviceNodes: [{path: /dev/null}]}}
        - {name: "1", containerEdits: {deviceNodes: [{path: /dev/zero}]}}
        - {name: GPU-a, containerEdits: {deviceNodes: [{path: /dev/null}]}}
        - {name: GPU-b, containerEdits: {deviceNodes: [{path: /dev/zero}]}}
        - {name: all, containerEdits: {deviceNodes: [{path: /dev/null}, {path: /dev/zero}], env: [ALL=1]}}
        containerEdits: {env: [DRIVER=1]}
        """;

    @TempDir
    Path root;

    private CdiDirectories directories;

    @BeforeEach
    void open() {
        directories = new CdiDirectories(List.of(root.resolve("etc"), root.resolve("run")));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }

    private List<String> reservable() {
        return directories.describe(List.of()).getResources().getGenericList().stream()
                .map(resource -> resource.getKind() + "=" + resource.getNamed())
                .toList();
    }

    private List<String> problems(DeviceRequest... inUse) {
        return directories.describe(List.of(inUse)).getProblemsList().stream()
                .map(problem -> problem.getMessage().replace(root + "/", ""))
                .toList();
    }

    private List<String> files(DeviceRequest.Builder request) {
        return directories.edits(List.of(request.build())).files().stream()
                .map(DeviceEdits.File::path)
                .toList();
    }

    @Test
    void aRequestForAnyGpuGetsAWarningOnlyIfThereAreSeveralVendors() throws IOException {
        var any = DeviceRequest.newBuilder().setCount(1);
        write("etc/nvidia.yaml", TWO_GPUS);
        write("etc/other.yaml", TWO_GPUS.replace("nvidia.com", "management.nvidia.com"));
        assertThat(directories.warning(List.of(any.build()))).isEmpty();

        write(
                "etc/amd.yaml",
                "{cdiVersion: 0.7.0, kind: amd.com/gpu, devices: [{name: 0, containerEdits: {deviceNodes: [{path: /dev/full}]}}]}");

        assertThat(directories.warning(List.of(any.build())).orElseThrow()).contains("amd.com/gpu, nvidia.com/gpu");
        assertThat(directories.warning(List.of(any.setDriver("nvidia").build())))
                .isEmpty();
    }

    @Test
    void aDeviceMayHaveNoPermissions() throws IOException {
        write("etc/nvidia.yaml", TWO_GPUS.replace("/dev/null", "/dev/null, permissions: none"));

        assertThat(directories
                        .edits(List.of(DeviceRequests.named("nvidia.com/gpu=all")))
                        .files())
                .map(DeviceEdits.File::access)
                .containsExactly("", "rwm");
    }

    @Test
    void aGpuIsReservedByItsUuidAndSharedByAnyName() throws IOException {
        write("etc/nvidia.yaml", "\uFEFF" + TWO_GPUS.replace("\n", "\r\n"));
        write("etc/other.yaml", TWO_GPUS.replace("nvidia.com", "management.nvidia.com"));
        assertThat(reservable()).containsExactly("nvidia.com/gpu=GPU-a", "nvidia.com/gpu=GPU-b");
        assertThat(problems()).isEmpty();
        assertThat(files(DeviceRequest.newBuilder().addDeviceIds("1"))).containsExactly("/dev/zero");
        assertThat(files(DeviceRequest.newBuilder().setDriver("nvidia").setCount(1)))
                .containsExactly("/dev/null");
        assertThat(directories
                        .edits(List.of(DeviceRequest.newBuilder().setCount(-1).build()))
                        .env())
                .containsExactly("DRIVER=1", "ALL=1");
        assertThatThrownBy(() -> files(DeviceRequest.newBuilder().setCount(3)))
                .hasMessageStartingWith("this node does not have 3 gpu: its CDI files describe only 2");
        assertThatThrownBy(
                        () -> files(DeviceRequest.newBuilder().setDriver("amd").setCount(-1)))
                .hasMessageStartingWith("this node does not have amd.com/gpu=all");
    }

    @Test
    void aFileThatIsNoDeviceOrNoProgramIsAProblemBeforeAContainerNeedsIt() throws IOException {
        write("text", "");
        write("run/a.yaml", """
                cdiVersion: 0.7.0
                kind: a.com/gpu
                devices:
                - {name: a, containerEdits: {deviceNodes: [{path: %1$s}]}}
                - {name: b, containerEdits: {hooks: [{hookName: createContainer, path: %1$s}]}}
                """.formatted(root.resolve("text")));

        assertThat(reservable()).isEmpty();
        assertThat(String.join(" ", problems())).contains("text is not a device", "text is not executable");
    }

    @Test
    void theLaterDirectoryWinsOverAnOutdatedFile() throws IOException {
        String file = """
            \uFEFF{"cdiVersion": "0.3.0", "kind": "a.com/gpu",\r
             "devices": [{"name": "all", "containerEdits": {"deviceNodes": [{"path": "%s"}]}}]}\r
            """;
        write("etc/a.json", file.formatted("/dev/none-such"));
        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith(
                        "device a.com/gpu=all cannot be used (etc/a.json: /dev/none-such does not exist). Generate");
        write("run/a.json", file.formatted("/dev/null"));
        assertThat(problems()).isEmpty();
        assertThat(reservable()).containsExactly("a.com/gpu=all");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        env: [DRIVER=1]  | mounts: [{hostPath: /lib/libcuda.so.1.2, containerPath: /l}] | 0 | /lib/libcuda.so.1.2 does not exist
        env: [DRIVER=1]  | hooks: [{hookName: createContainer, path: /bin/gone-ctk}]    | 0 | /bin/gone-ctk does not exist
        env: [DRIVER=1]  | hooks: [{hookName: sometime, path: /bin/sh}]                 | 0 | invalid hookName "sometime"
        env: [DRIVER=1]  | intelRdt: {closID: a}                                        | 0 | intelRdt is not supported
        env: [DRIVER=1]  | env: [DRIVER                                                 | 0 | line 9
        env: [DRIVER=1]  | env: [&a A=1, *a]                                            | 0 | aliases
        env: [ALL=1]     | netDevices: [{name: a}]                                      | 2 | netDevices is not supported
        path: /dev/zero  | path: /dev/none-such                                         | 1 | gpu=1 (and 2 more) cannot be used
        kind: nvidia.com | kind: /                                                      | 0 | a kind such as
        name: GPU-b      | name: GPU-a                                                  | 2 | described differently
        """)
    void aDeviceThatCannotWorkIsNotOfferedAndTheNodeSaysWhy(String part, String changed, int offered, String why)
            throws IOException {
        write("etc/nvidia.yaml", TWO_GPUS.replace(part, changed));
        assertThat(reservable()).hasSize(offered);
        assertThat(problems()).singleElement().asString().contains("etc/nvidia.yaml", why, "nvidia-ctk cdi generate");
    }

    @Test
    void aVanishedFileIsAProblemOnlyWhileTasksUseItsDevices() throws IOException {
        var inUse = DeviceRequests.named("nvidia.com/gpu=GPU-a");
        write("run/nvidia.yaml", TWO_GPUS);
        assertThat(problems(inUse)).isEmpty();
        Files.delete(root.resolve("run/nvidia.yaml"));
        assertThat(problems()).isEmpty();
        assertThat(problems(inUse))
                .singleElement()
                .asString()
                .startsWith("tasks use nvidia.com/gpu=GPU-a, but no CDI file in etc or run");
        assertThatThrownBy(() -> directories.edits(List.of(inUse))).isInstanceOf(DeviceFailure.class);
    }

    @Test
    void theDescriptionStaysSmallWhateverTheFilesHave() throws IOException {
        var many = new StringBuilder("cdiVersion: 0.7.0\nkind: a/b\ndevices:\n");
        for (int i = 0; i < 3000; i++) {
            many.append("- {name: d%d, containerEdits: {env: [N=%d]}}\n".formatted(i, i));
        }
        write("etc/many.yaml", many.toString());
        write("etc/empty.yaml", "");
        write("etc/huge.json", " ".repeat(2 << 20));
        assertThat(directories.describe(List.of()).getSerializedSize()).isLessThan(40 << 10);
        assertThat(String.join("\n", problems())).contains("empty.yaml", "larger than 1 MiB", "too many devices");
    }
}
