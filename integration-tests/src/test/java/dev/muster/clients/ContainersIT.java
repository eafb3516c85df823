package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Single containers, with the stock client and with {@code muster}, on a worker and on managers. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(140)
@Tag("group.containers")
class ContainersIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int WORKER = 4;

    private final TestCluster cluster;

    ContainersIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private String type(int host, String line) {
        return cluster.type(host, line).ok();
    }

    private void soon(int host, String line, String expected) {
        Eventually.within(SOON, () -> assertThat(type(host, line)).isEqualTo(expected));
    }

    @Test
    @Order(1)
    void aServicesContainerIsReachedOnItsNodeAndFromEachManager() throws IOException {
        type(
                1,
                "muster service create -d --name box --init --limit-memory 64m --constraint node.hostname==node-4"
                        + " busybox sh -c 'echo out; echo err >&2; exec sleep 86400'");
        soon(1, "docker service ls --filter name=box --format '{{.Replicas}}'", "1/1");
        new Transcript(cluster, WORKER, "docker").play("task-container");
        new Transcript(cluster, 2, "docker").play("task-container");
        new Transcript(cluster, 3, "muster").play("task-container");
    }

    @Test
    @Order(2)
    void theNameOfAServiceOrATaskMeansAContainerOnlyForMuster() {
        var id = type(1, "docker inspect -f '{{.Id}}' box.1");
        var task = type(1, "docker inspect -f '{{index .Config.Labels \"com.docker.swarm.task.id\"}}' box.1");

        assertThat(type(1, "docker inspect -f '{{.Spec.Name}}' box")).isEqualTo("box");
        assertThat(type(1, "docker inspect -f '{{.Status.ContainerStatus.ContainerID}}' " + task))
                .isEqualTo(id);
        assertThat(type(1, "muster inspect -f '{{.Id}}' " + task)).isEqualTo(id);
        assertThat(type(WORKER, "muster inspect -f '{{.Name}}' box")).startsWith("/box.");
        assertThat(type(1, "docker exec " + id.substring(0, 12) + " cat /proc/self/mountinfo"))
                .contains("/containers/" + id + "/hostname ");
    }

    @Test
    @Order(2)
    void statsAreTheFiguresOfTheCgroup() throws IOException {
        var json = type(
                1,
                "curl -s --unix-socket ${DOCKER_HOST#unix://} 'http://d/containers/box.1/stats?stream=0&one-shot=1'");
        var own = type(
                WORKER,
                "cd /proc/$(docker inspect -f '{{.State.Pid}}' box.1)/root/sys/fs/cgroup"
                        + " && { cat memory/memory.usage_in_bytes || cat memory.current; }");
        assertThat(new ObjectMapper().readTree(json).at("/memory_stats/usage").asLong())
                .isPositive()
                .isCloseTo(Long.parseLong(own), org.assertj.core.data.Offset.offset(1L << 20));
    }

    @Test
    @Order(3)
    void streamsOfANodeThatIsCutOffHaveAnEndAndLeaveNothing() {
        var swarm = new SwarmView(cluster);
        try (var logs = cluster.typeInBackground(1, "docker logs -f box.1");
                var stats = cluster.typeInBackground(2, "muster stats box.1");
                var exec = cluster.typeInBackground(3, "muster exec box.1 sh -c 'echo begun; exec sleep 65434'")) {
            Eventually.within(
                    SOON,
                    () -> assertThat(logs.out() + stats.out() + exec.out()).contains("out", "64MiB", "begun"));
            cluster.host("partition", WORKER);
            Eventually.within(SOON, () -> assertThat(List.of(logs, stats, exec)).noneMatch(Background::running));
            Eventually.within(
                    SOON,
                    () -> assertThat(swarm.processes(WORKER, "-fx 'sleep 65434'"))
                            .isEmpty());
        } finally {
            cluster.heal();
        }
        type(1, "muster service rm box");
    }

    @Test
    @Order(4)
    void standAloneContainersRunWithEitherClient() throws IOException {
        new Transcript(cluster, WORKER, "docker").play("standalone");
        new Transcript(cluster, 1, "muster").play("standalone");
    }

    @Test
    @Order(5)
    void aClientThatReadsLateGetsEveryByteOfMoreThanTheSpoolHolds() {
        assertThat(
                        type(
                                WORKER,
                                "docker run --rm --log-driver none busybox dd if=/dev/zero bs=1000000 count=150 | (sleep 5; wc -c)"))
                .isEqualTo("150000000");
    }

    @Test
    @Order(6)
    void theyJoinAttachableNetworks() throws IOException {
        type(
                1,
                "muster network create --attachable open && muster network create closed && muster service create -d --init"
                        + " --name pages --hostname pages-1 --network open --constraint node.hostname==node-2 busybox httpd -f -h /etc");
        soon(1, "docker node inspect -f '{{.Status.State}}' node-4", "ready");
        new Transcript(cluster, WORKER, "docker").play("attached");
        new Transcript(cluster, 1, "muster").play("attached");
    }

    @Test
    @Order(7)
    void theyOutliveTheDaemonAndTheirPoliciesStartThemAfterALossOfPower() {
        type(WORKER, """
            set -e
            run() { docker run -d --init -l life --name "$@" busybox httpd -f -h /etc; }
            run served --restart unless-stopped --network open --hostname served-host
            run always --restart always; run unless --restart unless-stopped; run never
            docker stop always unless
            socket=${DOCKER_HOST#unix://}
            docker run -d --init --name watcher --restart always -v $socket:/var/run/docker.sock:ro \\
                -v ${socket%/*}:/directory -u 0 --entrypoint sleep myapi 1d""");
        var ping = "for socket in /var/run /directory; do docker exec watcher"
                + " curl -s --unix-socket $socket/docker.sock http://d/_ping; done";
        var ask = "muster exec pages timeout 3 wget -qO- http://served/hostname";
        var identity = "docker inspect -f '{{.State.Pid}} {{.NetworkSettings.Networks.open.IPAddress}}' served";
        var states = "docker ps -a -f label=life --format '{{.Names}}={{.State}}' | sort | xargs";
        var before = type(WORKER, identity);
        cluster.host("kill", WORKER);
        cluster.host("start", WORKER);
        assertThat(type(WORKER, ping)).isEqualTo("OKOK");
        soon(WORKER, identity, before);
        soon(1, ask, "served-host");
        assertThat(type(WORKER, states)).isEqualTo("always=exited never=running served=running unless=exited");

        cluster.host("poweroff", WORKER);
        cluster.host("start", WORKER);
        soon(WORKER, states, "always=running never=exited served=running unless=exited");
        soon(1, ask, "served-host");
        soon(WORKER, ping, "OKOK");

        assertThat(cluster.type(1, "muster service rm pages && muster network rm open")
                        .err())
                .contains("in use by container served on node-4");
        type(WORKER, "docker rm -f served always unless never watcher");
        assertThat(type(1, "muster network rm open")).isEqualTo("open");
    }

    @Test
    @Order(8)
    void servicesRunInThePredefinedNetworks() {
        type(1, """
            docker service create -d --name on-bridge --network bridge --init busybox sleep 1h &&
            muster service create -d --name on-none --network none --init busybox sleep 1h &&
            muster stack deploy -d -c - on <<END
            services:
              host: &own {image: busybox, command: sleep 1h, init: true, networks: [outside], deploy: {mode: global}}
              twin: {<<: *own, deploy: {replicas: 0}}
            networks:
              outside: {external: true, name: host}
            END""");
        soon(1, "muster exec on_host.node-4 readlink /proc/self/ns/net", type(WORKER, "readlink /proc/self/ns/net"));
        soon(1, "muster exec on-bridge ls /sys/class/net | grep -E 'eth|lo' | xargs", "eth0 lo");
        soon(1, "muster exec on-none ls /sys/class/net | grep -E 'eth|lo' | xargs", "lo");
        assertThat(type(
                        WORKER,
                        "docker network ls -f type=builtin --format '{{.Name}}:{{.Driver}}:{{.Scope}}' | xargs"))
                .isEqualTo("bridge:bridge:local host:host:local none:null:local");
        assertThat(cluster.type(1, "muster service update -d --publish-add 81:80 on_host; docker network rm host")
                        .err())
                .contains("use mode=host", "host is a pre-defined network");
        type(1, "muster stack rm on");
    }

    @Test
    @Order(9)
    void aPortForOneAddressIsOpenThereOnly() throws IOException {
        new Transcript(cluster, 1, "muster").play("addressed-ports");
    }

    @Test
    @Order(10)
    void aHostHasNetworksOfItsOwn() throws IOException {
        new Transcript(cluster, WORKER, "docker").play("bridge");
        new Transcript(cluster, 1, "muster").play("namespaces");
        type(
                WORKER,
                ". %s/functions.sh; muster network create --config-only -o parent=eth0 --subnet $(lan).0/24 --ip-range $(lan).201/32 wire"
                        .formatted(Transcript.FILES));
        new Transcript(cluster, 1, "muster").play("macvlan-services");
        type(WORKER, "muster network rm wire");
    }
}
