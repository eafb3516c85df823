package dev.muster.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** One short path through each part of Muster, checked by what containers and their clients see. */
@OnCluster(managers = 3, workers = 1)
class SmokeIT {
    /** Only against a hang. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final List<Integer> HOSTS = List.of(1, 2, 3, 4);

    /** With the long heartbeat, no node counts as down on a slow machine. */
    private static final String DEPLOY = """
        set -e
        docker swarm update --dispatcher-heartbeat 1m
        printf swordfish | docker secret create password -
        muster stack deploy --detach=false -c - shop <<'END'
        services:
          web:
            image: busybox
            init: true
            command: sh -c 'echo $$VERSION >/tmp/index.html && echo serving && exec httpd -f -h /tmp'
            environment: {VERSION: first}
            ports: ["8080:80"]
            deploy:
              replicas: 2
              placement: {constraints: [node.role == manager]}
              update_config: {monitor: 1s}
              rollback_config: {monitor: 1s}
          db:
            image: busybox
            init: true
            command: sleep 1d
            secrets: [password]
            volumes: ["data:/data"]
            deploy:
              placement: {constraints: [node.role == worker]}
        secrets: {password: {external: true}}
        volumes: {data: }
        END
        """;

    private final TestCluster cluster;

    SmokeIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private String type(String line) {
        return cluster.type(1, line).ok();
    }

    private String inDatabase(String line) {
        return cluster.type(4, "docker exec $(docker ps -qf name=shop_db) sh -c '" + line + "'")
                .ok();
    }

    private void awaitOnAllHosts(String version) {
        for (int host : HOSTS) {
            String url = "http://" + cluster.address(host) + ":8080/";
            Eventually.within(
                    LIMIT,
                    () -> assertThat(cluster.outside("curl", "-fsSm30", url, url, url, url)
                                    .lines())
                            .containsExactly(version, version, version, version));
        }
    }

    @Test
    @Order(1)
    void aStackServesItsPortOnAllHosts() {
        type(DEPLOY);

        awaitOnAllHosts("first");
    }

    @Test
    @Order(2)
    void aTaskReachesAnotherHostByNameAndHasOnlyItsOwnSecrets() {
        Eventually.within(
                LIMIT, () -> assertThat(inDatabase("wget -qO- http://web/")).isEqualTo("first"));
        assertThat(inDatabase("cat /run/secrets/password")).isEqualTo("swordfish");
        assertThat(cluster.type(1, "muster exec shop_web.1 cat /run/secrets/password")
                        .err())
                .contains("No such file");
    }

    @Test
    @Order(3)
    void anUpdateAndItsRollbackReachTheClients() {
        type("muster service update --quiet --env-add VERSION=second shop_web");
        awaitOnAllHosts("second");

        type("muster service rollback --quiet shop_web");
        awaitOnAllHosts("first");
    }

    @Test
    @Order(4)
    void dockersClientScalesReadsLogsAndRunsAContainer() {
        type("docker service scale shop_web=3");

        assertThat(type("docker stack services --format '{{.Name}} {{.Replicas}}' shop")
                        .lines())
                .containsExactlyInAnyOrder("shop_db 1/1", "shop_web 3/3");
        Eventually.within(
                LIMIT, () -> assertThat(type("docker service logs shop_web")).containsPattern("shop_web.3.*serving"));
        assertThat(type("echo hello | docker run --rm -i busybox tr a-z A-Z")).isEqualTo("HELLO");
    }

    @Test
    @Order(5)
    void theDashboardScalesAServiceAndShowsItsLogs() {
        var test = TestCluster.repository().resolve("integration-tests/src/test/javascript/smoke.test.js");

        cluster.outside("env", "DASHBOARD_LINK=" + type("muster dashboard"), "node", "--test", "" + test)
                .ok();

        Eventually.within(
                LIMIT,
                () -> assertThat(type("docker service ls -f name=shop_web --format '{{.Replicas}}'"))
                        .isEqualTo("2/2"));
    }

    @Test
    @Order(6)
    void aRouteServesHttpsOnAllHosts() {
        String root = cluster.dir() + "/root.pem";

        type("muster service update --quiet --label-add muster.route=shop.test,port=80,tls=internal shop_web");

        Eventually.within(LIMIT, () -> type("muster route root >" + root));
        for (int host : HOSTS) {
            String curl = "curl -fsSm30 --cacert %s --resolve shop.test:443:%s https://shop.test/"
                    .formatted(root, cluster.address(host));
            Eventually.within(
                    LIMIT,
                    () -> assertThat(cluster.outside("sh", "-c", curl).ok()).isEqualTo("first"));
        }
    }

    @Test
    @Order(7)
    void aRestoreBringsBackTheDataOfTheBackup() {
        type("mkdir %1$s && muster backup target %1$s".formatted(cluster.dir() + "/backups"));
        inDatabase("echo before >/data/rows");
        type("muster volume backup shop_data");
        inDatabase("echo after >/data/rows");

        type("muster volume restore shop_data");

        assertThat(inDatabase("cat /data/rows")).isEqualTo("before");
    }

    @Test
    @Order(8)
    void aKilledLeaderIsReplacedAndCatchesUp() {
        var swarm = new SwarmView(cluster);
        int leader = swarm.leader(1);
        int other = leader % 3 + 1;
        var database = swarm.processes(4, "-fx 'sleep 1d'");
        cluster.type(leader, "echo x | docker config create before -").ok();

        cluster.host("kill", leader);

        Eventually.within(LIMIT, () -> assertThat(swarm.leader(other)).isNotEqualTo(leader));
        cluster.type(other, "echo x | docker config create after -").ok();
        awaitOnAllHosts("first");
        cluster.host("start", leader);
        Eventually.within(LIMIT, () -> assertThat(swarm.configs(leader)).containsExactly("after", "before"));
        assertThat(swarm.processes(4, "-fx 'sleep 1d'")).hasSize(1).isEqualTo(database);
    }
}
