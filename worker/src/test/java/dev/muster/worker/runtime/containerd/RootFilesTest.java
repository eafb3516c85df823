package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.containerd.types.Mount;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.oci.ContainerUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests on an image of two layers, as a snapshotter provides it. Needs root for mounting. */
@Tag("kernel")
class RootFilesTest {
    @TempDir
    Path temporary;

    private Path lower;
    private Path upper;

    @BeforeEach
    void makeLayers() throws IOException {
        lower = Files.createDirectories(temporary.resolve("1"));
        upper = Files.createDirectories(temporary.resolve("2"));
        Files.createDirectories(lower.resolve("etc"));
        Files.writeString(lower.resolve("etc/passwd"), "old:x:5:5::/:/bin/sh\n");
        Files.writeString(lower.resolve("etc/group"), "old:x:5:\n");
    }

    private RootFiles files() {
        var mount = Mount.newBuilder()
                .setType("overlay")
                .setSource("overlay")
                .addOptions("index=off")
                .addOptions("workdir=" + temporary.resolve("none"))
                .addOptions("upperdir=" + temporary.resolve("none"))
                .addOptions("lowerdir=" + upper + ":" + lower)
                .build();
        return RootFiles.ofImage(new ImageRoots(temporary.resolve("place")), List.of(mount));
    }

    /** As images of Nix have it. */
    private void linkEtcToAStore() throws IOException {
        var store = Files.createDirectories(upper.resolve("nix/store/etc"));
        Files.createSymbolicLink(upper.resolve("etc"), Path.of("/nix/store/etc"));
        Files.writeString(store.resolve("users"), "nixbld:x:30001:30000::/:/bin/sh\n");
        Files.createSymbolicLink(store.resolve("passwd"), Path.of("../../../../../nix/store/etc/users"));
        Files.setPosixFilePermissions(
                Files.createDirectory(store.resolve("run")), PosixFilePermissions.fromString("rwx--x---"));
    }

    @Test
    void linksLeadWhereTheyLeadTheContainersPrograms() throws IOException {
        linkEtcToAStore();
        try (var files = files()) {
            assertThat(new ImageUsers().resolve("chain", files, "nixbld", List.of()))
                    .isEqualTo(new ContainerUser(30001, 30000, List.of(30000L), true));
            assertThat(files.text("/etc/group")).as("hidden by the link").isEmpty();
            var tmpfs = new ContainerMount.Tmpfs("/etc/run", 0, 0, List.of(), false);
            assertThat(files.completed(List.of(tmpfs))).containsExactly(tmpfs.withMode(0710));
        }
        assertThat(temporary.resolve("place")).isEmptyDirectory();
    }

    @Test
    void noLinkLeadsToAFileOfTheHost() throws IOException {
        var outside = Files.writeString(temporary.resolve("secret"), "host");
        Files.createDirectories(upper.resolve("etc"));
        Files.createSymbolicLink(upper.resolve("etc/passwd"), outside);
        Files.createSymbolicLink(upper.resolve("up"), Path.of("../../../../../.."));
        try (var files = files()) {
            assertThat(files.text("/etc/passwd")).isEmpty();
            assertThat(files.text("/up" + outside)).isEmpty();
            assertThat(files.text("/up/etc/group")).contains("old:x:5:\n");
        }
    }

    @Test
    void readsOnlyRegularFiles() throws IOException {
        Files.createDirectories(upper.resolve("etc/passwd"));
        try (var files = files()) {
            assertThat(files.text("/etc/passwd")).isEmpty();
            assertThat(files.text("/none")).isEmpty();
        }
    }
}
