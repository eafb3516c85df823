package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests on files in the kernel's format. */
class MemoryProtectionTest {
    @TempDir
    Path containers;

    private Path cgroup(String name, String low) throws IOException {
        Path file = Files.createDirectories(containers.resolve(name)).resolve("memory.low");
        return Files.writeString(file, low + "\n");
    }

    @Test
    void theCgroupAboveIsProtectedAsMuchAsItsContainers() throws IOException {
        var protection = new MemoryProtection(containers);
        Path all = cgroup("", "0");
        cgroup("a", "1000");
        cgroup("b", "0");
        Path c = cgroup("c", "500");
        protection.containerRemoved();
        assertThat(all).as("nothing is reserved yet").hasContent("0");

        protection.containerAdded();
        assertThat(all).hasContent("1500");

        Files.delete(c);
        protection.containerRemoved();
        assertThat(all).hasContent("1000");
    }

    @Test
    void theParentOfAGuardedContainerIsProtectedToo() throws IOException {
        Path all = cgroup("", "0");
        Path parent = cgroup("guarded-a", "0");
        cgroup("guarded-a/a", "1000");

        new MemoryProtection(containers).containerAdded();

        assertThat(parent).hasContent("1000");
        assertThat(all).hasContent("1000");
    }

    @Test
    void versionOneHasNoSuchFile() {
        new MemoryProtection(containers).containerAdded();

        assertThat(containers).isEmptyDirectory();
    }
}
