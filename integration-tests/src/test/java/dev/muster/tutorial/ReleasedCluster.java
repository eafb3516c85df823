package dev.muster.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FeatureLevel;
import dev.muster.cluster.Background;
import dev.muster.cluster.ConfigWriter;
import dev.muster.cluster.Eventually;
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
import java.util.stream.Stream;

/** Two managers with autolock and a worker, on hosts with systemd. They run a release's package, a web server and a database. */
final class ReleasedCluster {
    static final int WORKER = 3;
    static final Duration SOON = Duration.ofMinutes(2);
    private static final Duration BUILD = Duration.ofMinutes(20);
    private static final int NO_HISTORY = 3;

    /** The optimizing compiler would cost each start of a daemon many seconds of processor time. */
    private static final String QUICK_START = """
        [Service]
        Environment=MUSTERD_JAVA_OPTS=-XX:TieredStopAtLevel=1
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

    ReleasedCluster(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
    }

    /** Builds the packages of that commit, by default of the last release, unless they are in the cache. */
    private static Run release(String... commit) {
        var script = TestCluster.repository() + "/deploy/dist/released.sh";
        return Run.command(
                BUILD, Stream.concat(Stream.of(script), Stream.of(commit)).toList());
    }

    static boolean hasHistory() {
        return release().exit() != NO_HISTORY;
    }

    /** Makes the cluster with the packages of that commit, by default of the last release. Returns their version. */
    String install(String... commit) throws IOException {
        Path old = Path.of(release(commit).ok());
        String version = "";
        for (int host = 1; host <= WORKER; host++) {
            version = copyPackages(old, host, "old");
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
        cluster.type(1, "mkdir writer && touch writer/rows && muster stack deploy -d -c shop.yml shop")
                .ok();

        Eventually.within(SOON, () -> assertThat(rows()).isNotEmpty());
        Eventually.within(
                SOON, () -> assertThat(tasks()).hasSize(5).allMatch(task -> task.endsWith(" Running Running")));
        Eventually.within(
                SOON,
                () -> cluster.outside("curl", "-sf", "-m", "5", "--fail-early", urls())
                        .ok());
        return version;
    }

    /** Runs the upgrade under requests and writes. It must lose none of them, and replace no task. */
    void keepsWorkingDuring(Runnable upgrade) throws IOException {
        List<String> tasks = tasks();
        List<Set<String>> containers = containers();
        Path stop = cluster.dir().resolve("load-stop");

        List<String> configs;
        try (Background load = cluster.outsideInBackground(
                        "until [ -e %s ]; do curl -s -m 10 --rate 20/s -H 'Connection: close' -w '\\n= %%{http_code}\\n' '%s?[1-10]'; done; true"
                                .formatted(stop, urls()));
                ConfigWriter writer = ConfigWriter.start(cluster, 1, "during-")) {
            Eventually.within(SOON, () -> assertThat(writer.acknowledged()).isNotEmpty());
            upgrade.run();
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
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "muster status").out())
                        .contains("feature level " + FeatureLevel.CURRENT)
                        .doesNotContain("The upgrade"));
    }

    void assertStored(List<String> rows) {
        assertThat(cluster.type(1, "muster exec shop_db psql -U postgres -Atc 'select id from orders'")
                        .lines())
                .containsAll(rows);
    }

    /** Copies the packages for this machine to a new directory in a host's /root, and returns their version. */
    String copyPackages(Path from, int host, String directory) throws IOException {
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

    void addToUnit(int host, String name, String settings) throws IOException {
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

    /** ID NAME NODE DESIRED OBSERVED of all tasks that the stack has had. */
    List<String> tasks() {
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
    List<String> rows() throws IOException {
        String written = Files.readString(cluster.file(1, "/root/writer/rows"));
        return written.substring(0, written.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    List<String> onEachHost(String line) {
        return IntStream.rangeClosed(1, WORKER)
                .mapToObj(host -> cluster.type(host, line).ok())
                .toList();
    }
}
