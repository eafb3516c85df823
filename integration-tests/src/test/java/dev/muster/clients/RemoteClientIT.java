package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stock clients on one host use another host's daemon, with certificates. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(80)
@Tag("group.clients")
class RemoteClientIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int SERVER = 2;
    private static final int WORKER = 4;
    private static final String OPTIONS = "--docker-addr 0.0.0.0:2376";

    private final TestCluster cluster;

    RemoteClientIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private String address() {
        return cluster.address(SERVER) + ":2376";
    }

    private String files(String client) {
        return cluster.dir().resolve("clients") + "/" + client;
    }

    private String docker(String client, String command) {
        return "DOCKER_CERT_PATH=" + files(client) + " docker --tlsverify -H tcp://" + address() + " " + command;
    }

    private Run curl(String client, String url) {
        return cluster.type(
                1,
                "curl -sS -m 10 --cacert " + files(client) + "/ca.pem --cert " + files(client) + "/cert.pem --key "
                        + files(client) + "/key.pem " + url);
    }

    @Test
    @Order(1)
    void rolesSayWhatAClientMayDo() {
        cluster.restart(SERVER, OPTIONS);
        cluster.type(
                        1,
                        "for role in viewer responder deployer operator admin; do muster client create --role $role --out "
                                + files("$role") + " $role || exit; done")
                .ok();
        Eventually.within(
                SOON, () -> cluster.type(1, docker("viewer", "node ls")).ok());

        assertThat(cluster.type(1, docker("viewer", "network create -d overlay remote"))
                        .err())
                .contains("needs the role operator: client viewer is viewer");
        cluster.type(1, docker("operator", "network create -d overlay remote")).ok();
        cluster.type(1, docker("operator", "network rm remote")).ok();
        assertThat(cluster.type(1, docker("operator", "swarm join-token worker"))
                        .err())
                .contains("needs the role admin");
        assertThat(cluster.type(1, docker("admin", "swarm join-token -q worker"))
                        .ok())
                .startsWith("SWMTKN-1-");
        assertThat(cluster.type(1, docker("viewer", "node ls -q").replace(" docker ", " muster "))
                        .lines())
                .hasSize(WORKER);
        assertThat(curl("viewer", "https://" + address() + "/_ping").ok()).isEqualTo("OK");
        assertThat(curl("viewer", "https://" + address() + "/metrics").ok()).contains("muster_http_requests");
        respondersAndDeployersChangeOnlyWhatTheyMay();
    }

    private void respondersAndDeployersChangeOnlyWhatTheyMay() {
        cluster.type(
                        1,
                        "muster service create -d --no-resolve-image --name idle --replicas 0 --constraint node.hostname==none -e WORD=swordfish idle")
                .ok();
        for (var client : List.of(" docker ", " muster ")) {
            for (var command : List.of("scale -d idle=1", "update -d --force idle", "rollback -d idle")) {
                cluster.type(1, docker("responder", "service " + command).replace(" docker ", client))
                        .ok();
            }
            assertThat(cluster.type(
                                    1,
                                    docker("responder", "service update -d --user 1 idle")
                                            .replace(" docker ", client))
                            .err())
                    .contains("changing user needs the role operator");
            String image = "idle:" + client.strip();
            cluster.type(
                            1,
                            docker("deployer", "service update -d --no-resolve-image --image " + image + " idle")
                                    .replace(" docker ", client))
                    .ok();
            assertThat(cluster.type(1, "docker service inspect idle").ok()).contains("\"Image\": \"" + image);
        }
        assertThat(cluster.type(1, "muster service inspect idle").ok()).contains("WORD=swordfish");
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "muster audit -f object=idle").ok())
                        .contains("deploy.replicas: 0 -> 1", "refused for the role responder", "ShowValues"));
        cluster.type(1, "muster service rm idle").ok();
    }

    @Test
    @Order(2)
    void nobodyElseGetsIn() {
        assertThat(cluster.type(1, "curl -sS -m 10 http://" + address() + "/_ping")
                        .exit())
                .as("plain HTTP")
                .isNotZero();
        assertThat(cluster.type(
                                1,
                                "curl -sS -m 10 --cacert " + files("viewer") + "/ca.pem https://" + address()
                                        + "/_ping")
                        .err())
                .as("no certificate")
                .contains("certificate required");
        // Each node has a certificate under the same root, and the host's root user can read its key.
        var node = cluster.dir().resolve("node-" + WORKER).resolve("certificates");
        assertThat(cluster.type(
                                WORKER,
                                "curl -sS -m 10 --cacert " + node + "/swarm-root-ca.crt --cert " + node
                                        + "/swarm-node.crt --key " + node + "/swarm-node.key https://" + address()
                                        + "/_ping")
                        .err())
                .as("a node's certificate")
                .contains("alert");
    }

    @Test
    @Order(3)
    void aRemovedClientIsOutAtOnce() {
        try (Background events = cluster.typeInBackground(1, docker("viewer", "events --since 10m"))) {
            // With --since, the update shows even if it comes before the stream is open.
            cluster.type(1, "docker node update --label-add a=b node-4 && docker node update --label-rm a node-4")
                    .ok();
            Eventually.within(SOON, () -> assertThat(events.out()).contains("node update"));
            assertThat(events.running()).isTrue();

            cluster.type(1, "muster client rm viewer").ok();

            Eventually.within(SOON, () -> assertThat(events.running()).isFalse());
        }
        assertThat(cluster.type(1, docker("viewer", "node ls")).err()).contains("certificate was revoked");
    }

    @Test
    @Order(4)
    void aWorkerSaysWhyItDoesNotServe() {
        cluster.restart(WORKER, OPTIONS);

        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(WORKER, "muster info 2>&1").ok())
                        .contains("(--docker-addr): this node is not a running swarm manager"));
        cluster.type(1, "muster client rm responder deployer operator admin").ok();
        cluster.restart(WORKER, "");
        cluster.restart(SERVER, "");
        new SwarmView(cluster).awaitReachable(SOON, SERVER, 1);
    }
}
