package dev.muster.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that one node builds the images that BuildKit builds, and runs containers as Docker does with both runtimes. */
@OnCluster(managers = 1, daemons = "--oci-runtime crun")
@Tag("group.containers")
class EngineDifferentialIT {
    private static final Path RECORDED =
            TestCluster.repository().resolve("integration-tests/src/test/resources/differential/engine");

    private final TestCluster cluster;
    private final EngineCases.Engine engine;

    EngineDifferentialIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        this.engine = new EngineCases.Engine(
                script -> cluster.type(1, "export DOCKER_BUILDKIT=0\n" + script),
                RECORDED,
                Files.createDirectory(cluster.dir().resolve("engine")),
                "busybox:1.36");
    }

    @Test
    @Order(1)
    void containersBehaveAsInDockerWithCrun() throws IOException {
        compare("containers.txt");
    }

    @Test
    @Order(2)
    void imagesAreThoseOfBuildKit() throws IOException {
        compare("dockerfiles.txt");
    }

    @Test
    @Order(3)
    void containersBehaveAsInDockerWithRunc() throws IOException {
        cluster.host("stop", 1);
        Files.writeString(cluster.daemonOptions(), "--oci-runtime runc");
        cluster.host("start", 1);
        assertThat(cluster.type(1, "docker info --format '{{.DefaultRuntime}}'").ok())
                .isEqualTo("runc");
        compare("containers.txt");
    }

    private void compare(String file) throws IOException {
        var all = new SoftAssertions();
        for (var each : EngineCases.read(RECORDED.resolve(file)).cases()) {
            all.assertThat(engine.result(each)).as(each.name()).isIn(each.expected());
        }
        all.assertAll();
    }
}
