package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The numbered writes to one PostgreSQL: the scripts that its containers find in /out, and what they note there, outside the
 * cluster. A write's number is its time in microseconds, and is noted once it is acknowledged.
 *
 * @param name of the directory, in the cluster's own
 */
record Writes(Life life, String name) {
    static final String SELECT = "psql -qAt -U postgres -c 'select n from writes'";

    /**
     * Keeps the volume for two seconds after the database has ended, as one that takes time to stop would. It has a
     * client of its own, which also writes while the host is isolated.
     */
    private static final String DATABASE = """
        owner=${PGDATA%/*}/owner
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

    void create() {
        var files = Map.of(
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
                "");
        try {
            Files.createDirectories(directory());
            for (var file : files.entrySet()) {
                Files.writeString(
                        directory().resolve(file.getKey()), file.getValue().replace("$PSQL", PSQL));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path directory() {
        return life.cluster.dir().resolve(name);
    }

    /** The source of the mount at /out. */
    String source() {
        return life.cluster.asSystemPath(life.cluster.dir().resolve(name));
    }

    /** How many of the database's containers have started so far. */
    int starts() {
        return read("starts").size();
    }

    static Instant time(long write) {
        return Instant.EPOCH.plus(write, ChronoUnit.MICROS);
    }

    /** The writes that came over the network. */
    List<Long> acknowledged() {
        return numbers(read("acknowledged"));
    }

    Set<Long> allAcknowledged() {
        var all = new TreeSet<>(acknowledged());
        all.addAll(numbers(read("acknowledged-at-home")));
        return all;
    }

    /** The writes that the task's database has. */
    Set<Long> stored(int host, JsonNode task) {
        return Set.copyOf(numbers(life.cluster
                .type(host, "docker exec " + Reported.container(task) + " " + SELECT)
                .lines()));
    }

    static List<Long> numbers(List<String> lines) {
        return lines.stream()
                .filter(line -> line.matches("[0-9]{16}"))
                .map(Long::valueOf)
                .toList();
    }

    private List<String> read(String file) {
        try {
            return Files.readAllLines(directory().resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the database has acknowledged more writes. */
    void awaitMore() {
        int before = acknowledged().size();
        life.await(() -> assertThat(acknowledged().size())
                .as("the acknowledged writes in %s", name)
                .isGreaterThan(before + 2));
    }

    void requireNoOverlap() {
        Ledger.require(
                read("overlaps").isEmpty(), "two tasks have used the database in " + name + ": " + read("overlaps"));
    }

    /** A loss cannot heal, so it ends the life at once. */
    void requireNoneOf(Set<Long> missing) {
        var lost = missing.stream().map(Writes::time).toList();
        if (!lost.isEmpty()) {
            throw new IllegalStateException(lost.size() + " acknowledged writes in " + name + " are lost, from "
                    + lost.getFirst() + " to " + lost.getLast());
        }
    }

    /** Passes while the database takes writes. */
    void checkRecent() {
        assertThat(numbers(read("acknowledged-at-home")))
                .as("the writes of the database's own client in %s", name)
                .isNotEmpty();
        assertThat(time(acknowledged().stream().reduce(0L, Math::max)))
                .as("the last acknowledged write in %s", name)
                .isAfter(InstantSource.system().instant().minusSeconds(2));
    }
}
