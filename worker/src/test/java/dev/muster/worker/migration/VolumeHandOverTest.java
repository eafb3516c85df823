package dev.muster.worker.migration;

import static dev.muster.api.HandOverRequest.Direction.TO_DOCKER;
import static dev.muster.api.HandOverRequest.Direction.TO_MUSTER;
import static dev.muster.api.HandOverRequest.Direction.UNDO;
import static dev.muster.worker.migration.DockerLab.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.DockerHostRequest;
import dev.muster.api.DockerVolume;
import dev.muster.api.HandOverRequest;
import dev.muster.api.HandOverRequest.Direction;
import dev.muster.api.Mount;
import dev.muster.api.TaskState;
import dev.muster.host.AtomicFiles;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.task.TaskLab;
import dev.muster.worker.volume.VolumeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("kernel")
class VolumeHandOverTest {
    private static final String FILES = "echo 1 >a; ln a b; echo >gone; ln -s /none link; chown 70 . a; chmod 700 .";

    @TempDir
    Path directory;

    private static void hand(DockerLab lab, Direction direction, boolean ahead) {
        lab.docker.handOver(HandOverRequest.newBuilder()
                .setDirection(direction)
                .setAhead(ahead)
                .addVolumes("db")
                .addVolumes("nowhere")
                .build());
    }

    private static String describe(Path content) throws IOException {
        return shell(
                content,
                "find . -printf '%p %y %m %U %T@ %l\\n' | sort; find . -type f -printf '%p %n\\n' -exec cksum {} + | sort");
    }

    private static DockerVolume inspect(DockerLab lab) {
        return lab.docker
                .inspect(DockerHostRequest.newBuilder()
                        .addVolumes("db")
                        .setMeasure(true)
                        .build())
                .getVolumes(0);
    }

    private static void assertFails(DockerLab lab, Direction direction, RpcCode code, String words) {
        assertThatThrownBy(() -> hand(lab, direction, false))
                .isInstanceOfSatisfying(
                        RpcFailure.class, failure -> assertThat(failure.code()).isEqualTo(code))
                .hasMessageContaining(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-t tmpfs none", "--bind docker"})
    void movesTheNewestContentThereAndBack(String mount) throws IOException {
        try (var lab = new DockerLab(directory, mount)) {
            lab.volume("db", FILES);
            assertThat(inspect(lab).getNeedsCopy()).isEqualTo(!mount.isEmpty());
            assertThat(inspect(lab).getBytes()).isPositive();
            hand(lab, TO_MUSTER, true);
            shell(lab.inDocker("db"), "rm gone; touch -r a time; echo 2 >a; touch -r time a");
            var before = describe(lab.inDocker("db"));

            hand(lab, TO_MUSTER, false);
            hand(lab, TO_MUSTER, false);

            assertThat(describe(lab.inMuster("db"))).isEqualTo(before);
            assertThat(lab.tasks.volumes.inspect("db").orElseThrow().labels()).containsEntry("team", "shop");
            assertThat(inspect(lab)).matches(volume -> volume.getEmptied() && volume.getMusterHasFiles());

            shell(lab.inMuster("db"), "touch -r a time; echo 3 >a; touch -r time a; rm b");
            hand(lab, TO_DOCKER, true);
            shell(lab.inMuster("db"), "echo 4 >c");
            var newest = describe(lab.inMuster("db"));
            hand(lab, TO_DOCKER, false);
            hand(lab, TO_DOCKER, false);

            assertThat(describe(lab.inDocker("db"))).isEqualTo(newest);
            assertThat(shell(lab.inDocker("db"), "ls ..")).isEqualTo("_data");
            assertThat(lab.tasks.volumes.list()).isEmpty();
        }
    }

    @Test
    @Tag("group.migration")
    void aFileThatKeepsShrinkingIsLeftToTheLastPass() throws IOException, InterruptedException {
        try (var lab = new DockerLab(directory, "-t tmpfs none")) {
            lab.volume("db", FILES);
            var rotation = new ProcessBuilder("sh", "-c", "while :; do truncate -s 200M log; sleep .1; : >log; done")
                    .directory(lab.inDocker("db").toFile())
                    .start();
            try {
                for (int pass = 0; pass < 3; pass++) {
                    hand(lab, TO_MUSTER, true);
                }
            } finally {
                rotation.destroyForcibly().waitFor();
            }
            shell(lab.inDocker("db"), "sleep .2; echo last >log");

            hand(lab, TO_MUSTER, false);

            assertThat(lab.inMuster("db").resolve("log")).hasContent("last");
        }
    }

    /** Each case is the state after some of the renames of a move, and the order that comes next. */
    @ParameterizedTest
    @CsvSource({
        "TO_MUSTER, 1, TO_MUSTER",
        "TO_MUSTER, 1, UNDO",
        "TO_MUSTER, 2, TO_MUSTER",
        "TO_MUSTER, 2, UNDO",
        "TO_MUSTER, 3, UNDO",
        "TO_DOCKER, 1, TO_DOCKER",
        "TO_DOCKER, 1, TO_MUSTER",
        "TO_DOCKER, 2, TO_DOCKER",
        "TO_DOCKER, 2, TO_MUSTER",
        "TO_DOCKER, 3, UNDO",
        "TO_DOCKER, 3, TO_MUSTER"
    })
    void continuesInEitherDirectionAfterACrash(Direction crashed, int renames, Direction next) throws IOException {
        try (var lab = new DockerLab(directory, "--bind docker")) {
            lab.volume("db", FILES);
            lab.tasks.volumes.create(new VolumeRequest("db", "", Map.of(), Map.of(), false));
            var source = crashed == TO_MUSTER ? lab.inDocker("db") : lab.inMuster("db");
            var target = crashed == TO_MUSTER ? lab.inMuster("db") : lab.inDocker("db");
            if (crashed == TO_DOCKER) {
                shell(directory, "mv -T " + target + " " + source);
            }
            var ready = target.resolveSibling("_ready");
            shell(directory, "cp -a " + source + " " + ready);
            if (renames == 1) {
                shell(source, "echo later >a");
            }
            var newest = describe(source);
            if (renames > 1) {
                Files.move(source, source.resolveSibling("_moved"));
            }
            if (renames > 2) {
                AtomicFiles.rename(ready, target);
            }

            hand(lab, next, false);

            assertThat(describe(next == TO_MUSTER ? lab.inMuster("db") : lab.inDocker("db")))
                    .isEqualTo(newest);
            assertThat(
                            next == TO_MUSTER
                                    ? lab.inDocker("db")
                                    : lab.inMuster("db").getParent())
                    .doesNotExist();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void returnsAVolumeThatDockerHasPruned(boolean betweenTheRenames) throws IOException {
        try (var lab = new DockerLab(directory, "")) {
            lab.volume("db", "chown 70 .; chmod 700 .");
            var before = describe(lab.inDocker("db"));
            hand(lab, TO_MUSTER, false);
            if (betweenTheRenames) {
                shell(lab.inMuster("db"), "mv ../_data ../_moved");
            }
            lab.volumes.clear();
            shell(directory, "rm -r docker/db");

            hand(lab, UNDO, false);

            assertThat(describe(lab.inDocker("db"))).isEqualTo(before);
            assertThat(lab.volumes.get("db").at("/Labels/team").asText()).isEqualTo("shop");
        }
    }

    @Test
    void neverOverwritesFiles() throws IOException {
        try (var lab = new DockerLab(directory, "")) {
            lab.volume("db", "echo docker >a");
            shell(
                    lab.tasks
                            .volumes
                            .create(new VolumeRequest("db", "", Map.of(), Map.of(), false))
                            .mountpoint(),
                    "echo muster >a");

            assertFails(lab, TO_MUSTER, RpcCode.FAILED_PRECONDITION, "has files both in");
            assertFails(lab, TO_DOCKER, RpcCode.FAILED_PRECONDITION, "has files both in");
            hand(lab, UNDO, false);

            assertThat(lab.inDocker("db").resolve("a")).hasContent("docker");
            assertThat(lab.inMuster("db").resolve("a")).hasContent("muster");
        }
    }

    @Test
    void waitsForTheContainersOfBothSides() throws IOException {
        try (var lab = new DockerLab(directory, "")) {
            lab.volume("db", FILES);
            var container = lab.containers.addObject().put("State", "running");
            container.putArray("Names").add("/backup");
            container.putArray("Mounts").addObject().put("Type", "volume").put("Name", "db");
            assertThat(inspect(lab).getContainersList()).containsExactly("backup");
            assertFails(lab, TO_MUSTER, RpcCode.UNAVAILABLE, "still uses volume db in container backup");
            container.put("State", "created").put("Created", Instant.now().getEpochSecond());
            assertFails(lab, TO_MUSTER, RpcCode.UNAVAILABLE, "still uses");
            container.put("Created", 1);
            hand(lab, TO_MUSTER, false);

            var mount = Mount.newBuilder()
                    .setType(Mount.Type.VOLUME)
                    .setSource("db")
                    .setTarget("/db");
            var task = TaskLab.task(
                    1,
                    TaskState.TASK_RUNNING,
                    TaskLab.container().addMounts(mount).build());
            lab.controllers.assign(task);
            await(lab, TaskState.TASK_RUNNING);
            assertFails(lab, TO_DOCKER, RpcCode.UNAVAILABLE, "uses volume db");
            lab.controllers.assign(TaskLab.desired(task, TaskState.TASK_SHUTDOWN));
            await(lab, TaskState.TASK_SHUTDOWN);
            hand(lab, TO_DOCKER, false);

            assertThat(lab.inDocker("db").resolve("a")).hasContent("1");
        }
    }

    private static void await(DockerLab lab, TaskState state) {
        TaskLab.await(
                "the task's state",
                () -> lab.controllers
                        .status(TaskLab.id(1))
                        .filter(status -> status.getState() == state)
                        .isPresent());
    }

    @Test
    void movesOnlyTheDefinitionOfAMountedVolume() throws IOException {
        try (var lab = new DockerLab(directory, "")) {
            lab.volume("db", "true").putObject("Options").put("type", "tmpfs").put("device", "tmpfs");

            hand(lab, TO_MUSTER, false);

            assertThat(lab.tasks.volumes.inspect("db").orElseThrow().options()).containsEntry("type", "tmpfs");
            assertThat(inspect(lab).getMounted()).isTrue();
            assertThat(lab.inDocker("db")).exists();
        }
    }

    @Test
    void keepsTheVolumeWhenItsCopyDoesNotFit() throws IOException {
        try (var lab = new DockerLab(directory, "-t tmpfs -o size=1m none")) {
            shell(
                    lab.tasks
                            .volumes
                            .create(new VolumeRequest("db", "", Map.of(), Map.of(), false))
                            .mountpoint(),
                    "head -c 2M /dev/urandom >a");

            assertFails(lab, TO_DOCKER, RpcCode.FAILED_PRECONDITION, "not enough space");

            assertThat(lab.inMuster("db").resolve("a")).hasSize(2 << 20);
        }
    }
}
