package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Settings that an operator makes on a host: log servers and daemon.json. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(150)
@Tag("group.containers")
class NodeSettingsIT {

    private static final int WORKER = 4;

    private final TestCluster cluster;

    NodeSettingsIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    @Order(1)
    void rsyslogAndJournaldGetWhatWasWrittenWhileTheyWereAway() throws IOException {
        new Transcript(cluster, 2, "docker").play("log-servers");
    }

    @Test
    @Order(2)
    void aDaemonDoesWhatItsFileSays() throws IOException {
        var own = Files.createTempDirectory(cluster.dir(), "settings");
        cluster.type(WORKER, "cd %s && . %s/functions.sh && certificates".formatted(own, Transcript.FILES))
                .ok();
        var file = Files.writeString(own.resolve("daemon.json"), """
            {"log-driver": "local", "log-opts": {"max-file": "2"}, "labels": ["zone=north"], "live-restore": true,
             "default-ulimits": {"nofile": {"Name": "nofile", "Soft": 777, "Hard": 888}},
             "dns-search": ["outside.test"], "features": {"buildkit": true},
             "default-address-pools": [{"base": "172.30.0.0/16", "size": 24}],
             "hosts": ["unix:///var/run/docker.sock", "tcp://127.0.0.1:2376"], "tlsverify": true,
             "tlscacert": "%1$s/ca.pem", "tlscert": "%1$s/cert.pem", "tlskey": "%1$s/key.pem"}""".formatted(own));
        cluster.restart(WORKER, "--config-file " + file);
        cluster.type(
                        1,
                        "muster service create -d --name set --init --constraint engine.labels.zone==north -p 8099:80 busybox sleep 1h")
                .ok();

        soon("DOCKER_HOST= docker exec set.1 sh -c 'ulimit -n; ulimit -Hn' | xargs", "777 888");
        soon("docker inspect -f '{{.HostConfig.LogConfig}}' set.1", "{local map[max-file:2]}");
        prints(
                "docker run --rm busybox sh -c 'ulimit -n; ip route' | grep -oE '^777|via 172.30.0.1' | xargs",
                "777 via 172.30.0.1");
        prints("docker run --rm busybox timeout 5 wget -qO- http://web.outside.test/", cluster.address(WORKER));
        soon("docker exec set.1 grep search /etc/resolv.conf", "search outside.test");
        prints("docker run --rm --network host busybox grep search /etc/resolv.conf", "search outside.test");
        prints("docker run --rm --dns-search own.test busybox grep search /etc/resolv.conf", "search own.test");
        prints("docker run --rm -h 'bad host!' busybox true 2>&1 | grep -o 'invalid hostname'", "invalid hostname");
        soon(
                "DOCKER_CERT_PATH=" + own + " docker --tlsverify -H tcp://localhost:2376 info -f '{{.LoggingDriver}}'",
                "local");
        assertThat(cluster.type(WORKER, "curl -sf --cacert " + own + "/ca.pem https://localhost:2376/info")
                        .exit())
                .isNotZero();

        cluster.type(1, "muster service rm set").ok();
        soon("docker ps -aq -f name=set", "");
        cluster.restart(WORKER, "");
        prints("docker run --rm busybox timeout 5 wget -qO- http://web.outside.test/", cluster.address(WORKER));
    }

    @Test
    @Order(3)
    void rootInAContainerIsNobodyOnTheHost() throws IOException {
        cluster.type(WORKER, "docker run --rm -v kept:/kept busybox sh -c 'touch /kept/old; chown 70:71 /kept/old'")
                .ok();
        var file = Files.writeString(cluster.dir().resolve("mapped.json"), "{\"userns-remap\": \"default\"}");
        cluster.restart(WORKER, "--allow-privileged --config-file " + file);
        new Transcript(cluster, WORKER, "docker").play("mapped-users");
        cluster.restart(WORKER, "");
        // After a slow start the node is down, and the next class would lose it.
        Eventually.within(
                Duration.ofSeconds(60),
                () -> assertThat(new SwarmView(cluster).nodes(1)).contains("node-4 Ready"));
    }

    private void soon(String line, String expected) {
        Eventually.within(Duration.ofSeconds(60), () -> prints(line, expected));
    }

    private void prints(String line, String expected) {
        assertThat(cluster.type(WORKER, line).ok()).isEqualTo(expected);
    }
}
