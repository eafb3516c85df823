package dev.muster.partial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL runs on node-2, which half works. Clients on node-3 keep their connections, one by name and one through the mesh. */
@OnCluster(managers = 1, workers = 2)
@Tag("group.partial")
class DatabaseHostIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final List<String> CLIENTS = List.of("name", "mesh");

    private static final String STACK = """
        x-client: &client
          image: postgres:15-alpine
          volumes: [$OUT:/out]
          entrypoint: [sh, /out/write.sh]
          deploy: {placement: {constraints: [node.hostname==node-3]}}
        services:
          db:
            image: postgres:15-alpine
            environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --wal-segsize=1}
            volumes: [db:/var/lib/postgresql/data]
            ports: ["5432:5432"]
          name: {<<: *client, command: [name, db]}
          mesh: {<<: *client, command: [mesh, $ENTRY]}
        volumes:
          db: {labels: {muster.standby: 1m}}
        """;

    private static final String WRITE = """
        while :; do
            { echo 'create table if not exists writes (n bigint);'
              while echo 'insert into writes values (extract(epoch from now()) * 1e6)
                  returning n, (extract(epoch from pg_postmaster_start_time()) * 1e6)::bigint;'; do sleep 0.3; done
            } | psql -qAt "host=$2 user=postgres connect_timeout=3 keepalives_idle=5 tcp_user_timeout=20000" >>/out/$1
            sleep 1
        done
        """;

    /** An acknowledged write: its time, and when its server had started. */
    private record Write(long at, long server) {}

    private final TestCluster cluster;
    private final Path out;
    private String task = "";

    DatabaseHostIT(TestCluster cluster) {
        this.cluster = cluster;
        this.out = cluster.dir().resolve("outside/out");
    }

    private Run type(String line) {
        return cluster.type(1, line);
    }

    private String tasks(String format) {
        return type("docker service ps --no-trunc -f desired-state=running --format '" + format + "' shop_db")
                .ok()
                .strip();
    }

    private void awaitTask(String text) {
        Eventually.within(
                SOON,
                () -> assertThat(tasks("{{.Node}} {{.CurrentState}} {{.Error}}"))
                        .contains(text));
    }

    private void awaitStatus(String text) {
        Eventually.within(
                SOON, () -> assertThat(type("sleep 5; muster status").out()).contains(text));
    }

    private void awaitStandby(String node) {
        Eventually.within(
                SOON,
                () -> assertThat(type("sleep 2; muster volume status --format '{{.Standby}}'")
                                .ok())
                        .contains(node));
    }

    private List<Write> writes(String client) {
        return cluster.outside("cat", out.resolve(client).toString())
                .out()
                .lines()
                .filter(line -> line.matches("[0-9]{16}[|][0-9]{16}"))
                .map(line -> new Write(Long.parseLong(line.substring(0, 16)), Long.parseLong(line.substring(17))))
                .toList();
    }

    private void awaitWrites() {
        for (var client : CLIENTS) {
            int before = writes(client).size();
            Eventually.within(
                    SOON, () -> assertThat(writes(client).size()).as(client).isGreaterThan(before + 3));
        }
    }

    private void assertSameTaskHasAllWrites() {
        Eventually.within(SOON, () -> assertThat(tasks("{{.ID}}{{.Error}}")).isEqualTo(task));
        awaitWrites();
        var acknowledged = CLIENTS.stream()
                .flatMap(client -> writes(client).stream())
                .map(write -> "" + write.at())
                .toList();
        assertThat(cluster.type(2, "docker exec $(docker ps -qf name=shop_db) psql -qAt -U postgres -c 'table writes'")
                        .lines())
                .containsAll(acknowledged);
    }

    @Test
    @Order(1)
    void theDatabaseTakesWrites() throws IOException {
        cluster.host("disk", 3, "ext4");
        Files.writeString(Files.createDirectories(out).resolve("write.sh"), WRITE);
        type("for n in 1 3; do docker node update --availability pause node-$n; done")
                .ok();
        type("muster stack deploy -d -c - shop <<'END'\n"
                        + STACK.replace("$OUT", "" + out).replace("$ENTRY", cluster.address(3)) + "END")
                .ok();
        awaitTask("node-2 Running");
        Eventually.within(
                SOON,
                () -> cluster.type(2, "docker exec $(docker ps -qf name=shop_db) pg_isready -h 127.0.0.1")
                        .ok());
        type("docker node update --availability active node-3").ok();
        awaitWrites();
        task = tasks("{{.ID}}");
    }

    @Test
    @Order(2)
    void packetLossNamesTheLossyHost() {
        cluster.host("lose", 2, "20");
        awaitStatus("node-2 loses packets on its links with 2 other nodes");
        assertThat(type("muster status").out()).doesNotContain("gets no answer", "node-1 loses", "node-3 loses");
        cluster.heal();
        assertSameTaskHasAllWrites();
    }

    @Test
    @Order(3)
    void aHostThatCannotSendKeepsItsTask() {
        cluster.host("mute", 2);
        awaitHalfAMinuteOfSilence();
        cluster.heal();
        assertSameTaskHasAllWrites();
    }

    @Test
    @Order(4)
    void aFrozenHostKeepsItsTask() {
        cluster.host("pause", 2);
        try {
            awaitHalfAMinuteOfSilence();
        } finally {
            cluster.host("resume", 2);
        }
        assertSameTaskHasAllWrites();
    }

    private void awaitHalfAMinuteOfSilence() {
        type("sleep 25").ok();
        awaitStatus("Nobody reaches its host (tried by node-1");
    }

    @Test
    @Order(5)
    void aPromotionAwayFromALivingHostNeedsForceAndFencesTheOldTask() {
        awaitStandby("node-3");
        type("muster address create site " + cluster.address(1).replaceFirst("[0-9]+$", "100"))
                .ok();
        cluster.host("partition", 2, "1");
        awaitTask("which is down");
        assertThat(type("muster volume promote shop_db").err()).contains("node-3 still reaches it", "add --force");
        assertThat(type("muster status").out()).contains("Its host is running: node-3 still reaches it");
        awaitWrites();

        var promotion = type("muster volume promote --force shop_db");
        assertThat(promotion.ok() + promotion.err())
                .contains("switch that host off", "until now")
                .doesNotContain("not all nodes");
        awaitFenced(true);
        awaitWrites();
        assertThat(cluster.type(2, "docker ps -qf name=shop_db").lines()).hasSize(1);
        assertOneWriter();
        assertThat(type("muster status").out())
                .contains("A replaced task of shop_db may still run there")
                .doesNotContain("Its tasks run on other nodes", "loses packets");
    }

    @Test
    @Order(6)
    void theHostThatReturnsKillsTheOldTask() {
        cluster.heal();
        Eventually.within(
                SOON,
                () -> assertThat(
                                type("docker inspect --type task -f '{{.Status.State}} {{.Status.ContainerStatus.ExitCode}}' "
                                                + task)
                                        .lines())
                        .containsExactly("shutdown 137"));
        awaitWrites();
        awaitFenced(false);
        type("muster address rm site").ok();
    }

    /** Whether node-2 has learned that it must hold no floating address. */
    private void awaitFenced(boolean fenced) {
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(2, "cat /run/muster/addresses/*.penalty")
                                .lines())
                        .containsExactly(fenced ? "-254" : "0"));
    }

    private void assertOneWriter() {
        for (var client : CLIENTS) {
            var writes = writes(client);
            long successor = writes.getLast().server();
            assertThat(successor).isGreaterThan(writes.getFirst().server());
            assertThat(writes).noneMatch(write -> write.server() != successor && write.at() > successor);
        }
    }

    /** The database is on node-3 by now, beside its clients. */
    @Test
    @Order(7)
    void aPromotionAwayFromAFrozenDiskNeedsForceAndNoHelpFromIt() {
        awaitStandby("node-2");
        var disk = cluster.dir().resolve("node-3/volumes");
        cluster.type(3, "mountpoint " + disk + " && fsfreeze -f " + disk).ok();
        try {
            awaitStatus("Give node-3 a minute to recover");
            assertThat(type("muster volume move shop_db").err()).contains("does not respond");
            assertThat(type("muster volume promote shop_db").err()).contains("needs --force");

            var promotion = type("muster volume promote --force shop_db");
            assertThat(promotion.ok() + promotion.err()).contains("until now").doesNotContain("not all nodes");
            awaitTask("node-2 Running");
            awaitWrites();
            assertThat(type("muster status").out()).contains("A replaced task of shop_db may still run there");
        } finally {
            cluster.type(3, "fsfreeze -u " + disk).ok();
        }
        Eventually.within(
                SOON,
                () -> cluster.type(
                                3,
                                "ls " + disk + "/.storage/aside/*/shop_db/_data/PG_VERSION && test ! -e " + disk
                                        + "/shop_db")
                        .ok());
        awaitWrites();
        assertOneWriter();
    }
}
