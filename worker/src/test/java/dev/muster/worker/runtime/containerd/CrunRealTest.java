package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import dev.muster.worker.runtime.ContainerMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kernel")
class CrunRealTest extends ContainerdRuntimeRealTest implements CdiContract, GuardContract {

    @Override
    public ContainerdConfig config() {
        return containerd.config();
    }

    @Override
    public Path cdiDirectory() {
        return containerd.directory().resolve("cdi");
    }

    /** By a script that hides version 2 of cgroups, of which crun wants all controllers or none. */
    @Override
    String ociRuntime() throws IOException {
        Path script = Files.writeString(temporary.resolve("crun"), """
            #!/bin/sh
            exec unshare --mount --propagation slave sh -c '
                umount /sys/fs/cgroup/unified 2>/dev/null
                exec crun "$@"' crun "$@"
            """);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return script.toString();
    }

    /** runc 1.1 keeps the directory's mode. */
    @Test
    void memoryMayHaveAnotherModeThanTheDirectoryWhosePlaceItTakes() throws InterruptedException {
        String id = started(
                ContainerSpec.getDefaultInstance(), new ContainerMount.Tmpfs("/etc", 0, 0711, List.of(), false));
        assertThat(output(id, "stat -c %a /etc")).isEqualTo("711");
    }
}
