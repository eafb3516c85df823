package dev.muster.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The names and connections of a clustered application's members, from their start to their end. */
@OnCluster(managers = 1, workers = 1)
@Tag("group.networks")
class MemberNamesIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    /** As a container's first process, httpd ignores SIGTERM. So a task stops when the test kills it. */
    private static final String STACK = """
            services:
              one:
                image: busybox
                hostname: one
                command: httpd -f -h /etc
                stop_grace_period: 10m
                healthcheck: {test: "timeout 2 wget -qO- http://two/hostname", start_period: 10m, start_interval: 1s}
              two:
                image: busybox
                hostname: two
                command: httpd -f -h /etc
                stop_grace_period: 10m
                healthcheck: {test: "timeout 2 wget -qO- http://one/hostname", start_period: 10m, start_interval: 1s}
            """;

    private final TestCluster cluster;

    MemberNamesIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private String type(String line) {
        return cluster.type(1, line).ok();
    }

    private TaskView task(String service) {
        Eventually.within(
                SOON, () -> assertThat(TaskView.running(cluster, service)).hasSize(1));
        return TaskView.running(cluster, service).getFirst();
    }

    private static String page(TaskView from, String host) {
        return from.in("timeout", "5", "wget", "-qO-", "http://" + host + "/hostname")
                .ok();
    }

    private void kill(TaskView task) {
        cluster.on(task.host(), "kill", "-9", Long.toString(task.pid())).ok();
    }

    @Test
    @Order(1)
    void withAPublishedPortTheHostnameIsOneAddressInsideAndOutside() {
        type("muster network create peers");
        type(
                "muster service create -d --name peer --network peers --constraint node.hostname==node-1 --init busybox sleep 1h");
        type("muster service create -d --name m --network peers --constraint node.hostname==node-2 -p 8098:80"
                + " --hostname 'm-{{.Task.Slot}}' --stop-grace-period 10m"
                + " busybox sh -c 'exec httpd -f -p $(hostname -i):80 -h /etc'");
        var member = task("m");
        var peer = task("peer");
        var address = member.in("hostname", "-i").ok();

        assertThat(member.inNetwork("ip", "-o", "-4", "address", "show", "eth0").ok())
                .contains(" " + address + "/");
        Eventually.within(SOON, () -> {
            assertThat(List.of(page(peer, "m-1"), page(peer, address))).containsOnly("m-1");
            assertThat(peer.in("nslookup", address).ok()).endsWith("name = m-1");
            assertThat(cluster.outside("curl", "-sSf", "-m", "5", "http://" + cluster.address(1) + ":8098/hostname")
                            .ok())
                    .isEqualTo("m-1");
        });
    }

    @Test
    @Order(2)
    void aStoppingTaskLeavesBalancingAndKeepsItsHostnameUntilItsSuccessorHasIt() {
        var old = task("m");
        var peer = task("peer");
        type("muster service update -d --force m");
        Eventually.within(
                SOON,
                () -> assertThat(peer.in("timeout", "5", "wget", "-qO-", "http://m/hostname")
                                .err())
                        .contains("refused"));
        assertThat(page(peer, "m-1")).isEqualTo("m-1");

        kill(old);
        var address = task("m").in("hostname", "-i").ok();
        Eventually.within(
                SOON, () -> assertThat(peer.in("nslookup", address).ok()).endsWith("name = m-1"));
    }

    @Test
    @Order(3)
    void membersWhoseHealthNeedsEachOtherFormAndReachEachOtherWhileTheirStackIsRemoved() throws IOException {
        var file = Files.writeString(cluster.dir().resolve("members.yml"), STACK);
        type("muster stack deploy -d -c " + file + " s");
        var one = task("s_one");
        var two = task("s_two");
        var address = two.in("hostname", "-i").ok();

        type("docker stack rm s");
        Eventually.within(
                SOON,
                () -> assertThat(one.in("nslookup", "-type=a", "s_two.").ok()).endsWith(address));
        assertThat(List.of(page(one, "two"), page(one, "tasks.two"), page(one, "s_two")))
                .containsOnly("two");
        List.of(one, two).forEach(this::kill);
    }

    @Test
    @Order(4)
    void aPortIsPublishedOnOneAddressBesideAListenerOnAnother() throws IOException {
        type("muster service create -d --name stub --network host --constraint node.hostname==node-1 --init"
                + " busybox httpd -f -p 127.0.0.53:8053 -h /bin");
        var file = Files.writeString(
                cluster.dir().resolve("all.yml"), "services: {all: {image: busybox, ports: ['8053:80']}}");
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "muster stack diff -c " + file + " all")
                                .err())
                        .contains("httpd at 127.0.0.53:8053 on node-1"));

        var published = cluster.address(1) + ":8053";
        type("muster service create -d --name beside --hostname beside --init -p " + published
                + ":80 busybox httpd -f -h /etc");
        Eventually.within(
                SOON,
                () -> assertThat(cluster.outside("curl", "-sSf", "-m", "5", "http://" + published + "/hostname")
                                .ok())
                        .isEqualTo("beside"));
        type("curl -sSf -m 30 -o /dev/null http://127.0.0.53:8053/sh");
    }

    @Test
    @Order(5)
    void aConnectionThroughAPublishedPortIsResetWhenItsTasksHostIsLost() {
        type(
                "muster service create -d --name sink --init --constraint node.hostname==node-2 -p 8099:80 busybox nc -ll -p 80 -e cat");
        var _ = task("sink");
        type("muster service update -d --constraint-rm node.hostname==node-2 sink");
        var connect = "exec 3<>/dev/tcp/" + cluster.address(1) + "/8099";
        Eventually.within(
                SOON,
                () -> cluster.outside("timeout", "5", "bash", "-c", connect + " && echo >&3 && read <&3")
                        .ok());
        try (var client = cluster.outsideInBackground("exec bash -c '" + connect
                + "; while echo open >&3 && read line <&3; do echo $line; sleep 1; done' 2>&1")) {
            Eventually.within(SOON, () -> assertThat(client.out()).contains("open"));
            cluster.host("poweroff", 2);
            client.ends(Duration.ofMinutes(3));
            assertThat(client.out()).contains("reset by peer");
        }
    }
}
