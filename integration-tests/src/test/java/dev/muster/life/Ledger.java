package dev.muster.life;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.cluster.BackupServer;
import dev.muster.cluster.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A stack with PostgreSQL under numbered writes, with backups and a standby copy, and writers that have a migration and
 * canaries. The promise: the database has each of its acknowledged {@link Writes} unless a command or one of its
 * {@link Failovers} has said otherwise, and never has two tasks. Not thread-safe.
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

    private final Life life;
    private final Writes writes;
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
        this.writes = new Writes(life, "outside/ledger");
        this.server = server;
    }

    void create() {
        writes.create();
        server.start();
        life.type(server.setTarget()).ok();
        deploy("").ok();
    }

    Run deploy(String options) {
        var file = FILE.replace("$OUT", writes.source())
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
    JsonNode task() {
        return life.reported().runningTask(service());
    }

    /** The host that has the volume where a task can use it. */
    int home() {
        return life.disks.home(VOLUME, "owner");
    }

    /** How many of the database's containers have started so far. */
    int starts() {
        return writes.starts();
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
        writes.allAcknowledged().stream()
                .filter(write -> !Writes.time(write).isBefore(since))
                .forEach(excused::add);
    }

    /** The writes that came over the network. */
    List<Long> acknowledged() {
        return writes.acknowledged();
    }

    void awaitWrites() {
        writes.awaitMore();
    }

    /** Passes once the database takes writes. A loss cannot heal, so it ends the life at once. */
    void check(Reported reported) {
        writes.requireNoOverlap();
        life.freezes.check();
        if (!canRun()) {
            if (home() == life.model.off) {
                life.failovers.checkRefusal("");
            }
            return;
        }
        var promised = writes.allAcknowledged();
        promised.removeAll(excused);
        var task = reported.runningTask(service());
        promised.removeAll(writes.stored(home(), task));
        promised.removeAll(lostInFailovers);
        if (!promised.isEmpty()) {
            life.failovers.read();
            promised.stream()
                    .filter(write -> life.failovers.excuse(Writes.time(write)))
                    .forEach(lostInFailovers::add);
            promised.removeAll(lostInFailovers);
        }
        writes.requireNoneOf(promised);
        writes.checkRecent();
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
                .formatted(
                        writes.allAcknowledged().size(),
                        excused.size(),
                        life.failovers.count(),
                        lostInFailovers.size());
    }
}
