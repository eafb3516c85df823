package dev.muster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the containers of an {@link UntidySwarm} see is the same after each switch, unless the plan has said otherwise. */
@OnCluster(managers = 1, workers = 1, docker = true)
@Tag("group.migration")
class UntidySwarmIT {
    private static final String ACCEPTED =
            " --accept app_blog:files --accept backup:volumes --accept log-driver --accept ulimits";
    private static final String RUN = "muster migrate run --yes" + ACCEPTED;
    private static final String START_BY_HAND =
            "docker service update -d --replicas 1 --constraint-rm node.id==moved-to-muster app_wiki";

    private final TestCluster cluster;
    private final Side swarm;
    private final Side muster;
    private final UntidySwarm app;

    UntidySwarmIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        swarm = Side.swarm(cluster);
        muster = Side.muster(cluster);
        app = new UntidySwarm(cluster);
    }

    private static List<String> changed(Map<String, String> before, Map<String, String> after) {
        assertThat(after.keySet()).isEqualTo(before.keySet());
        return before.keySet().stream()
                .filter(key -> !before.get(key).equals(after.get(key)))
                .toList();
    }

    private String rolledBack() {
        return swarm.type(
                        1, "docker service rollback -d app_wiki && docker service inspect -f '{{json .Spec}}' app_wiki")
                .ok();
    }

    @Test
    @Order(1)
    void nothingStopsWhileADifferenceIsNotAcceptedOrTheProgramWouldChange() {
        var containers = swarm.containers();
        // The worker was powered off, and gets a new session only when its old one has ended.
        Eventually.within(
                Side.SOON,
                () -> assertThat(cluster.type(1, "muster migrate plan").out()).doesNotContain("Blocked: node"));

        var plan = cluster.type(1, "muster migrate plan; echo exit $?").ok();
        assertThat(plan)
                .contains("exit 1", "/own/draft", "nofile=4000:4000", "log driver syslog", "also has files on node-1");
        assertThat(Pattern.compile("anyway, add --accept (\\S+)")
                        .matcher(plan)
                        .results()
                        .map(name -> name.group(1))
                        .distinct())
                .containsExactlyInAnyOrder("app_blog:files", "backup:volumes", "log-driver", "ulimits");
        assertThat(cluster.type(1, RUN).err()).contains("docker save blog:latest | muster image share --input -");
        cluster.type(1, "docker -H unix:///var/run/docker.sock save blog:latest | muster image share --input -")
                .ok();
        assertThat(cluster.type(1, RUN).err()).contains("runs app_blog from another image");

        assertThat(swarm.containers()).isEqualTo(containers);
    }

    @Test
    @Order(2)
    void runAndBackChangeOnlyWhatThePlanHasNamed() {
        var archive = cluster.dir().resolve("outside/blog.tar");
        swarm.type(2, "docker save -o " + archive + " blog:latest").ok();
        app.write(swarm, 1);
        var before = app.views(swarm);
        assertThat(before).containsEntry("app_queue rows", "rows 1").containsEntry("app_forum rows", "rows 1");
        assertThat(before.get("app_bypath files")).isEqualTo("files /data/orders:2");

        var plan = cluster.type(1, "muster image share --input " + archive + " && " + RUN)
                .ok();

        assertThat(plan)
                .contains("the limit of open files starts at 1024 for app_forum, app_proxy, app_queue and 1 more");
        assertThat(changed(before, app.views(muster)))
                .filteredOn(key -> !key.endsWith(" limits"))
                .containsExactly("app_blog files");
        assertThat(app.exec(muster, "backup", "cat /volumes/app_shop/_data/orders"))
                .isEqualTo("2");

        app.write(muster, 2);
        assertThat(cluster.type(1, "muster migrate back --yes 2>&1").ok())
                .contains("app_forum has its data in the volume");
        assertThat(swarm.type(1, "docker service inspect -f '{{json .PreviousSpec}}' $(docker service ls -q)")
                        .ok())
                .doesNotContain("moved-to-muster");

        var after = app.views(swarm);
        assertThat(changed(before, after)).containsExactly("app_blog files", "app_forum rows", "app_queue rows");
        assertThat(after).containsEntry("app_queue rows", "rows 2").containsEntry("app_forum rows", "rows 2");
    }

    @Test
    @Order(3)
    void theUnchangedFileKeepsTheDataAndTheOldCopyStaysBehind() {
        cluster.type(1, RUN).ok();
        var before = app.views(muster);
        var containers = muster.containers();

        assertThat(cluster.type(1, "muster " + app.deployment() + " --detach 2>&1")
                        .ok())
                .contains("keeps the volume app_queue_data_");
        assertThat(muster.containers()).isEqualTo(containers);
        cluster.type(
                        1,
                        "muster service update --detach=false --constraint-rm node.labels.shop==yes --force app_shop && muster service scale --detach=false app_dump=1")
                .ok();

        assertThat(cluster.type(1, "muster exec app_shop cat /data/orders; muster exec app_dump cat /data/orders")
                        .lines())
                .containsExactly("2", "2");
        assertThat(before).containsEntry("app_queue rows", "rows 2").containsEntry("app_forum rows", "rows 2");
    }

    @Test
    @Order(4)
    void aDeployInDockerFailsAndAnyOtherStartThereIsStoppedAndReported() {
        assertThat(swarm.type(1, "docker " + app.deployment()).err()).contains("already exists");
        assertThat(rolledBack()).contains("moved-to-muster");
        assertThat(swarm.containers()).isEmpty();

        swarm.type(1, START_BY_HAND).ok();

        Eventually.within(
                Side.SOON,
                () -> assertThat(cluster.type(1, "muster status; echo exit $?").ok())
                        .contains("second writer", "Muster has stopped it", "exit 1"));
        Eventually.within(Side.SOON, () -> assertThat(swarm.containers()).isEmpty());
        cluster.type(1, "muster status --dismiss app").ok();
    }

    @Test
    @Order(5)
    void afterFinishDockerStillStartsNoWriterAndAFileMeansMustersSocket() {
        assertThat(cluster.type(1, "muster migrate finish --yes").ok())
                .containsPattern("volumes with files on node-1: .*app_shop");
        assertThat(swarm.services()).containsExactly("app_wiki");
        assertThat(swarm.type(1, "docker " + app.deployment()).err()).contains("app_wiki already exists");
        assertThat(rolledBack()).contains("moved-to-muster");
        swarm.type(1, START_BY_HAND).ok();
        Eventually.within(
                Side.SOON,
                () -> assertThat(cluster.type(1, "muster status").out()).contains("--dismiss swarm:finished"));

        cluster.type(1, "muster service rm app_proxy && muster " + app.deployment() + " --detach=false")
                .ok();

        assertThat(cluster.type(1, "muster exec app_proxy stat -Lc %i /sock").ok())
                .isEqualTo(cluster.type(1, "stat -Lc %i ${MUSTER_HOST#unix://}").ok());
    }
}
