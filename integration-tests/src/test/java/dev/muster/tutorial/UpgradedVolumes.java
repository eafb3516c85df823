package dev.muster.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The volumes of a {@link ReleasedCluster}, both on node-3: the database's has a standby copy, and another is moving. */
record UpgradedVolumes(TestCluster cluster) {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final int HOME = 3;
    private static final int OTHER = 2;
    private static final String VOLUMES = "/var/lib/muster/volumes";

    /** Writes each line to its volume first, and then outside the cluster: through /run, which keeps no task on its host. */
    private static final String CREATE = """
        muster service create -q --name notes --constraint node.labels.data==yes --stop-signal SIGKILL \\
            --mount source=notes,target=/data --mount type=bind,source=/run/notes,target=/out nginx:alpine \\
            sh -c 'while line=$HOSTNAME-$((n += 1)); echo $line >>/data/lines; do echo $line >>/out/lines; sleep 1; done'
        """;

    /** Makes the move last as long as the test needs, as a large volume would. */
    private static final String SLOW_RSYNC = """
        #!/bin/sh
        case "$*" in */notes/*) while [ -e /run/slow ]; do sleep 1; done ;; esac
        exec /usr/bin/rsync "$@"
        """;

    void beginCopyAndMove() throws IOException {
        for (int host : List.of(HOME, OTHER)) {
            cluster.type(host, "ln -s " + Files.createDirectories(outside()) + " /run/notes")
                    .ok();
        }
        cluster.type(1, CREATE).ok();
        Files.writeString(cluster.file(OTHER, "/usr/local/bin/rsync"), SLOW_RSYNC);
        cluster.type(OTHER, "chmod +x /usr/local/bin/rsync && touch /run/slow").ok();
        cluster.type(1, "muster node update --label-add data=yes node-2").ok();
        awaitStatus("shop_data +node-3 +node-2, ");
        cluster.type(1, "muster volume move -d notes node-2").ok();
        awaitStatus("move of notes .* copying");
    }

    void finishMove() throws IOException {
        awaitStatus("move of notes .* copying");
        assertThat(cluster.type(1, "muster service ps -q notes").lines()).hasSize(1);

        cluster.type(OTHER, "rm /run/slow").ok();

        awaitStatus("move of notes .* done");
        awaitStatus("notes +node-2 +node-3, .*old copy");
        var written = Files.readAllLines(outside().resolve("lines"));
        assertThat(cluster.type(1, "muster exec notes cat /data/lines").lines()).containsAll(written);
        assertThat(cluster.type(1, "muster service ps -q notes").lines()).hasSize(2);
    }

    /** Only a volume with an id gets generations. A copy that counted as other data would be set aside. */
    void awaitCopyWithGeneration() {
        Eventually.within(
                SOON,
                () -> cluster.type(
                                OTHER, "cd " + VOLUMES + "/.storage/standby/shop_data && cat 0/generation 1/generation")
                        .ok());
        assertThat(cluster.type(OTHER, "find " + VOLUMES + " -path '*/aside/*/shop_data'")
                        .ok())
                .isEmpty();
    }

    void bootWithoutDiskAndMountIt() {
        cluster.type(HOME, "systemctl stop musterd && mv %1$s %1$s.disk".formatted(VOLUMES))
                .ok();
        cluster.host("poweroff", HOME);
        cluster.host("start", HOME);

        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "muster status").out())
                        .contains("FAILING  shop_data is missing on node-3", "Mount the disk")
                        .containsPattern("use the standby copy of \\S+ on node-2"));
        assertThat(cluster.file(HOME, VOLUMES + "/shop_data")).doesNotExist();

        cluster.type(HOME, "mount --bind %1$s.disk %1$s".formatted(VOLUMES)).ok();
    }

    private void awaitStatus(String pattern) {
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "muster volume status").ok()).containsPattern(pattern));
    }

    private Path outside() {
        return cluster.dir().resolve("notes");
    }
}
