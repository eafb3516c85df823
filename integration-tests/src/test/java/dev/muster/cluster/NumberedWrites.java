package dev.muster.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes to a database's table {@code writes}. A write's number is its time, and is noted in a directory once the database has
 * acknowledged it. A task mounts that directory at /out, and runs {@code sh /out/write.sh db} for the PostgreSQL named db, or
 * {@code sh /out/write.sh lite} for SQLite.
 */
public final class NumberedWrites {
    /** Without keepalives, a query that a host has received before its power loss would be awaited for hours. */
    private static final String WRITE = """
        writes() {
            echo 'create table if not exists writes (n bigint primary key);'
            while echo "$1"; do sleep 0.1; done
        }
        while :; do
            if [ "$1" = db ]; then
                writes 'insert into writes values (extract(epoch from clock_timestamp()) * 1000) returning n;' |
                    psql -qAt -v ON_ERROR_STOP=1 'host=db user=postgres connect_timeout=2 tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1'
            else
                writes "insert into writes values (cast((julianday() - 2440587.5) * 86400000 as int)); select max(n) from writes;" |
                    chroot /host sqlite3 -bail -cmd '.timeout 5000' -cmd 'pragma journal_mode=wal' /mnt/db
            fi >>"/out/$1"
            sleep 1
        done
        """;

    private final Path directory;

    public NumberedWrites(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        Files.writeString(directory.resolve("write.sh"), WRITE);
    }

    public List<String> acknowledged(String database) {
        var file = directory.resolve(database);
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream()
                            .filter(line -> line.matches("[0-9]{13}"))
                            .toList()
                    : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
