package dev.muster.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service whose unhealthy tasks are kept. Its tasks answer with their hostnames, and fail while a file exists. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(105)
@Tag("group.containers")
class KeptUnhealthyIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int WORKER = 4;

    private final TestCluster cluster;

    KeptUnhealthyIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private String type(String line) {
        return cluster.type(1, line).ok().strip();
    }

    private String tasks() {
        return type("docker service ps -q kept");
    }

    private void awaitReplicas(String count) {
        Eventually.within(
                SOON,
                () -> assertThat(type("docker service ls -f name=kept --format '{{.Replicas}}'"))
                        .isEqualTo(count));
    }

    /** Who answers by virtual address, published port and route. */
    private void awaitAnswers(String... hostnames) {
        var ways = List.of(
                "docker exec kept-client sh -c '" + often("timeout 5 wget -qO- http://kept") + "'",
                often("curl -fsS -m 5 http://" + cluster.address(2) + ":8471"),
                often("curl -fsS -m 5 -H Host:kept.test http://" + cluster.address(1)));
        for (var way : ways) {
            Eventually.within(
                    SOON, () -> assertThat(type(way).lines().distinct()).as(way).containsExactlyInAnyOrder(hostnames));
        }
    }

    private static String often(String request) {
        return "for i in $(seq 20); do " + request + "/hostname || exit; done";
    }

    @Test
    void anUnhealthyTaskKeepsItsNameAndLosesItsClientsUntilItRecovers() {
        var flags = cluster.dir() + "/outside/kept";
        cluster.outside("mkdir", flags).ok();
        cluster.outside("touch", flags + "/kept-2").ok();
        type("muster swarm update --dispatcher-heartbeat 20s && muster network create --attachable kept");
        type("docker run -d --name kept-client --network kept --init busybox sleep 1h");
        type("muster service create -d --name kept --replicas 2 --unhealthy keep --hostname 'kept-{{.Task.Slot}}'"
                + " --network kept -p 8471:80 --label muster.route=kept.test,port=80,tls=off --constraint node.hostname==node-4"
                + " --health-cmd '! cat /flags/$HOSTNAME' --health-interval 1s --health-retries 2"
                + " --update-failure-action rollback --mount type=bind,source=" + flags + ",target=/flags"
                + " --init busybox httpd -f -h /etc");
        Eventually.within(SOON, () -> assertThat(type("docker service ps kept")).contains("unhealthy"));
        awaitReplicas("1/2");
        var tasks = tasks();

        cluster.outside("rm", flags + "/kept-2").ok();
        awaitAnswers("kept-1", "kept-2");

        cluster.outside("touch", flags + "/kept-1").ok();
        awaitReplicas("1/2");
        cluster.restart(WORKER, "");
        awaitAnswers("kept-2");
        assertThat(type("docker exec kept-client timeout 5 wget -qO- http://kept-1/hostname"))
                .isEqualTo("kept-1");
        assertThat(cluster.type(WORKER, "docker ps -f name=kept.1").ok()).contains("(unhealthy)");
        assertThat(type("muster status || true")).contains("kept has 1 of 2 running", "its health check fails");

        cluster.outside("rm", flags + "/kept-1").ok();
        awaitAnswers("kept-1", "kept-2");
        assertThat(tasks()).isEqualTo(tasks);

        assertThat(type("! muster service update -q --health-cmd false kept 2>&1"))
                .contains("service rolled back");
        awaitReplicas("2/2");

        cluster.outside("touch", flags + "/kept-2").ok();
        awaitReplicas("1/2");
        type("muster service update -d --label-rm muster.unhealthy kept");
        Eventually.within(
                SOON,
                () -> assertThat(type("docker service ps --no-trunc kept")).contains("unhealthy container"));
        type("muster service rm kept && docker rm -f kept-client");
    }
}
