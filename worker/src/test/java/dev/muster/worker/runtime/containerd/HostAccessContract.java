package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Device;
import dev.muster.worker.runtime.ContainerMount;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The access that containers get to their host, with any OCI runtime. */
interface HostAccessContract {
    String started(ContainerSpec spec, ContainerMount... mounts);

    String output(String id, String script) throws InterruptedException;

    private static ContainerSpec with(String source, String target, String permissions) {
        return ContainerSpec.newBuilder()
                .addDevices(
                        Device.newBuilder().setSource(source).setTarget(target).setPermissions(permissions))
                .build();
    }

    @Test
    default void hasTheDevicesThatAnyContainerHasAndNoOther() throws InterruptedException {
        String id = started(ContainerSpec.getDefaultInstance());
        String all = "/dev/fd /dev/full /dev/mqueue /dev/null /dev/ptmx /dev/pts /dev/random /dev/shm"
                + " /dev/stderr /dev/stdin /dev/stdout /dev/tty /dev/urandom /dev/zero";
        // crun adds a link to /proc/kcore, which is hidden.
        assertThat(output(id, "echo /dev/*").replace("/dev/core ", "")).isEqualTo(all);
        assertThat(output(id, "echo x >/dev/null; cat /dev/zero /dev/urandom | head -c 4 | wc -c"))
                .isEqualTo("4");
        assertThat(output(id, "mknod /tmp/disk b 254 0 && head -c 1 /tmp/disk 2>&1"))
                .contains("not permitted");
        assertThat(output(id, "mknod /tmp/zero c 1 5 && head -c 1 /tmp/zero | wc -c"))
                .isEqualTo("1");
    }

    @Test
    default void aDeviceIsThereWithItsPermissionsAndNoOther() throws InterruptedException {
        assumeTrue(Files.exists(Path.of("/dev/fuse")), "the kernel has no /dev/fuse");
        String id = started(with("/dev/fuse", "/dev/own/files", "rw"));
        assertThat(output(id, "test -c /dev/own/files && : <>/dev/own/files && echo opened"))
                .isEqualTo("opened");
        assertThat(output(id, "mknod /tmp/kmsg c 1 11 && : </tmp/kmsg 2>&1")).contains("not permitted");

        String reader = started(with("/dev/fuse", "", "r"));
        assertThat(output(reader, ": </dev/fuse && echo opened")).isEqualTo("opened");
        assertThat(output(reader, "(: >>/dev/fuse) 2>&1")).contains("not permitted");
    }

    @Test
    default void aMissingDeviceIsNamed() {
        assertThatThrownBy(() -> started(with("/dev/none-such", "", "")))
                .hasMessageContaining("device /dev/none-such does not exist on this node");
        assertThatThrownBy(() -> started(with("/etc/passwd", "", "")))
                .hasMessageContaining("/etc/passwd is not a device of this node");
    }

    @Test
    default void aPrivilegedContainerMayDoWhatItsHostMay() throws InterruptedException {
        String id = started(ContainerSpec.newBuilder().setPrivileged(true).build());
        assertThat(output(id, "mkdir -p /tmp/m && mount -t tmpfs none /tmp/m && echo mounted"))
                .isEqualTo("mounted");
        assertThat(output(id, "mknod /tmp/kmsg c 1 11 && : </tmp/kmsg && echo opened"))
                .isEqualTo("opened");
        assertThat(output(id, "grep -c ' /sys sysfs rw' /proc/mounts")).isEqualTo("1");
        assertThat(output(id, "grep -E ' /sys/fs/cgroup[^ ]* cgroup2? ro' /proc/mounts"))
                .isEmpty();
        assertThat(output(id, "test -c /dev/kmsg && test -c /dev/null && grep Seccomp: /proc/self/status"))
                .endsWith("0");
    }
}
