package dev.muster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.BackupServer;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A container changes its volume in ways drawn from a seed. After each move, restore and promotion, the next container
 * must see what the last one saw. The volume has another one mounted inside it, and the VOLUME of its image.
 */
@OnCluster(managers = 1, workers = 2)
@Tag("group.copies")
class CopiesIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final int CHANGES = 40;
    private static final String ROOT = "/var/lib/postgresql";
    private static final List<String> PLACES = List.of(".", "data", "inner");
    private static final List<String> FILES = List.of("f", "g", "'a b'", "\"$(printf 'n\\351')\"");
    private static final String STACK = """
        muster stack deploy -q --detach=false -c - s <<'END'
        services:
          files:
            image: postgres:15-alpine
            entrypoint: [sleep, "9999"]
            stop_signal: SIGKILL
            healthcheck: {test: [CMD, "true"], interval: 2s}
            volumes: [outer:/var/lib/postgresql, inner:/var/lib/postgresql/inner]
            deploy: {placement: {constraints: [node.role==worker]}, update_config: {monitor: 1s}}
        volumes:
          outer: {labels: {muster.backup: "@yearly", muster.standby: 10s}}
          inner:
        END""";
    private static final String DESCRIBE = """
        find . -exec stat -c '%N %F %a %u:%g' {} + | sort | tr '\\351' e
        find . -type f -exec stat -c '%n %h %Y' {} + -exec md5sum {} + | sort | tr '\\351' e""";

    private final long seed = Long.getLong("muster.seed", 1);
    private final SplittableRandom random = new SplittableRandom(seed);
    private final TestCluster cluster;
    private final BackupServer target;

    CopiesIT(TestCluster cluster) {
        this.cluster = cluster;
        this.target = new BackupServer(cluster);
    }

    @AfterAll
    void stopTarget() {
        target.close();
    }

    private String type(String line) {
        return cluster.type(1, line).ok();
    }

    private String inside(String script) {
        return type("muster exec -i s_files.1 sh <<'END'\ncd " + ROOT + "\n" + script + "\nEND");
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Most files get the same size and time, so that only their content differs. A change may find its file missing. */
    private String change() {
        var place = pick(PLACES);
        var directory = place + "/" + pick(List.of("x", "y", "x/z", "y/z"));
        var file = directory + "/" + pick(FILES);
        var other = place + "/" + pick(List.of("x", "y")) + "/" + pick(FILES);
        var write = "echo " + random.nextInt(1000, 10_000);
        return "mkdir -p " + directory + "; "
                + switch (random.nextInt(12)) {
                    case 0 -> "rm -rf " + pick(List.of(file, directory));
                    case 1 -> "mv " + file + " " + other;
                    case 2 -> "ln -f " + file + " " + other;
                    case 3 -> "ln -sfn nowhere" + random.nextInt(9) + " " + directory + "/link";
                    case 4 ->
                        "chmod " + pick(List.of("600", "4755")) + " " + file + "; chown " + random.nextInt(99) + " "
                                + directory;
                    case 5 -> write + " >>" + file;
                    case 6 -> write + " | dd of=" + file + " bs=1k seek=" + random.nextInt(300);
                    case 7 -> "(cd " + place + " && mkdir -p x y && mv x t && mv y x && mv t y)";
                    default -> write + " >" + file + "; touch -d @1500000000 " + file;
                };
    }

    /** Returns what the container sees afterwards. */
    private String changeSome() {
        return inside("{\n" + Stream.generate(this::change).limit(CHANGES).collect(Collectors.joining("\n"))
                + "\n} 2>/dev/null\n" + DESCRIBE);
    }

    private void assertSees(String before, String operation) {
        type("muster volume " + operation);
        assertThat(inside(DESCRIBE))
                .as("after %s, with MUSTER_SEED=%d", operation, seed)
                .isEqualTo(before);
    }

    private int home() {
        return type("docker service ps -f desired-state=running --format '{{.Node}}' s_files")
                        .equals("node-2")
                ? 2
                : 3;
    }

    /** Waits until a copy that began after now is complete. It overwrites the one before the last. */
    private void awaitStandbyCopy() {
        var marker = "marker" + random.nextInt();
        inside("touch " + marker);
        int other = 5 - home();
        var copies = cluster.dir() + "/node-" + other + "/volumes/.storage/standby/s_outer/*/_data/" + marker;
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(other, "ls " + copies).lines()).hasSize(2));
    }

    @Test
    @Order(1)
    void aMovedCopyIsWhatTheContainerSaw() {
        cluster.host("disk", 2, "xfs");
        target.start();
        type(target.setTarget() + "\n" + STACK);

        assertSees(changeSome(), "move s_outer");
        assertSees(changeSome(), "move s_outer");
    }

    @Test
    @Order(2)
    void aRestoredCopyIsToo() {
        type("muster volume backup s_outer");
        var saved = changeSome();
        type("muster volume backup s_outer");
        changeSome();

        assertSees(saved, "restore s_outer");
    }

    @Test
    @Order(3)
    void aPromotedCopyIsToo() {
        awaitStandbyCopy();
        changeSome();
        awaitStandbyCopy();
        var copied = inside(DESCRIBE);
        cluster.host("poweroff", home());
        Eventually.within(
                SOON,
                () -> assertThat(type("docker service ps --no-trunc s_files")).contains("muster volume promote"));

        assertSees(copied, "promote s_outer");
    }
}
