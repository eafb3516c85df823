package dev.muster.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

    @Test
    @Order(4)
    void portsAreListedForIpv6OnceTheyAreOpenThere() {
        cluster.type(1, "docker run -d --name six -p 7100:80 -p 127.0.0.1:7101:81 base busybox httpd -f -h /etc")
                .ok();
        assertThat(cluster.type(1, "docker port six 80").lines()).containsExactly("0.0.0.0:7100");

        cluster.type(1, "ip address add 2001:db8:1::11/64 dev eth0 nodad").ok();
        cluster.type(1, "timeout 120 sh -c 'until curl -fsm 2 http://[2001:db8:1::11]:7100/passwd; do sleep 1; done'")
                .ok();

        assertThat(cluster.type(1, "docker port six").lines())
                .containsExactlyInAnyOrder("80/tcp -> 0.0.0.0:7100", "80/tcp -> [::]:7100", "81/tcp -> 127.0.0.1:7101");
        assertThat(cluster.type(1, "muster ps").ok()).contains("0.0.0.0:7100->80/tcp, [::]:7100->80/tcp");
    }

    @Test
    @Order(5)
    void aCompressedArchiveWithoutItsEndIsRefusedWithTheReason() {
        for (var command : List.of("cp - six:/tmp", "load", "import -", "build -")) {
            var script = "docker export six | xz -0 | head -c -1 | DOCKER_BUILDKIT=0 docker " + command;
            assertThat(cluster.type(1, script + " 2>&1; echo code $?").ok())
                    .as(command)
                    .contains("xz failed: ")
                    .endsWith("code 1");
        }
    }

    private void compare(String file) throws IOException {
        var all = new SoftAssertions();
        for (var each : EngineCases.read(RECORDED.resolve(file)).cases()) {
            all.assertThat(engine.result(each)).as(each.name()).isIn(each.expected());
        }
        all.assertAll();
    }
}
