package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.cluster.BackupServer;
import dev.muster.cluster.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A stack with PostgreSQL under numbered writes, with backups and a standby copy, and writers that have a migration and
 * canaries. A write's number is its time in microseconds, and is noted outside the cluster once it is acknowledged. The
 * promise: the database has each of them unless a command or one of its {@link Failovers} has said otherwise, and never
 * has two tasks. Not thread-safe.
 */
final class Ledger {
    static final String STACK = "books";
    static final String VOLUME = "books_data";
    static final String WRITER = "books_writer";
    static final Duration MAX_LOSS = Duration.ofMinutes(5);
    static final List<String> POLICIES = List.of(
            "muster.backup: '@yearly', muster.standby: 10s",
            "muster.backup: '* * * * *', muster.standby: 15s",
            "muster.backup: '@daily', muster.backup.keep: last=2, muster.standby: 20s");

    /** The image has a VOLUME of its own inside this one. */
    private static final String FILE = """
        x-out: &out {type: bind, source: $OUT, target: /out}
        services:
          $NAME:
            image: postgres:15-alpine
            entrypoint: [sh, /out/database.sh]
            environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --wal-segsize=1}
            volumes: [data:/var/lib/postgresql, *out]
            networks: {default: {aliases: [db]}}
            deploy: {labels: {muster.failover: $MAX_LOSS}, restart_policy: {delay: 1s}}
          writer:
            image: postgres:15-alpine
            entrypoint: [sh]
            command: [/out/write.sh]
            environment: {VERSION: "$VERSION"}
            volumes: [*out]
            stop_signal: SIGKILL
            pre_start: [{command: /out/migrate.sh}]
            deploy: {labels: {muster.canary: "tasks=1,promote=10s", muster.writers: several}, update_config: {monitor: 1s}}
        volumes:
          data: {labels: {$POLICY}}
        """;

    /**
     * Keeps the volume for two seconds after the database has ended, as one that takes time to stop would. It has a
     * client of its own, which also writes while the host is isolated.
     */
    private static final String DATABASE = """
        owner=/var/lib/postgresql/owner
        hostname >>/out/starts
        hostname >$owner || exit
        check() {
            for last in $(cat $owner) $(tail -n 1 /out/starts); do
                [ $last = $(hostname) ] || echo "$last has started beside $(hostname)" >>/out/overlaps
            done
        }
        sh /out/write.sh /var/run/postgresql acknowledged-at-home 2>/dev/null &
        docker-entrypoint.sh postgres &
        trap "stopping=yes" INT TERM
        while kill -0 $! 2>/dev/null; do
            check
            [ -z "$stopping" ] || kill -INT $!
            sleep 1
        done
        sleep 2
        check
        """;

    /** Without keepalives, a query that a host has received before its power loss would be awaited for hours. */
    private static final String PSQL =
            "psql -qAt -v ON_ERROR_STOP=1 -h ${1:-db} 'user=postgres connect_timeout=2 tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1'";

    /** Drops the template databases, so that copies are smaller. */
    private static final String MIGRATE = """
        until $PSQL -c 'update pg_database set datistemplate = false' \\
            -c 'drop database if exists template0' -c 'drop database if exists template1' \\
            -c 'create table if not exists writes (n bigint primary key)'; do sleep 1; done
        """;

    /** Its optional arguments are the database's host, and the file for the acknowledged writes. */
    private static final String WRITE = """
        while :; do
            while echo 'insert into writes values (extract(epoch from clock_timestamp()) * 1000000) returning n;'; do sleep 0.2; done |
                $PSQL >>/out/${2:-acknowledged}
            sleep 1
        done
        """;

    private final Life life;
    private final Path out;
    private final BackupServer server;

    /** The acknowledged writes whose loss a command has announced. */
    private final Set<Long> excused = new HashSet<>();

    /** Those that were missing, in an interval that a failover has announced. */
    private final Set<Long> lostInFailovers = new HashSet<>();

    int name;
    int version;
    Duration maxLoss = MAX_LOSS;
    String policy = POLICIES.getFirst();

    Ledger(Life life, BackupServer server) {
        this.life = life;
        this.out = life.cluster.dir().resolve("outside/ledger");
        this.server = server;
    }

    void create() {
        try {
            Files.createDirectories(out);
            for (var file : Map.of(
                            "database.sh",
                            DATABASE,
                            "migrate.sh",
                            MIGRATE,
                            "write.sh",
                            WRITE,
                            "acknowledged",
                            "",
                            "acknowledged-at-home",
                            "",
                            "overlaps",
                            "")
                    .entrySet()) {
                Files.writeString(out.resolve(file.getKey()), file.getValue().replace("$PSQL", PSQL));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.start();
        life.type(server.setTarget()).ok();
        deploy("").ok();
    }

    Run deploy(String options) {
        var file = FILE.replace("$OUT", "" + out)
                .replace("$NAME", "db" + name)
                .replace("$VERSION", "" + version)
                .replace("$MAX_LOSS", maxLoss.toSeconds() + "s")
                .replace("$POLICY", policy);
        return life.type("muster stack deploy -d " + options + " -c - " + STACK + " <<'END'\n" + file + "END");
    }

    void allowLoss(Duration loss) {
        if (!loss.equals(maxLoss)) {
            maxLoss = loss;
            deploy("").ok();
        }
    }

    String service() {
        return STACK + "_db" + name;
    }

    /** The task that should run the database. Fails while it has no container. */
    private JsonNode task(Reported reported) {
        var tasks = reported.tasks(service());
        return tasks.stream()
                .filter(task -> task.path("DesiredState").asText().equals("running")
                        && task.at("/Status/State").asText().equals("running"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the database has no running task: "
                        + tasks.stream().map(task -> task.path("Status")).toList()));
    }

    JsonNode task() {
        return task(life.reported());
    }

    /** The host that has the volume where a task can use it. */
    int home() {
        return life.disks.home(VOLUME, "owner");
    }

    /** How many of the database's containers have started so far. */
    int starts() {
        return read("starts").size();
    }

    /** Such as "node-2, 5 seconds ago". */
    String standby() {
        return life.cluster
                .type(life.model.manager(), "muster volume status --format '{{.Standby}}'")
                .ok()
                .strip();
    }

    boolean canRun() {
        return life.model.activeHosts().contains(home());
    }

    /** A command has said that the writes from that time until now are lost. */
    void excuse(Instant since) {
        allAcknowledged().stream().filter(write -> !time(write).isBefore(since)).forEach(excused::add);
    }

    private static Instant time(long write) {
        return Instant.EPOCH.plus(write, ChronoUnit.MICROS);
    }

    /** The writes that came over the network. */
    List<Long> acknowledged() {
        return writes("acknowledged");
    }

    private Set<Long> allAcknowledged() {
        var all = new TreeSet<>(acknowledged());
        all.addAll(writes("acknowledged-at-home"));
        return all;
    }

    private List<Long> writes(String file) {
        return read(file).stream()
                .filter(line -> line.matches("[0-9]{16}"))
                .map(Long::valueOf)
                .toList();
    }

    private List<String> read(String file) {
        try {
            return Files.readAllLines(out.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the database has acknowledged more writes. */
    void awaitWrites() {
        int before = acknowledged().size();
        life.await(() ->
                assertThat(acknowledged().size()).as("the acknowledged writes").isGreaterThan(before + 2));
    }

    /** Passes once the database takes writes. A loss cannot heal, so it ends the life at once. */
    void check(Reported reported) {
        require(read("overlaps").isEmpty(), "two tasks have used the database: " + read("overlaps"));
        life.freezes.check();
        if (!canRun()) {
            if (home() == life.model.off) {
                life.failovers.checkRefusal("");
            }
            return;
        }
        var promised = allAcknowledged();
        promised.removeAll(excused);
        var task = task(reported);
        var rows = life.cluster
                .type(
                        home(),
                        "docker exec " + Reported.container(task) + " psql -qAt -U postgres -c 'select n from writes'")
                .lines();
        rows.stream().filter(row -> !row.isEmpty()).map(Long::valueOf).forEach(promised::remove);
        promised.removeAll(lostInFailovers);
        if (!promised.isEmpty()) {
            life.failovers.read();
            promised.stream()
                    .filter(write -> life.failovers.excuse(time(write)))
                    .forEach(lostInFailovers::add);
            promised.removeAll(lostInFailovers);
        }
        var lost = promised.stream().map(Ledger::time).toList();
        if (!lost.isEmpty()) {
            throw new IllegalStateException(
                    lost.size() + " acknowledged writes are lost, from " + lost.getFirst() + " to " + lost.getLast());
        }
        assertThat(writes("acknowledged-at-home"))
                .as("the writes of the database's own client")
                .isNotEmpty();
        assertThat(time(acknowledged().stream().reduce(0L, Math::max)))
                .as("the last acknowledged write")
                .isAfter(InstantSource.system().instant().minusSeconds(2));
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }

    /** What an operator does when a lost host has failed a migration or an update. */
    Optional<Runnable> resume(Reported reported) {
        boolean stuck = Stream.of(WRITER, service())
                        .anyMatch(service -> reported.updateState(service).endsWith("paused"))
                || reported.tasks(WRITER).stream()
                        .anyMatch(task -> task.path("DesiredState").asText().equals("running")
                                && task.at("/Status/Err").asText().contains("which has failed"));
        return stuck ? Optional.of(() -> deploy("--prune").ok()) : Optional.empty();
    }

    /** A backup that has failed is tried again later than the promises are awaited. */
    void payOwedBackup() {
        if (canRun()
                && life.cluster
                        .type(life.model.manager(), "muster backup status")
                        .out()
                        .contains("backup failed")) {
            life.type("muster volume backup " + VOLUME).ok();
        }
    }

    String counts() {
        return "%d acknowledged writes, of which commands have given up %d, and %d failovers have lost %d"
                .formatted(allAcknowledged().size(), excused.size(), life.failovers.count(), lostInFailovers.size());
    }
}
