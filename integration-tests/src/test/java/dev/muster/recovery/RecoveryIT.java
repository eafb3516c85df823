package dev.muster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.CondaPackage;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three managers and a worker. Two managers are lost permanently; the third continues alone, and later the whole
 * cluster is restored from a backup on an empty host. A service on an overlay network answers on the worker all the
 * time, and another one runs beside the manager that survives.
 */
@OnCluster(managers = 3, workers = 1)
@Order(200)
@Tag("group.managers")
class RecoveryIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int SURVIVOR = 3;
    private static final int WORKER = 4;

    /** Command lines that no other process has: beside the survivor from the beginning, and started there later. */
    private static final String NEIGHBOUR = "sleep 54321";

    private static final String PROBE = "sleep 65432";

    private final TestCluster cluster;
    private final SwarmView swarm;
    private Background load;
    private Set<String> processes = Set.of();
    private Set<String> neighbour = Set.of();
    private String publicKey = "";

    RecoveryIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    private Run type(int host, String line) {
        return cluster.type(host, line);
    }

    /** The web servers' processes on the worker: which ones, and since when. */
    private Set<String> webProcesses() {
        return swarm.processes(WORKER, "-f '[n]ginx: master'");
    }

    /** Beside the survivor, on the network of the web servers. */
    private void createBesideTheSurvivor(int asked, String name, String command) {
        type(
                        asked,
                        "muster service create -d --name " + name
                                + " --network mesh --constraint node.hostname==node-3 busybox " + command)
                .ok();
        Eventually.within(SOON, () -> assertThat(besideTheSurvivor(command)).hasSize(1));
    }

    private Set<String> besideTheSurvivor(String command) {
        return swarm.processes(SURVIVOR, "-fx '" + command + "'");
    }

    private void nothingWasRestarted() {
        assertThat(webProcesses()).isEqualTo(processes);
        assertThat(besideTheSurvivor(NEIGHBOUR)).isEqualTo(neighbour);
    }

    /** How many requests from outside went through the worker's published port, and how many did not. */
    private String answers() {
        return cluster.outside("sh", "-c", "cat " + cluster.dir() + "/answers").out();
    }

    @Test
    @Order(1)
    void aServiceRunsOnTheWorker() {
        type(1, "muster network create --driver overlay mesh").ok();
        type(
                        1,
                        "muster service create -d --name web --network mesh --publish 8080:80 --replicas 2"
                                + " --constraint node.hostname==node-4 nginx:alpine")
                .ok();
        type(2, "echo x | muster config create before -").ok();
        publicKey = type(2, "muster stack key shop").ok();
        Eventually.within(SOON, () -> assertThat(webProcesses()).hasSize(2));
        Eventually.within(
                SOON,
                () -> cluster.outside("curl", "-sf", "-m", "2", "http://" + cluster.address(WORKER) + ":8080/")
                        .ok());
        processes = webProcesses();
        createBesideTheSurvivor(1, "neighbour", NEIGHBOUR);
        neighbour = besideTheSurvivor(NEIGHBOUR);
        // More than any message of gRPC or Raft may hold: new managers, backups and restores have to get it in pieces.
        type(
                        2,
                        "cd " + cluster.dir() + " && head -c 900000 /dev/zero | tr '\\0' x >large"
                                + " && { echo configs:; for i in $(seq 15); do echo \"  c$i: {file: ./large}\"; done; }"
                                + " >large.yml")
                .ok();
        for (String stack : List.of("large-1", "large-2", "large-3")) {
            type(2, "muster stack deploy -d -c " + cluster.dir() + "/large.yml " + stack)
                    .ok();
        }
        // The other two are a majority. The read waits until the survivor has caught up.
        assertThat(swarm.configs(SURVIVOR)).contains("large-1_c1", "large-2_c7", "large-3_c15");
        // The kernels make the connection, so a gap in the network shows in its time. The answer needs a processor.
        load = cluster.outsideInBackground(
                "while true; do if curl -sf --connect-timeout 2 -m 30 -o /dev/null http://" + cluster.address(WORKER)
                        + ":8080/; then echo y; else echo n; fi >>" + cluster.dir() + "/answers; sleep 0.2; done");
    }

    @Test
    @Order(2)
    void theLastManagerGoesOnAloneWithAllThatItKnows() {
        cluster.host("poweroff", 1);
        cluster.host("poweroff", 2);
        assertThat(type(SURVIVOR, "echo x | muster config create nobody -").err())
                .as("without a majority nothing is taken")
                .contains("2 of 3 managers do not respond: node-1 (", "node-2 (", "--force-new-cluster");
        assertThat(type(SURVIVOR, "muster info").ok()).contains("2 of 3 managers do not respond", "ClusterID:");
        assertThat(type(WORKER, "muster swarm init --force-new-cluster").err())
                .contains("no manager state to create a cluster from");
        assertThat(type(SURVIVOR, "muster swarm init --force-new-cluster").ok()).contains("is now a manager");
        assertThat(swarm.configs(SURVIVOR)).contains("before");
        Eventually.within(
                SOON,
                () -> assertThat(swarm.nodes(SURVIVOR))
                        .containsExactly("node-1 Down", "node-2 Down", "node-3 Ready Leader", "node-4 Ready"));
        nothingWasRestarted();
    }

    @Test
    @Order(3)
    void newTasksFindTheOldOnesOnTheirNetwork() {
        type(SURVIVOR, "muster service scale -d web=3").ok();
        Eventually.within(SOON, () -> assertThat(webProcesses()).hasSize(3).containsAll(processes));
        processes = webProcesses();
        Set<String> servers = new TreeSet<>(
                type(WORKER, "for p in $(pgrep -f '[n]ginx: master'); do nsenter --uts -t $p hostname; done")
                        .lines());
        assertThat(servers).hasSize(3);
        createBesideTheSurvivor(SURVIVOR, "probe", PROBE);
        String address = type(
                        SURVIVOR,
                        "mesh=$(muster network ls -q --no-trunc --filter name=mesh) && muster service inspect --format"
                                + " '{{range .Endpoint.VirtualIPs}}{{if eq .NetworkID"
                                + " \"'$mesh'\"}}{{.Addr}}{{end}}{{end}}' web")
                .ok()
                .replaceFirst("/.*", "");
        for (String asking : List.of(PROBE, NEIGHBOUR)) {
            try (Background answers = ask(asking, address)) {
                Eventually.within(
                        SOON,
                        () -> assertThat(answers.out().lines().toList())
                                .as("web servers that '%s' reaches", asking)
                                .containsAll(servers));
            }
        }
        nothingWasRestarted();
    }

    /** Asks an address again and again from the network of a process beside the survivor; a line says who answered. */
    private Background ask(String command, String address) {
        return cluster.typeInBackground(
                SURVIVOR,
                "while sleep 0.1; do nsenter --net -t $(pgrep -fx '" + command + "') curl -s -m 2 -o /dev/null"
                        + " -w '%header{x-served-by}\\n' http://" + address + "/; done");
    }

    @Test
    @Order(4)
    void theManagersOfBeforeComeBackAsWorkers() {
        // Together they are a majority of the former group.
        cluster.host("start", 1);
        cluster.host("start", 2);
        Eventually.within(
                SOON,
                () -> assertThat(swarm.nodes(SURVIVOR))
                        .containsExactly("node-1 Ready", "node-2 Ready", "node-3 Ready Leader", "node-4 Ready"));
        for (int old : List.of(1, 2)) {
            swarm.awaitWorker(SOON, old);
        }
        nothingWasRestarted();
        type(SURVIVOR, "muster node promote node-1").ok();
        Eventually.within(SOON, () -> assertThat(swarm.nodes(SURVIVOR)).contains("node-1 Ready Reachable"));
        // It votes before it has loaded the large snapshot.
        Eventually.within(SOON, () -> assertThat(swarm.configs(1)).contains("before"));
        type(1, "echo x | muster config create through-the-new-one -").ok();
        assertThat(swarm.configs(SURVIVOR)).contains("through-the-new-one", "before");
        assertThat(swarm.configs(1)).contains("large-1_c1", "large-2_c7", "large-3_c15");
    }

    @Test
    @Order(5)
    void aLostManagerIsNotTakenForTheOneThatHasItsAddress() {
        type(SURVIVOR, "muster node promote node-2").ok();
        Eventually.within(SOON, () -> assertThat(swarm.nodes(SURVIVOR)).contains("node-2 Ready Reachable"));
        String token = type(SURVIVOR, "muster swarm join-token -q manager").ok();
        cluster.host("poweroff", 2);
        type(WORKER, "rm -r " + cluster.dir() + "/node-2/*").ok();
        cluster.host("start", 2);
        Eventually.within(SOON, () -> assertThat(swarm.nodes(SURVIVOR)).contains("node-2 Down Unreachable"));

        assertThat(type(2, "echo " + token + " | muster swarm join --token - " + cluster.address(SURVIVOR) + ":2377")
                        .err())
                .contains("does not respond, but still counts toward the majority", "muster node rm");
        Eventually.within(
                SOON,
                () -> assertThat(swarm.nodes(SURVIVOR)).contains("node-2 Ready Reachable", "node-2 Down Unreachable"));
        type(
                        SURVIVOR,
                        "lost=$(muster node ls --format '{{.ID}} {{.ManagerStatus}}' | sed -n 's/ Unreachable//p')"
                                + " && muster node demote $lost && muster node rm $lost")
                .ok();
        type(SURVIVOR, "muster node demote node-2").ok();
        Eventually.within(
                SOON,
                () -> assertThat(swarm.nodes(SURVIVOR))
                        .containsExactly(
                                "node-1 Ready Reachable", "node-2 Ready", "node-3 Ready Leader", "node-4 Ready"));
    }

    @Test
    @Order(6)
    void aBackupMakesTheClusterAnewOnAnEmptyHost() {
        String backup = cluster.dir() + "/backup";
        type(1, "muster swarm backup -q " + backup + " && muster swarm backup - >" + backup + ".2")
                .ok();
        assertThat(type(1, "stat -c %a " + backup).ok()).isEqualTo("600");
        type(1, "echo x | muster config create after-the-backup -").ok();
        cluster.host("poweroff", 1);
        cluster.host("poweroff", SURVIVOR);
        type(WORKER, "rm -r " + cluster.dir() + "/node-" + SURVIVOR + "/*").ok();
        cluster.host("start", SURVIVOR);
        type(SURVIVOR, "head -c 3000 " + backup + " >" + backup + ".short").ok();
        assertThat(type(SURVIVOR, "muster swarm restore " + backup + ".short").err())
                .contains("damaged", "it is truncated");
        assertThat(type(SURVIVOR, "muster info --format '{{.Swarm.LocalNodeState}}'")
                        .ok())
                .as("a backup that is damaged changes nothing")
                .isEqualTo("inactive");
        assertThat(type(SURVIVOR, "muster swarm restore " + backup).ok()).contains("is now its only manager");
        assertThat(type(SURVIVOR, "muster swarm restore - <" + backup + ".2").err())
                .contains("already part of a swarm");
        type(SURVIVOR, "muster swarm leave --force").ok();
        assertThat(type(SURVIVOR, "muster swarm restore - <" + backup + ".2").ok())
                .as("from a backup that went through pipes both ways")
                .contains("is now its only manager");
        assertThat(type(SURVIVOR, "ls " + cluster.dir() + "/node-" + SURVIVOR).ok())
                .doesNotContain(".upload");
        assertThat(swarm.configs(SURVIVOR))
                .contains("before", "through-the-new-one", "large-2_c7")
                .doesNotContain("after-the-backup");
        Eventually.within(
                SOON, () -> assertThat(swarm.nodes(SURVIVOR)).contains("node-4 Ready", "node-3 Ready Leader"));
        assertThat(type(SURVIVOR, "muster service scale -d web=4").err()).contains("muster swarm confirm");
        assertThat(webProcesses()).containsExactlyInAnyOrderElementsOf(processes);
        assertThat(type(SURVIVOR, "muster swarm confirm").ok())
                .contains("muster node rm")
                .doesNotContain("Stops");
        type(SURVIVOR, "muster service scale -d web=4").ok();
        Eventually.within(SOON, () -> assertThat(webProcesses()).hasSize(4).containsAll(processes));
        processes = webProcesses();
    }

    @Test
    @Order(7)
    void theRestoredClusterOpensFilesForTheKeyOfTheFirstOne() {
        var encrypt = " | " + CondaPackage.file("go-sops", "bin/sops") + " encrypt --age " + publicKey
                + " --filename-override ";
        type(
                        SURVIVOR,
                        "cd " + cluster.dir() + " && printf pa55-of-shop" + encrypt + "db.txt >db.txt"
                                + " && echo TOKEN=t0ken-of-shop" + encrypt
                                + ".env >shop.env && muster stack deploy --env-file shop.env --timeout 1m -c - shop <<'END'\n"
                                + """
                services:
                  db:
                    image: busybox
                    command: sleep 76543
                    secrets: [db, token]
                    deploy: {placement: {constraints: [node.hostname==node-3]}}
                secrets: {db: {file: db.txt}, token: {environment: TOKEN}}
                END""")
                .ok();

        assertThat(type(SURVIVOR, "muster exec shop_db cat /run/secrets/db /run/secrets/token")
                        .ok())
                .isEqualTo("pa55-of-shopt0ken-of-shop");
        assertThat(type(
                                SURVIVOR,
                                "grep -rlE -D skip '(pa55|t0ken)-of-shop' " + cluster.dir()
                                        + "/node-* /run/muster/secrets | xargs -r df --output=fstype,file | tail -n +2")
                        .lines())
                .as("files with a decrypted secret")
                .isNotEmpty()
                .allMatch(line -> line.startsWith("tmpfs"));
    }

    @Test
    @Order(9)
    void theServiceAnsweredAllTheTime() {
        load.close();
        assertThat(webProcesses()).isEqualTo(processes);
        assertThat(answers().lines().filter("n"::equals).count())
                .as("requests without an answer")
                .isZero();
        assertThat(answers().lines().count()).isGreaterThan(50);
    }
}
