package dev.muster.tutorial;

import static dev.muster.tutorial.ReleasedCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Two services of a {@link ReleasedCluster} with one task each, which could run on either manager. One has a file in its image's
 * VOLUME, and the other in a directory of its host. Not thread-safe.
 */
final class UpgradedSingleTasks {
    private static final String FILE = "/var/lib/postgresql/data/file";
    private static final Map<String, String> MOUNTS =
            Map.of("in-image", "", "on-host", "--mount type=bind,source=/root/files,target=/var/lib/postgresql/data");

    /** A service's first task, which has written its id to the file. */
    private record First(String service, String id, String node) {}

    private final TestCluster cluster;
    private final List<First> tasks = new ArrayList<>();

    UpgradedSingleTasks(TestCluster cluster) {
        this.cluster = cluster;
    }

    void create() {
        cluster.type(1, "mkdir files").ok();
        cluster.type(2, "mkdir files").ok();
        MOUNTS.forEach((service, mount) -> {
            cluster.type(
                            1,
                            "muster service create -q --name %s --constraint node.role==manager --stop-signal SIGKILL %s postgres:15-alpine sleep 1d"
                                    .formatted(service, mount))
                    .ok();
            var first = new First(
                    service,
                    ps(service, "{{.ID}}").getFirst(),
                    ps(service, "{{.Node}}").getFirst());
            cluster.type(1, "muster exec %s sh -c 'echo %s >%s'".formatted(service, first.id(), FILE))
                    .ok();
            tasks.add(first);
        });
    }

    void assertNotReplaced() {
        for (var first : tasks) {
            assertThat(ps(first.service(), "{{.ID}} {{.DesiredState}} {{.CurrentState}}"))
                    .singleElement()
                    .asString()
                    .startsWith(first.id() + " Running Running");
        }
    }

    /** Each new task has to wait for its host, although the other one is free. */
    void restartWhileTheirHostIsPaused() {
        for (var first : tasks) {
            cluster.type(1, "docker node update --availability pause " + first.node())
                    .ok();
            cluster.type(1, "docker service update -d --force " + first.service())
                    .ok();
            Eventually.within(
                    SOON, () -> assertThat(ps(first.service(), "{{.Error}}")).anyMatch(error -> !error.isEmpty()));
            cluster.type(1, "docker node update --availability active " + first.node())
                    .ok();

            Eventually.within(
                    SOON,
                    () -> assertThat(ps(first.service(), "{{.CurrentState}} {{.ID}}"))
                            .anyMatch(task -> task.startsWith("Running") && !task.endsWith(first.id())));
            assertThat(ps(first.service(), "{{.Node}}")).containsExactly(first.node(), first.node());
            assertThat(cluster.type(1, "muster exec " + first.service() + " cat " + FILE)
                            .ok())
                    .isEqualTo(first.id());
        }
    }

    private List<String> ps(String service, String format) {
        return cluster.type(1, "docker service ps --format '" + format + "' " + service)
                .lines();
    }
}
