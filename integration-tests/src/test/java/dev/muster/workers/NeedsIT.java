package dev.muster.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Services with requirements beyond placement: another service that is healthy, or the devices of a host. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(110)
@Tag("group.containers")
class NeedsIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int WORKER = 4;

    private final TestCluster cluster;

    NeedsIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private void create(String line) {
        cluster.type(1, "muster service create -d --name " + line).ok();
    }

    private String error(String service) {
        return cluster.type(1, "muster service ps --no-trunc --format '{{.Error}}' " + service)
                .ok();
    }

    @Test
    @Order(1)
    void aServiceWaitsUntilItsDatabaseIsHealthy() {
        String shared = cluster.dir() + "/outside/db";
        cluster.outside("mkdir", shared).ok();
        create("db --health-cmd 'test -e /shared/ready' --health-interval 1s --health-retries 1000"
                + " --mount type=bind,source=" + shared + ",target=/shared busybox sleep 1h");
        create("web --depends-on db:healthy busybox sleep 1h");

        Eventually.within(SOON, () -> assertThat(error("web")).contains("waits for db to be healthy"));
        cluster.outside("touch", shared + "/ready").ok();
        Eventually.within(
                SOON, () -> assertThat(TaskView.running(cluster, "web")).hasSize(1));
        assertThat(TaskView.running(cluster, "db")).hasSize(1);
    }

    @Test
    @Order(2)
    void aPrivilegedServiceWaitsForAHostThatAllowsIt() {
        // Tasks stay where they are while a daemon is restarted, however long a busy machine takes.
        cluster.type(1, "muster swarm update --dispatcher-heartbeat 20s").ok();
        create("tool --privileged --constraint node.hostname==node-4 busybox sleep 1h");
        Eventually.within(SOON, () -> assertThat(error("tool")).contains("start musterd with --allow-privileged"));

        cluster.restart(WORKER, "--allow-privileged");
        Eventually.within(
                SOON, () -> assertThat(TaskView.running(cluster, "tool")).hasSize(1));
        long process = TaskView.running(cluster, "tool").getFirst().pid();
        cluster.type(WORKER, "test -c /proc/" + process + "/root/dev/kmsg").ok();

        cluster.restart(WORKER, "");
        Eventually.within(
                SOON,
                () -> assertThat(TaskView.running(cluster, "tool"))
                        .as("a restart of the daemon stops no container")
                        .extracting(TaskView::pid)
                        .containsExactly(process));
    }
}
