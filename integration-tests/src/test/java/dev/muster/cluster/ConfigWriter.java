package dev.muster.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Writes configs through one host's daemon, one after the other, while the test continues. It pauses between writes to
 * leave processor time for the daemons. Closing it stops it immediately.
 */
public final class ConfigWriter implements AutoCloseable {
    private final Background writing;
    private final Path enough;

    private ConfigWriter(Background writing, Path enough) {
        this.writing = writing;
        this.enough = enough;
    }

    /** Starts writing. The configs' names are the prefix and a number. */
    public static ConfigWriter start(TestCluster cluster, int host, String prefix) {
        Path enough = cluster.dir().resolve("enough-" + prefix);
        return new ConfigWriter(
                cluster.typeInBackground(
                        host,
                        "i=0; while [ ! -e " + enough + " ]; do i=$((i+1)); echo x | docker config create " + prefix
                                + "$i - >/dev/null 2>&1 && echo " + prefix + "$i; sleep 0.4; done; true"),
                enough);
    }

    /** The names of those that were acknowledged so far. */
    public List<String> acknowledged() {
        String whole = writing.out();
        return whole.substring(0, whole.lastIndexOf('\n') + 1).lines().toList();
    }

    /** Lets the current write finish, and returns all acknowledged names. */
    public List<String> stop(Duration bound) {
        try {
            Files.createFile(enough);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        writing.ends(bound);
        return acknowledged();
    }

    @Override
    public void close() {
        writing.close();
    }
}
