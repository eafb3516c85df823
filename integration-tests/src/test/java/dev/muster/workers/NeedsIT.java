package dev.muster.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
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
    private List<Long> gpuTasks = List.of();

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
    void servicesWaitForAGpuThatACdiFileDescribes() {
        String open = " --user 1000 --health-interval 1s --health-cmd ': <>/dev/nvidia0' busybox sleep 1h";
        create("train --gpus 1" + open);
        create("view --gpus all" + open);
        Eventually.within(SOON, () -> assertThat(error("train")).contains("reserves 1 gpu", "no CDI file"));
        cluster.type(WORKER, """
            mkdir -p /run/cdi && cat >/run/cdi/nvidia.yaml <<END
            cdiVersion: 0.7.0
            kind: nvidia.com/gpu
            devices: [{name: GPU-a, containerEdits: {deviceNodes: [{path: /dev/nvidia0, hostPath: /dev/fuse}]}}]
            END""").ok();
        Eventually.within(SOON, () -> assertThat(withGpu()).hasSize(2));
        gpuTasks = withGpu();
        cluster.type(1, "docker service update -d --label-add a=b view").ok();
        assertThat(cluster.type(1, "muster node inspect --pretty node-4").ok())
                .contains("nvidia.com/gpu=GPU-a: reserved by train.1; shared by view.1");
        assertThat(cluster.type(WORKER, "docker run --rm --gpus all busybox ls /dev/nvidia0")
                        .ok())
                .contains("/dev/nvidia0");
        cluster.type(WORKER, "rm -r /run/cdi").ok();
    }

    private List<Long> withGpu() {
        return Stream.of("train", "view")
                .flatMap(service -> TaskView.running(cluster, service).stream())
                .map(TaskView::pid)
                .toList();
    }

    @Test
    @Order(3)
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

    @Test
    @Order(4)
    void tasksHaveKeptTheirGpuWhileItsFileWasGoneAndTheDaemonRestarted() {
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "muster node inspect --pretty node-4")
                                .ok())
                        .contains("but no CDI file in /etc/cdi or /var/run/cdi"));
        assertThat(withGpu()).isEqualTo(gpuTasks);
        assertThat(cluster.type(1, "docker service ps --format '{{.DesiredState}}' train view")
                        .lines())
                .containsExactly("Running", "Running");
    }
}
