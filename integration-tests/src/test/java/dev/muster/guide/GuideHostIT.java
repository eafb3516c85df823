package dev.muster.guide;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.muster.cluster.CondaPackage;
import dev.muster.cluster.SshServer;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the guide does on one host: its compose files with Docker Compose, and its commands. The third host leaves the
 * cluster for good, so this class comes last.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(Guide.Shared.class)
@Order(Order.DEFAULT + 5)
@Tag("cluster")
@Tag("group.guide")
class GuideHostIT {
    private static final int MANAGER = 1;
    private static final int WORKER = 2;
    private static final int ALONE = 3;

    /** The host on which each file runs in the quick tests. */
    private static final Map<String, Integer> QUICK =
            Map.of("three-tier", WORKER, "registry", MANAGER, "elk", MANAGER, "monitoring", ALONE);

    /** The guide's 9.3 and 11 in one. Its limit of 64,000 open files is more than some machines allow. */
    private static final String DAEMON_JSON = """
        {"log-driver": "json-file", "log-opts": {"max-size": "10m", "max-file": "3", "labels": "tier", "env": "STAGE"},
         "storage-driver": "overlay2", "storage-opts": ["overlay2.override_kernel_check=true"],
         "max-concurrent-downloads": 10, "max-concurrent-uploads": 10,
         "default-ulimits": {"nofile": {"Name": "nofile", "Hard": 4000, "Soft": 4000}},
         "live-restore": true, "userland-proxy": false, "icc": false,
         "default-address-pools": [{"base": "172.80.0.0/16", "size": 24}]}""";

    private final TestCluster cluster;

    GuideHostIT(Guide guide) {
        this.cluster = guide.cluster();
    }

    @BeforeAll
    void oneHostIsInNoCluster() throws IOException {
        cluster.type(ALONE, "docker swarm leave").ok();
        Path file = Files.writeString(cluster.dir().resolve("daemon.json"), DAEMON_JSON);
        cluster.restart(ALONE, "--allow-privileged --config-file " + file);
    }

    static Stream<Arguments> quick() {
        return QUICK.keySet().stream().sorted().map(file -> arguments(file, QUICK.get(file)));
    }

    @ParameterizedTest(name = "{0} on host {1}")
    @MethodSource("quick")
    @Order(1)
    void composeRunsEachFile(String file, int host) throws IOException {
        compose(file, host);
    }

    @Test
    @Order(2)
    void theCommandsWork() throws IOException {
        new Transcript(cluster, ALONE, "docker").play("guide-commands");
    }

    @Test
    @Order(3)
    void thePipelinesBuildPushAndDeploy() throws IOException {
        installCompose();
        try (var ssh = SshServer.start(cluster, MANAGER, ComposeFiles.write(cluster))) {
            new Transcript(cluster, ALONE, "docker").play("guide-pipelines", ssh.folder());
        }
    }

    @Test
    @Order(4)
    void composeRunsEachFileOnTheOtherKindsOfHost() throws IOException {
        cluster.restart(MANAGER, "--allow-privileged");
        cluster.restart(WORKER, "--allow-privileged");
        for (int host : List.of(MANAGER, WORKER, ALONE)) {
            for (var quick : QUICK.entrySet()) {
                if (quick.getValue() != host) {
                    compose(quick.getKey(), host);
                }
            }
        }
    }

    private void installCompose() {
        Path program = CondaPackage.file("docker-compose", "bin/docker-compose");
        cluster.type(
                        MANAGER,
                        "mkdir -p $DOCKER_CONFIG/cli-plugins && ln -sf " + program + " $DOCKER_CONFIG/cli-plugins")
                .ok();
    }

    private void compose(String file, int host) throws IOException {
        installCompose();
        Path folder = ComposeFiles.write(cluster);
        Files.createSymbolicLink(folder.resolve("compose"), Transcript.FILES.resolve("compose.sh"));
        Files.writeString(
                folder.resolve(".env"),
                "COMPOSE_PROJECT_NAME=guide\nCOMPOSE_FILE=%1$s.yml:%1$s-images.yml\n".formatted(file),
                StandardOpenOption.APPEND);
        var transcript = new Transcript(cluster, host, "docker");
        try {
            transcript.play("compose-" + file, folder);
        } finally {
            transcript.play("compose-down", folder);
        }
    }
}
