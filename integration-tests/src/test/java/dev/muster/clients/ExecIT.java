package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs commands in a worker's containers through each manager, also while clients or the leader disappear. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(100)
@Tag("group.containers")
class ExecIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int WORKER = 4;

    private final TestCluster cluster;
    private final SwarmView swarm;

    ExecIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    private Run type(int host, String line) {
        return cluster.type(host, line);
    }

    private List<String> sleeping(String seconds) {
        return List.copyOf(swarm.processes(WORKER, "-fx 'sleep " + seconds + "'"));
    }

    @Test
    @Order(1)
    void aCommandRunsInTheTaskThatIsNamedWhicheverManagerIsAsked() {
        type(
                        1,
                        "muster service create -d --name box --replicas 2 --hostname 'box-{{.Task.Slot}}' --env A=1"
                                + " --constraint node.hostname==node-4 busybox sleep 86400")
                .ok();
        Eventually.within(
                SOON,
                () -> type(1, "docker exec box.1 true && docker exec box.2 true")
                        .ok());
        assertThat(type(1, "muster exec box.1 hostname && muster exec box.2 hostname")
                        .lines())
                .containsExactly("box-1", "box-2");
        for (int manager = 1; manager <= 3; manager++) {
            Run run = type(
                    manager,
                    "muster exec -e B=2 -u nobody -w /tmp box.1 sh -c"
                            + " 'echo $A$B $PWD $(id -un) $(hostname); echo oops >&2; exit 5'");
            assertThat(run.out()).isEqualTo("12 /tmp nobody box-1\n");
            assertThat(run.err()).isEqualTo("oops\n");
            assertThat(run.exit()).isEqualTo(5);
        }
        assertThat(type(2, "head -c 3000000 /dev/zero | muster exec -i box wc -c")
                        .ok())
                .isEqualTo("3000000");
        assertThat(type(3, "muster exec box sh -c 'head -c 3000000 /dev/zero' | wc -c")
                        .ok())
                .isEqualTo("3000000");
        assertThat(type(1, "muster exec box nosuch").exit()).isEqualTo(127);
        assertThat(type(1, "muster exec box /nosuch").exit()).isEqualTo(127);
        assertThat(type(1, "muster exec -w /nosuch box true").exit()).isEqualTo(126);
        assertThat(type(WORKER, "muster exec box.2 hostname").ok()).isEqualTo("box-2");
        assertThat(type(WORKER, "muster exec elsewhere ls").err()).contains("This node is not a swarm manager");
    }

    @Test
    @Order(2)
    void eventsNameTheCommandOfADockerClient() {
        type(WORKER, "docker exec $(docker ps -q --filter name=box.1) sh -c 'exit 9'; true")
                .ok();
        var ended = "docker events --since 1m --until $(($(date +%s) + 1)) --filter event=exec_die"
                + " --format '{{.Actor.Attributes.exitCode}} {{.Actor.Attributes.execID}}' | tail -1";
        assertThat(type(WORKER, ended).ok()).matches("9 [0-9a-f]{64}");
    }

    @Test
    @Order(2)
    void aShellHasATerminal() {
        // The size may arrive after the first prompt.
        String keys = "until stty size | grep -q 33; do sleep 0.1; done; tty; stty size; exit 7\\r";
        Run run = type(
                2,
                ". " + Transcript.FILES
                        + "/functions.sh; terminal 'stty rows 33 cols 99; muster exec -it box.1 sh' '# ' '" + keys
                        + "'");
        assertThat(run.out()).contains("/dev/pts/0\r\n33 99\r\n");
        assertThat(run.exit()).isEqualTo(7);
    }

    @Test
    @Order(3)
    void aUserWhoVanishesLeavesNothingBehind() {
        try (var one = cluster.typeInBackground(1, "muster exec box sh -c 'sleep 65431; true'");
                var other = cluster.typeInBackground(3, "muster exec -i box sleep 65432 </dev/zero")) {
            Eventually.within(SOON, () -> assertThat(sleeping("6543[12]")).hasSize(2));
            assertThat(one.running() && other.running()).isTrue();
        }
        Eventually.within(SOON, () -> assertThat(sleeping("6543[12]")).isEmpty());
    }

    @Test
    @Order(4)
    void aCommandHasAClearEndWhenTheLeaderGoes() {
        int leader = swarm.leader(1);
        int asked = leader == 1 ? 2 : 1;
        String exec = " exec box.1 sleep 65433; echo ended with $?";
        try (var ours = cluster.typeInBackground(asked, "muster" + exec);
                var stock = cluster.typeInBackground(asked, "docker" + exec)) {
            Eventually.within(SOON, () -> assertThat(sleeping("65433")).hasSize(2));
            cluster.host("kill", leader);
            Eventually.within(
                    SOON,
                    () -> assertThat(List.of(ours.out(), stock.out()))
                            .allSatisfy(out -> assertThat(out)
                                    .contains("the connection to the command was lost", "ended with 1")));
        }
        Eventually.within(SOON, () -> assertThat(sleeping("65433")).isEmpty());
        Eventually.within(
                SOON,
                () -> assertThat(type(asked, "muster audit --last 2").ok()).containsPattern("(?s)ExecEnd.*ExecEnd"));
        Eventually.within(
                SOON,
                () -> assertThat(type(asked, "docker exec box.1 hostname").ok()).isEqualTo("box-1"));
        cluster.host("start", leader);
        swarm.awaitReachable(SOON, leader, asked);
        type(asked, "muster service rm box").ok();
    }
}
