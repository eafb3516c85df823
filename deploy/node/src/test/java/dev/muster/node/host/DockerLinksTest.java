package dev.muster.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DockerLinksTest {

    @TempDir
    Path root;

    private Path directory(String path) throws IOException {
        return Files.createDirectories(root.resolve(path));
    }

    @Test
    void theLinksReplaceEmptyDirectoriesAndFollowTheDataDirectory() throws IOException {
        directory("disk/docker/containers");
        Path docker = Files.createSymbolicLink(root.resolve("docker"), Path.of("disk/docker"));

        assertThat(DockerLinks.make(docker, directory("old"))).isEmpty();
        assertThat(DockerLinks.make(docker, directory("new"))).isEmpty();

        assertThat(directory("new/logs")).isEqualTo(docker.resolve("containers").toRealPath());
        assertThat(directory("new/volumes")).isEqualTo(docker.resolve("volumes").toRealPath());
    }

    @Test
    void dockersDataAndTheOperatorsLinksStay() throws IOException {
        Path container = directory("docker/containers/c1");
        Path volumes = Files.createSymbolicLink(root.resolve("docker/volumes"), Path.of("../not-mounted"));

        assertThat(DockerLinks.make(root.resolve("docker"), directory("muster")))
                .hasSize(2)
                .allMatch(problem -> problem.contains("contains Docker's data"));

        assertThat(container).isDirectory();
        assertThat(Files.readSymbolicLink(volumes)).hasToString("../not-mounted");
    }
}
