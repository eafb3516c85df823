package dev.muster.clients;

import dev.muster.cluster.CondaPackage;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real Traefik, Prometheus and OpenTofu, with the socket of the first manager. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(95)
@Tag("group.clients")
class ToolsIT {
    private final TestCluster cluster;
    private final Transcript transcript;

    ToolsIT(TestCluster cluster) {
        this.cluster = cluster;
        this.transcript = new Transcript(cluster, 1, "docker");
    }

    @Test
    @Order(1)
    void openTofuReachesNoChanges() throws IOException {
        Path tofu = CondaPackage.file("opentofu", "bin/tofu");
        Path plugins = CondaPackage.file("terraform-provider-docker", "plugins");
        Path directory = Files.createTempDirectory(cluster.dir(), "tofu");
        Files.createSymbolicLink(directory.resolve("tofu"), tofu);
        Files.createSymbolicLink(directory.resolve("plugins"), plugins);
        Files.copy(Transcript.FILES.resolve("opentofu.tf"), directory.resolve("main.tf"));
        transcript.play("opentofu", directory);
    }

    @Test
    @Order(2)
    void traefikFollowsAnUpdateAfterARestartOfTheDaemon() throws IOException {
        Path traefik = CondaPackage.file("traefik", "bin/traefik");
        Path directory = Files.createTempDirectory(cluster.dir(), "traefik");
        Files.createSymbolicLink(directory.resolve("traefik"), traefik);
        transcript.play("traefik", directory);
        cluster.restart(1, "");
        transcript.play("traefik-after-restart", directory);
    }

    @Test
    @Order(3)
    void prometheusFindsItsTargetsWithTheSocketsGroup() throws IOException {
        cluster.restart(1, "--group users");
        transcript.play("prometheus");
        cluster.restart(1, "");
    }
}
