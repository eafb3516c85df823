package dev.muster.tutorial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.cluster.Background;
import dev.muster.cluster.ConfigWriter;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * {@code node upgrade} takes a cluster with autolock from the last release's package to this build's, as the manual
 * says, under requests and writes, while volumes are copied and moved.
 * {@code MUSTER_RELEASE=COMMIT} starts from another release.
 */
@Tag("group.upgrade")
@OnCluster(managers = 2, workers = 1, empty = true)
@EnabledIf(value = "hasHistory", disabledReason = "the release cannot be built from a shallow clone or an archive")
class UpgradeFromReleaseIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Duration UPGRADE = Duration.ofMinutes(15);
    private static final Duration BUILD = Duration.ofMinutes(20);
    private static final int NO_HISTORY = 3;
    private static final int WORKER = 3;

    private static final String COMMAND = "unpacked/usr/bin/muster node upgrade --package new";
    private static final String DAEMON = "systemctl show --property MainPID --value musterd";
    private static final String USUAL_HEARTBEAT = "4s";
    private static final String RAISED = "Raised the heartbeat period from 4s to 1m30s";
    private static final String SET_BACK = "Restored the heartbeat period to 4s.";

    /** The optimizing compiler would cost each start of a daemon many seconds of processor time. */
    private static final String QUICK_START = """
        [Service]
        Environment=MUSTERD_JAVA_OPTS=-XX:TieredStopAtLevel=1
        """;

    /**
     * The daemon ends without telling the leader, as those before 0.1.0 always do, and as later ones do if no leader
     * answers. It then stays away for more than three heartbeats.
     */
    private static final String SILENT_AND_SLOW = """
        [Service]
        KillSignal=SIGKILL
        ExecStartPre=/bin/sleep 13
        """;

    /** The writer has one connection for its whole life, and notes each row that the database has acknowledged. */
    private static final String STACK = """
        services:
          web:
            image: nginx:alpine
            ports: ["80:80"]
            deploy: {mode: global}
          db:
            image: postgres:15-alpine
            environment: {POSTGRES_HOST_AUTH_METHOD: trust}
            volumes: ["data:/var/lib/postgresql/data"]
            deploy: {placement: {constraints: [node.labels.data==yes]}}
          writer:
            image: postgres:15-alpine
            environment: {PGHOST: db, PGUSER: postgres, PGCONNECT_TIMEOUT: 5}
            volumes: ["/root/writer:/out"]
            command:
              - sh
              - -c
              - |
                until psql -c 'create table if not exists orders (id uuid default gen_random_uuid())'; do sleep 1; done
                printf '%s\\n' 'insert into orders default values returning id \\watch 0.2' | psql -qAt >>/out/rows
            deploy: {placement: {constraints: [node.hostname==node-1]}}
        volumes:
          data: {labels: {muster.standby: 15s}}
        """;

    private final TestCluster cluster;
    private final SwarmView swarm;
    private final UpgradedVolumes volumes;
    private boolean moves;
    private String oldVersion;
    private String newVersion;

    UpgradeFromReleaseIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
        this.volumes = new UpgradedVolumes(cluster);
    }

    /** Builds the release's packages, unless they are in the cache. */
    private static Run release() {
        return Run.command(BUILD, List.of(TestCluster.repository() + "/deploy/dist/released.sh"));
    }

    static boolean hasHistory() {
        return release().exit() != NO_HISTORY;
    }

    @Test
    @Order(1)
    void theReleaseRunsAStack() throws IOException {
        Path old = Path.of(release().ok());
        for (int host = 1; host <= WORKER; host++) {
            oldVersion = copyPackages(old, host, "old");
            addToUnit(host, "quick.conf", QUICK_START);
        }
        String install = "dpkg --install old/muster_*.deb";
        try (Background second = cluster.typeInBackground(2, install);
                Background third = cluster.typeInBackground(WORKER, install)) {
            cluster.type(1, "apt-get install --yes ./old/*.deb && muster swarm init --autolock")
                    .ok();
            second.ends(SOON);
            third.ends(SOON);
        }
        join(2, "manager");
        join(WORKER, "worker");
        cluster.type(1, "muster node update --label-add data=yes node-3").ok();

        Files.writeString(cluster.file(1, "/root/shop.yml"), STACK);
        cluster.type(1, "mkdir writer && touch writer/rows && muster stack deploy -c shop.yml shop")
                .ok();

        Eventually.within(SOON, () -> assertThat(rows()).isNotEmpty());
        Eventually.within(
                SOON, () -> assertThat(tasks()).hasSize(5).allMatch(task -> task.endsWith(" Running Running")));
        Eventually.within(
                SOON,
                () -> cluster.outside("curl", "-sf", "-m", "5", "--fail-early", urls())
                        .ok());
        moves = cluster.type(1, "muster volume --help").ok().contains(" move ");
        if (moves) {
            volumes.beginCopyAndMove();
        }
    }

    @Test
    @Order(2)
    void aHostThatSshCannotReachStopsTheUpgradeBeforeAnyChange() throws IOException {
        newVersion = copyPackages(TestCluster.debianPackage().getParent(), 1, "new");
        cluster.type(1, "dpkg-deb --extract new/muster_*.deb unpacked").ok();
        // The first host cannot log in to itself, and root cannot log in to the worker.
        cluster.type(1, "rm /root/.ssh/authorized_keys /home/deploy/.ssh/authorized_keys")
                .ok();
        cluster.type(WORKER, "rm /root/.ssh/authorized_keys").ok();
        List<String> daemons = onEachHost(DAEMON);

        Run refused = cluster.type(1, COMMAND);

        assertThat(refused.exit()).as("%s", refused).isEqualTo(1);
        assertThat(refused.out()).startsWith("node-3   cannot be upgraded: ").contains("Permission denied");
        assertThat(refused.err()).isEqualTo("No node was changed.\n");
        assertThat(onEachHost(DAEMON)).isEqualTo(daemons);
    }

    @Test
    @Order(3)
    void ctrlCSetsTheHeartbeatBack() {
        cluster.type(1, "muster swarm update --dispatcher-heartbeat " + USUAL_HEARTBEAT)
                .ok();

        try (Background upgrade = startUpgrade()) {
            cluster.type(1, "kill -INT $(cat pid)").ok();
            assertThat(upgrade.awaitExit(SOON)).as(upgrade.out()).isEqualTo(130);
            assertThat(upgrade.out()).contains(SET_BACK);
        }

        assertThat(heartbeat()).isEqualTo(USUAL_HEARTBEAT);
    }

    /** The next step finds the cluster as this command has left it. */
    @Test
    @Order(4)
    void infoWarnsOfTheHeartbeatThatAKilledCommandHasLeft() {
        try (Background upgrade = startUpgrade()) {
            cluster.type(1, "kill -KILL $(cat pid)").ok();
            assertThat(upgrade.awaitExit(SOON)).as(upgrade.out()).isNotZero();
        }

        assertThat(heartbeat()).isEqualTo("1m30s");
        assertThat(cluster.type(1, "unpacked/usr/bin/muster info").err())
                .contains("'muster swarm update --dispatcher-heartbeat 4s'");
    }

    @Test
    @Order(5)
    void theUpgradeKeepsEveryTaskRequestAndWrite() throws IOException {
        addToUnit(WORKER, "slow.conf", SILENT_AND_SLOW);
        cluster.type(WORKER, "systemctl daemon-reload").ok();
        List<String> tasks = tasks();
        List<Set<String>> containers = containers();
        Path stop = cluster.dir().resolve("load-stop");

        List<String> configs;
        try (Background load = cluster.outsideInBackground(
                        "until [ -e %s ]; do curl -s -m 10 --rate 20/s -H 'Connection: close' -w '\\n= %%{http_code}\\n' '%s?[1-10]'; done; true"
                                .formatted(stop, urls()));
                ConfigWriter writer = ConfigWriter.start(cluster, 1, "during-")) {
            Eventually.within(SOON, () -> assertThat(writer.acknowledged()).isNotEmpty());
            upgrade();
            int configsSoFar = writer.acknowledged().size();
            Eventually.within(SOON, () -> assertThat(writer.acknowledged()).hasSizeGreaterThan(configsSoFar));
            configs = writer.stop(SOON);
            Files.createFile(stop);
            load.ends(SOON);
            List<String> answers =
                    load.out().lines().filter(line -> line.startsWith("= ")).toList();
            System.out.println(
                    "requests: " + answers.size() + ", configs: " + configs.size() + ", rows: " + rows().size());
            assertThat(answers).isNotEmpty().containsOnly("= 200");
        }

        assertThat(tasks()).isEqualTo(tasks);
        assertThat(containers()).isEqualTo(containers);
        assertThat(swarm.configs(1)).containsAll(configs);
        int rowsSoFar = rows().size();
        Eventually.within(SOON, () -> assertThat(rows()).hasSizeGreaterThan(rowsSoFar));
        assertStored(rows());
        assertThat(heartbeat()).isEqualTo(USUAL_HEARTBEAT);
        assertThat(onEachHost("dpkg-query --show --showformat '${Version}' muster"))
                .containsOnly(newVersion);
        assertThat(cluster.type(1, "dpkg-query --show --showformat '${Version}' muster-docker")
                        .ok())
                .isEqualTo(newVersion);
        assertThat(cluster.type(1, "docker node ls --format '{{.EngineVersion}}'")
                        .lines())
                .hasSize(3)
                .allMatch(running -> running.endsWith(newVersion.substring(0, newVersion.indexOf('-'))));
    }

    private void upgrade() {
        try (Background upgrade = startUpgrade()) {
            // An installed command loses its files in the same way when it upgrades its own host.
            cluster.type(1, "rm -r unpacked").ok();
            upgrade.ends(UPGRADE);
            String upgraded = "   upgraded from " + oldVersion + " to " + newVersion;
            assertThat(upgrade.out().lines().skip(1))
                    .containsExactly("node-2" + upgraded, "node-1" + upgraded, "node-3" + upgraded, SET_BACK);
        }
    }

    @Test
    @Order(6)
    void aRepeatChangesNothing() {
        List<String> daemons = onEachHost(DAEMON);

        Run again = cluster.type(1, "muster node upgrade --package new --ssh-user deploy");

        assertThat(again.lines()).hasSize(3).allMatch(line -> line.endsWith("already runs " + newVersion));
        assertThat(again.err()).isEmpty();
        assertThat(onEachHost(DAEMON)).isEqualTo(daemons);
    }

    @Test
    @Order(7)
    void theMoveEndsAndAMissingDiskIsNoticed() throws IOException {
        assumeTrue(moves, "the release cannot copy or move volumes");
        volumes.finishMove();
        volumes.awaitCopyWithGeneration();
        cluster.type(WORKER, "rm /etc/systemd/system/musterd.service.d/slow.conf")
                .ok();

        volumes.bootWithoutDiskAndMountIt();

        Eventually.within(SOON, () -> assertStored(rows()));
    }

    private void assertStored(List<String> rows) {
        assertThat(cluster.type(1, "muster exec shop_db psql -U postgres -Atc 'select id from orders'")
                        .lines())
                .containsAll(rows);
    }

    /** Returns while the command waits for the raised heartbeat to take effect. Its process id is in the file "pid". */
    private Background startUpgrade() {
        Background upgrade = cluster.typeInBackground(
                1, "echo $$ >pid; exec env --default-signal=INT " + COMMAND + " --ssh-user deploy");
        Eventually.within(SOON, () -> assertThat(upgrade.out()).contains("\n"));
        assertThat(upgrade.out()).startsWith(RAISED);
        return upgrade;
    }

    /** Copies the packages for this machine to a new directory in a host's /root, and returns their version. */
    private String copyPackages(Path from, int host, String directory) throws IOException {
        String architecture =
                TestCluster.debianPackage().getFileName().toString().split("_", -1)[2];
        Path to = Files.createDirectory(cluster.file(host, "/root/" + directory));
        String version = "";
        try (var packages = Files.newDirectoryStream(from, "muster*_{all.deb," + architecture + "}")) {
            for (Path file : packages) {
                Files.copy(file, to.resolve(file.getFileName()));
                version = file.getFileName().toString().split("_", -1)[1];
            }
        }
        return version;
    }

    private void addToUnit(int host, String name, String settings) throws IOException {
        Path dropIns = cluster.file(host, "/etc/systemd/system").resolve("musterd.service.d");
        Files.writeString(Files.createDirectories(dropIns).resolve(name), settings);
    }

    private void join(int host, String role) {
        String token =
                cluster.type(1, "docker swarm join-token --quiet " + role).ok();
        cluster.type(host, "muster swarm join --token " + token + " " + cluster.address(1) + ":2377")
                .ok();
    }

    private String urls() {
        return "http://{%s,%s,%s}/".formatted(cluster.address(1), cluster.address(2), cluster.address(3));
    }

    private String heartbeat() {
        return swarm.info(1, "Cluster.Spec.Dispatcher.HeartbeatPeriod");
    }

    /** ID NAME NODE DESIRED OBSERVED of all tasks that the stack has had. */
    private List<String> tasks() {
        String format = "{{.ID}} {{.Name}} {{.Node}} {{.DesiredState}} {{index (split .CurrentState \" \") 0}}";
        return cluster.type(1, "docker stack ps --format '" + format + "' shop").lines().stream()
                .sorted()
                .toList();
    }

    private List<Set<String>> containers() {
        List<Set<String>> all = List.of(
                swarm.processes(1, "--oldest nginx"),
                swarm.processes(2, "--oldest nginx"),
                swarm.processes(WORKER, "--oldest nginx"),
                swarm.processes(WORKER, "--oldest postgres"),
                swarm.processes(1, "psql"));
        assertThat(all).allSatisfy(processes -> assertThat(processes).hasSize(1));
        return all;
    }

    /** The rows that the database has acknowledged so far. */
    private List<String> rows() throws IOException {
        String written = Files.readString(cluster.file(1, "/root/writer/rows"));
        return written.substring(0, written.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private List<String> onEachHost(String line) {
        return IntStream.rangeClosed(1, WORKER)
                .mapToObj(host -> cluster.type(host, line).ok())
                .toList();
    }
}
