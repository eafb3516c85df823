package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.BackupServer;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The manual's smallest cluster runs the guide's stack, with a route and a backup every minute. Nothing restarts a daemon
 * here, so one that is killed for its memory fails the next check.
 */
@OnCluster(managers = 3, small = true)
@Tag("group.overload")
class SmallHostsIT {
    private static final List<Integer> HOSTS = List.of(1, 2, 3);
    private static final Duration SETTLE = Duration.ofMinutes(4);

    private static final String SET_UP = """
        set -e
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=myapp -keyout /run/ssl_key -out /run/ssl_cert
        echo password | tee /run/db_password >/run/jwt_secret
        for name in ssl_key ssl_cert db_password jwt_secret; do docker secret create $name /run/$name; done
        docker node update --label-add type=database node-2
        """;

    /** The route takes the place of the published ports, and there are no workers. */
    private static final String DEPLOY = """
        muster stack deploy -q --with-registry-auth --timeout 170s -c $GUIDE/docker-stack.yml -c - myapp <<END
        services:
          web:
            ports: !reset []
            deploy:
              labels: {muster.route: "myapp.routes.test,port=80,tls=internal"}
              placement: !reset {}
              restart_policy: !reset {}
          api:
            environment: {RELEASE: "$RELEASE"}
            healthcheck: {interval: 10s}
        volumes:
          db_data: {labels: {muster.backup: "* * * * *"}}
        END""";

    private final TestCluster cluster;
    private final List<String> rows = new ArrayList<>();

    SmallHostsIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void theGuidesStackLivesThroughUpdatesCrashesAndARestore() {
        try (var backups = new BackupServer(cluster)) {
            backups.start();
            cluster.type(1, SET_UP).ok();
            cluster.type(1, backups.setTarget()).ok();
            deploy(1);
            Eventually.within(
                    SETTLE,
                    () -> cluster.type(1, "muster route root >" + root()).ok());
            settle("the first deploy");
            deploy(2);
            settle("an update");
            int leader = Reported.by(cluster, 1).leader();
            cluster.host("kill", leader);
            cluster.host("start", leader);
            settle("a killed leader");
            cluster.type(1, "docker node update --availability drain node-3").ok();
            settle("a drain");
            cluster.type(1, "docker node update --availability active node-3").ok();
            cluster.host("poweroff", 2);
            cluster.host("start", 2);
            settle("a power cut of the database's host");
            cluster.type(1, "muster volume backup myapp_db_data && muster volume restore myapp_db_data")
                    .ok();
            settle("a restore");
            cluster.type(1, "muster backup status").ok();
        }
    }

    private void deploy(int release) {
        var guide = TestCluster.repository().resolve("deploy/examples/guide");
        cluster.type(1, DEPLOY.replace("$GUIDE", "" + guide).replace("$RELEASE", "" + release))
                .ok();
    }

    /** Waits until all daemons and tasks run, and every host serves the earlier rows. Then it adds one. */
    private void settle(String event) {
        Eventually.within(SETTLE, () -> {
            assertThat(cluster.type(1, "docker stack services --format '{{.Replicas}}' myapp")
                            .lines())
                    .as("the tasks after %s", event)
                    .containsExactlyInAnyOrder("3/3", "5/5", "1/1");
            for (int host : HOSTS) {
                assertThat(cluster.type(host, "docker node ls --format '{{.Status}}'")
                                .lines())
                        .as("the nodes after %s", event)
                        .containsExactly("Ready", "Ready", "Ready");
                var answer = request(host, "").ok();
                assertThat(rows).as("the rows after %s: %s", event, answer).allMatch(answer::contains);
            }
        });
        request(1, "--data \"" + event + "\"").ok();
        rows.add(event);
    }

    private Run request(int host, String options) {
        return cluster.outside(
                "sh",
                "-c",
                "curl -sSf -m 30 --cacert %s --connect-to ::%s: %s https://myapp.routes.test/api/rows"
                        .formatted(root(), cluster.address(host), options));
    }

    private String root() {
        return cluster.dir() + "/outside/internal-root.crt";
    }
}
