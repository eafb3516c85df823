package dev.muster.worker.runtime.oci;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.api.ContainerSpec;
import dev.muster.api.ResourceRequirements;
import dev.muster.worker.device.DeviceEdits;
import dev.muster.worker.runtime.ContainerNetwork;
import dev.muster.worker.runtime.ImageConfig;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.TaskPlans;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The access to the host that a spec grants. */
class HostAccessSpecTest {
    private static final long ALL_BUT_ONE = -1L & ~(1L << 24);

    private static final HostFeatures HOST = new HostFeatures(
            false,
            Set.of(),
            40,
            "amd64",
            6,
            1,
            Optional.empty(),
            List.of("/sys/heat"),
            Optional.of("strict"),
            "/muster",
            1024,
            ALL_BUT_ONE);

    private static JsonNode write(ContainerSpec spec, HostDevice... devices) throws IOException {
        var image = new ImageConfig(
                "linux",
                "amd64",
                List.of("/entry"),
                List.of(),
                List.of(),
                "",
                "",
                Set.of(),
                Set.of(),
                "",
                Optional.empty(),
                Map.of());
        var plan = TaskPlans.of(
                "c1",
                Map.of(),
                new ImageHandle("x@sha256:0", "sha256:0", "sha256:1", image),
                spec,
                ResourceRequirements.getDefaultInstance(),
                "box",
                new ContainerNetwork.Isolated(),
                List.of(),
                Optional.empty());
        return new ObjectMapper()
                .readTree(OciSpec.write(
                        plan,
                        ContainerUser.root(),
                        new OciSpec.Devices(List.of(devices), Map.of(), DeviceEdits.NONE),
                        HOST,
                        Optional.empty()));
    }

    @Test
    void aPrivilegedContainerIsConfinedByNothing() throws IOException {
        var spec = ContainerSpec.newBuilder().setPrivileged(true).addCapabilityDrop("ALL");
        JsonNode written = write(spec.build());
        assertThat(written.at("/process/capabilities/effective"))
                .as("what the host has itself")
                .hasSize(40);
        assertThat(written.path("process").has("apparmorProfile")).isFalse();
        assertThat(written.at("/linux/resources/devices").toString())
                .isEqualTo("[{\"allow\":true,\"access\":\"rwm\"}]");
        for (String limit : List.of("maskedPaths", "readonlyPaths", "seccomp")) {
            assertThat(written.path("linux").has(limit)).as(limit).isFalse();
        }
        assertThat(written.path("mounts").toString()).doesNotContain("\"ro\"");
    }

    @Test
    void aDeviceWithoutPermissionsExistsAndHasNoRule() throws IOException {
        JsonNode linux = write(
                        ContainerSpec.getDefaultInstance(), new HostDevice("/dev/usb", "c", 188, 3, 0660, 0, 20, ""))
                .path("linux");
        assertThat(linux.path("devices").toString()).contains("/dev/usb");
        assertThat(linux.at("/resources/devices").toString()).doesNotContain("188");
    }

    @Test
    void givesTheDevicesThatItIsTold() throws IOException {
        JsonNode linux = write(
                        ContainerSpec.getDefaultInstance(), new HostDevice("/dev/usb", "c", 188, 3, 0660, 0, 20, "rw"))
                .path("linux");
        assertThat(linux.path("devices").toString())
                .isEqualTo("[{\"path\":\"/dev/usb\",\"type\":\"c\",\"major\":188,\"minor\":3,\"fileMode\":432,"
                        + "\"uid\":0,\"gid\":20}]");
        assertThat(linux.at("/resources/devices").toString())
                .startsWith("[{\"allow\":false,\"access\":\"rwm\"}")
                .endsWith("{\"allow\":true,\"type\":\"c\",\"major\":188,\"minor\":3,\"access\":\"rw\"}]");
    }
}
