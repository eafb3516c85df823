package dev.muster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.NumberedWrites;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A stack with PostgreSQL and SQLite, each on a volume, under {@link NumberedWrites}. Host 1 is the manager.
 */
final class Shop implements AutoCloseable {
    static final Duration SOON = Duration.ofMinutes(2);

    /** SQLite is this machine's own. Its write-ahead log has an index that is written through mmap. */
    private static final String STACK = """
        x-out: &out {type: bind, source: $DIR/out, target: /out}
        services:
          db:
            image: postgres:15-alpine
            environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --wal-segsize=1}
            volumes: [db:/var/lib/postgresql/data, lite:/lite:ro]
            deploy: {restart_policy: {delay: 1s}}
          lite:
            image: busybox
            user: "0"
            stop_grace_period: $GRACE
            volumes: [{type: bind, source: /, target: /host, read_only: true, bind: {recursive: disabled}}, lite:/host/mnt, *out]
            command: [sh, /out/write.sh, lite]
            deploy: {restart_policy: {delay: 1s}}
          writer:
            image: postgres:15-alpine
            volumes: [*out]
            entrypoint: [sh, /out/write.sh, db]
            stop_signal: SIGKILL
            deploy: {placement: {constraints: [node.role==manager]}}
        volumes:
          db: {labels: {$LABELS}}
          lite: {labels: {$LABELS}}
        """;

    final TestCluster cluster;
    private final NumberedWrites writes;
    private final Background target;

    /** Gives the two workers their disks, and starts a server for backups. */
    Shop(TestCluster cluster, String second, String third) throws IOException {
        this.cluster = cluster;
        writes = new NumberedWrites(cluster.dir().resolve("outside/out"));
        cluster.host("disk", 2, second);
        cluster.host("disk", 3, third);
        target = cluster.outsideInBackground(
                "exec rclone serve restic --addr :8000 " + cluster.dir() + "/outside/backups");
        Eventually.within(
                SOON,
                () -> cluster.outside("curl", "-so", "/dev/null", "localhost:8000")
                        .ok());
    }

    String target() {
        return "rest:http://" + cluster.variable("MUSTER_OUTSIDE_ADDRESS") + ":8000/shop";
    }

    Run type(String line) {
        return cluster.type(1, line);
    }

    /** The databases begin on node-2. */
    void deployOnSecond(String labels, String grace) {
        type("docker node update --availability pause node-1 && docker node update --availability pause node-3")
                .ok();
        deploy(labels, grace);
        awaitHome(2);
        type("docker node update --availability active node-1 && docker node update --availability active node-3")
                .ok();
        awaitWrites();
    }

    void deploy(String labels, String grace) {
        tryDeploy("", labels, grace).ok();
    }

    Run tryDeploy(String options, String labels, String grace) {
        var file = STACK.replace("$DIR", cluster.asSystemPath(cluster.dir().resolve("outside")))
                .replace("$LABELS", labels)
                .replace("$GRACE", grace);
        return type("muster stack deploy -d " + options + " -c - shop <<'END'\n" + file + "END");
    }

    void awaitHome(int host) {
        Eventually.within(
                SOON,
                () -> assertThat(type("docker service ps -f desired-state=running --format '{{.Node}} {{.CurrentState}}"
                                        + " {{.Error}}' shop_db shop_lite")
                                .lines())
                        .hasSize(2)
                        .allMatch(task -> task.startsWith("node-" + host + " Running")));
    }

    /** Waits until both databases have acknowledged more writes. */
    void awaitWrites() {
        for (var database : List.of("db", "lite")) {
            int before = acknowledged(database).size();
            Eventually.within(
                    SOON,
                    () -> assertThat(acknowledged(database).size())
                            .as(() -> "writes of " + database + ": "
                                    + type("docker service ps shop_" + database
                                                    + "; timeout 10 docker service logs --tail 8 shop_" + database
                                                    + " 2>&1")
                                            .out())
                            .isGreaterThan(before + 3));
        }
    }

    List<String> acknowledged(String database) {
        return writes.acknowledged(database);
    }

    /** The writes of both databases so far, by database. */
    Map<String, List<String>> acknowledged() {
        return Map.of("db", acknowledged("db"), "lite", acknowledged("lite"));
    }

    /** The databases run on the host, take writes, and have these. Returns all that they have. */
    Map<String, List<String>> requireWrites(int host, Map<String, List<String>> expected) {
        awaitHome(host);
        awaitWrites();
        var rows = Map.of(
                "db",
                        cluster.type(
                                        host,
                                        "docker exec $(docker ps -qf name=shop_db) psql -qAt -U postgres -c 'select n"
                                                + " from writes'")
                                .lines(),
                "lite", liteRows(host, "shop_lite"));
        rows.forEach((database, found) -> assertThat(expected.get(database))
                .as("lost writes of " + database)
                .filteredOn(Predicate.not(Set.copyOf(found)::contains))
                .isEmpty());
        return rows;
    }

    void requireAllWrites(int host) {
        awaitHome(host);
        awaitWrites();
        requireWrites(host, acknowledged());
    }

    /** After a restore or a promotion, which lose writes. */
    void forgetWrites() {
        cluster.outside("truncate", "-s", "0", cluster.dir() + "/outside/out/db", cluster.dir() + "/outside/out/lite")
                .ok();
    }

    List<String> liteRows(int host, String volume) {
        var lines = cluster.type(
                        host,
                        "sqlite3 -cmd '.timeout 20000' " + directory(host, volume)
                                + "/db 'select n from writes; pragma integrity_check'")
                .lines();
        assertThat(lines).last().isEqualTo("ok");
        return lines.subList(0, lines.size() - 1);
    }

    String directory(int host, String volume) {
        return cluster.dir() + "/node-" + host + "/volumes/" + volume + "/_data";
    }

    /** Exactly one host has the volume where a task could use it. */
    void awaitOnlyCopy(int home) {
        Eventually.within(
                SOON,
                () -> assertThat(List.of(1, 2, 3))
                        .filteredOn(host -> cluster.type(host, "test -e " + directory(host, "shop_db"))
                                        .exit()
                                == 0)
                        .containsExactly(home));
    }

    @Override
    public void close() {
        target.close();
    }
}
