package dev.muster.cli.share;

import static dev.muster.cli.share.TestArchive.layer;
import static dev.muster.cli.share.TestArchive.saved;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ShareImageRequest;
import dev.muster.cli.FakeDaemon;
import dev.muster.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts stand in for the programs. */
class ImageSourceTest {

    @AutoClose
    private final FakeManager manager = new FakeManager();

    @TempDir
    private Path directory;

    @BeforeEach
    void install() throws IOException {
        Files.write(directory.resolve("app.tar"), saved("localhost/app:latest", layer(1000, 256)));
        for (String name : ImageTool.NAMES) {
            program(name, "case $* in 'save app:latest' | push*) /bin/cat app.tar ;; manifest*) exit 1 ;; esac");
        }
    }

    private Path program(String name, String script) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private Run share(String words) {
        return manager.run(directory, "image share " + words, new byte[0]);
    }

    @Test
    void takesTheFirstSourceThatHasTheImageOrTheChosenOne() throws IOException {
        byte[] archive = Files.readAllBytes(directory.resolve("app.tar"));
        manager.daemon.raw(
                "/images/get?names=app%3Alatest", _ -> FakeDaemon.chunked("application/x-tar", archive, 700));

        assertThat(share("app").out()).startsWith("Reading app:latest from docker\n");
        assertThat(share("--from buildah app").out()).startsWith("Reading app:latest from buildah\n");
        assertThat(share("--from node app").out()).startsWith("Reading app:latest from the node\n");
        program("docker", "[ $1 = version ]");
        assertThat(share("app").out()).startsWith("Reading app:latest from podman\n");

        assertThat(manager.shared)
                .extracting(ShareImageRequest::getName)
                .hasSize(4)
                .containsOnly("app:latest");
    }

    @Test
    void saysWhereItHasLooked() throws IOException {
        program("docker", "echo '{\"Platform\":{\"Name\":\"Muster\"}}'");
        Files.delete(directory.resolve("podman"));
        program("buildah", "echo image not known >&2; exit 125");

        assertThat(share("app:1")).isEqualTo(new Run(1, "", """
            cannot find the image app:1:
              docker is connected to Muster
              podman is not installed
              buildah: image not known
              the node does not have it
            Build or pull it first, or specify an archive with --input
            """));
    }

    @Test
    void noPlatformOfAManifestListIsDroppedInSilence() throws IOException {

        program("podman", "[ $1 != save ] || /bin/cat app.tar");

        assertThat(share("--from podman app").err()).startsWith("WARNING: podman saves one platform");
    }

    @Test
    void aLinkToMusterIsNotDocker() throws IOException {
        Files.delete(directory.resolve("docker"));
        Files.createSymbolicLink(directory.resolve("docker"), program("muster", ""));
        assertThat(share("--from docker app").err()).contains("docker is Muster itself");
    }

    @Test
    void aFailedSaveSharesNothing() throws IOException {
        for (String output : List.of(":", "/bin/cat app.tar")) {
            program("docker", "[ $1 != save ] || { " + output + "; echo disk error >&2; exit 1; }");
            assertThat(share("app").err()).contains("`docker save`", "disk error");
        }
        assertThat(manager.shared).isEmpty();
    }

    @Test
    void refusesWrongCommandLines() {
        assertThat(share("").err()).startsWith("specify an image");
        assertThat(share("--from ctr app").err()).contains("must be one of docker, podman, buildah, node");
        assertThat(share("--from node -i app.tar").err()).contains("cannot be combined");
        assertThat(share("-i none.tar").err()).endsWith("none.tar: no such file or directory\n");
    }
}
