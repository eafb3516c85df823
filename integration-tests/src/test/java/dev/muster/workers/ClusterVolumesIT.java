package dev.muster.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The life of a cluster volume, with {@link LoopDriverMain} as a service. */
@OnCluster(managers = 1, workers = 1, daemons = "--allow-privileged")
@Tag("group.storage")
class ClusterVolumesIT {
    private static final String STACK = """
        services:
          db:
            image: busybox
            command: [sh, -c, "echo $$NODE >>/data/starts; sync; exec sleep 1h"]
            environment: {NODE: "{{.Node.Hostname}}"}
            stop_signal: KILL
            volumes: [{type: cluster, source: data, target: /data}]
        volumes:
          data:
            driver: loop
            x-cluster-spec:
              access_mode: {scope: single, sharing: none}
              capacity_range: {required_bytes: 16m}
              secrets: [{key: password, secret: disks}]
        """;

    private final TestCluster cluster;
    private final Path disks;

    ClusterVolumesIT(TestCluster cluster) {
        this.cluster = cluster;
        this.disks = cluster.dir().resolve("disks");
    }

    @Test
    @Order(1)
    void aStackCreatesItsVolumeWhenTheDriverComes() throws IOException {
        Files.createDirectories(disks);
        var stack = Files.writeString(cluster.dir().resolve("shop.yml"), STACK);
        type("printf sesame | docker secret create disks - && muster stack deploy -d -c " + stack + " shop");
        soon("docker service ps --no-trunc shop_db", "no node runs the controller of driver loop");
        type("docker service update -d --constraint-add node.hostname==node-2 shop_db");

        // The container runs this machine's Java, with this test's classes.
        var classes = System.getProperty("java.class.path");
        var roots = Stream.of(classes.split(":", -1))
                .map(Path::of)
                .map(path -> path.startsWith(TestCluster.repository())
                        ? TestCluster.repository().toString()
                        : "/" + path.subpath(0, 2));
        var mounts = Stream.concat(roots, Stream.of("/usr", "/lib", "/lib64", System.getProperty("java.home")))
                .distinct()
                .filter(path -> Files.exists(Path.of(path)))
                .map(path -> " --mount type=bind,source=%1$s,target=%1$s,readonly".formatted(path))
                .collect(Collectors.joining());
        type("muster service create -d --name loop --mode global --privileged --network host --stop-signal KILL"
                + " --label muster.csi=name=loop,controller=true --mount type=bind,source=/dev,target=/dev"
                + " --mount type=bind,source=%1$s,target=%1$s".formatted(disks)
                + mounts
                + " --env 'NODE={{.Node.Hostname}}' busybox sh -c 'exec " + System.getProperty("java.home")
                + "/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx64m -cp " + classes + " "
                + LoopDriverMain.class.getName() + " " + disks + " $NODE'");

        starts(2, "node-2");
        assertThat(type("muster volume ls --cluster")).containsPattern("shop_data +loop +active +in use \\(1 node\\)");
        assertThat(cluster.type(1, "docker volume rm shop_data").toString())
                .contains("volume is in use by task shop_db.1");
    }

    @Test
    @Order(2)
    void theDataFollowsItsTaskFromADrainedNodeWhoseDaemonWasRestarted() throws IOException {
        cluster.restart(2, "");
        starts(2, "node-2");
        Files.delete(disks.resolve("calls"));

        type("docker node update --availability drain node-2 && docker service update -d --constraint-rm"
                + " node.hostname==node-2 shop_db");

        starts(1, "node-2 node-1");
        assertThat(Files.readAllLines(disks.resolve("calls")))
                .containsSubsequence(
                        "unpublish node-2",
                        "unstage node-2",
                        "detach node-2",
                        "attach node-1",
                        "stage node-1",
                        "publish node-1");
    }

    @Test
    @Order(3)
    void itLeavesALostNodeOnlyByForce() {
        type("docker node update --availability active node-2 && docker node update --availability drain node-1");
        starts(2, "node-2 node-1 node-2");
        type("docker node update --availability active node-1");
        cluster.host("poweroff", 2);

        soon(
                "docker service ps --no-trunc shop_db",
                "attached to node-2, which is down. If that host is powered off, run: muster volume detach"
                        + " --force shop_data");
        assertThat(cluster.type(1, "muster volume detach shop_data").toString()).contains("then add --force");
        assertThat(type("curl -s 127.0.0.1:9323/metrics")).containsPattern("muster_cluster_volumes.*blocked.* 1");
        assertThat(disks.resolve("shop_data.img.node")).hasContent("node-2");
        type("muster volume detach --force shop_data");

        starts(1, "node-2 node-1 node-2 node-1");
    }

    @Test
    @Order(4)
    void onlyVolumeRmDeletesIt() {
        type("muster stack rm shop");
        soon("muster volume ls --format '{{.Name}} is {{.Status}}.'", "shop_data is created.");
        assertThat(disks.resolve("shop_data.img")).exists();

        type("docker volume rm shop_data");

        soon("echo \"[$(docker volume ls -q)]\"", "[]");
        assertThat(disks.resolve("shop_data.img")).doesNotExist();
    }

    private String type(String line) {
        return cluster.type(1, line).ok();
    }

    /** Waits until the task runs on the host, and the volume has a line for each of its starts. */
    private void starts(int host, String nodes) {
        Eventually.within(
                Duration.ofMinutes(2),
                () -> assertThat(cluster.type(
                                        host,
                                        "docker exec $(docker ps -qf name=shop_db) cat /data/starts | uniq | xargs")
                                .ok())
                        .isEqualTo(nodes));
    }

    private void soon(String line, String expected) {
        Eventually.within(Duration.ofMinutes(2), () -> assertThat(type(line)).contains(expected));
    }
}
