package dev.muster.worker.storage;

import static dev.muster.worker.storage.StorageLab.DEADLINE;
import static dev.muster.worker.storage.StorageLab.shell;
import static dev.muster.worker.storage.StorageLab.work;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.muster.api.InstallWork;
import dev.muster.api.RetireWork;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageWork;
import dev.muster.api.TaskState;
import dev.muster.api.volume.StorageOperations;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.task.TaskLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("kernel")
class InstallerTest {
    private static final StorageWork INSTALL =
            work("db", "log").setInstall(InstallWork.getDefaultInstance()).build();

    @AutoClose
    private StorageLab node;

    private StorageLayout layout;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new StorageLab("node1", directory);
        layout = node.storage.layout();
        node.volume("db", "echo old >file");
        node.volume("log", "echo old >file");
        shell(layout.volumes(), """
            mkdir -p .storage/incoming/op1 .storage/aside/9-1; cp -a db log .storage/incoming/op1
            for file in .storage/incoming/op1/*/_data/file; do echo new >$file; done
            """);
    }

    private String contents() {
        return shell(layout.volumes(), "echo $(cat */_data/file) / $(find .storage/aside -name file -exec cat {} +)")
                .strip();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void aRepetitionCompletesAnInstallationAfterAnyOfItsRenames(int done) throws Exception {
        shell(layout.root(), "for copy in incoming/op1/*; do printf op1 >$copy/installed-by; done");
        Stream.of("mv ../db aside/9-1", "mv incoming/op1/db ..", "mv ../log aside/9-1", "mv incoming/op1/log ..")
                .limit(done)
                .forEach(rename -> shell(layout.root(), rename));

        assertThat(node.run(INSTALL.toBuilder())).isEmpty();

        assertThat(contents()).isEqualTo("new new / old old");
    }

    @Test
    void nothingIsInstalledIfOneVolumeIsInUse() throws Exception {
        node.task(1, "log", TaskState.TASK_RUNNING);

        assertThat(node.run(INSTALL.toBuilder())).contains("uses volume log");
        assertThat(contents()).isEqualTo("old old /");
    }

    @Test
    void aTaskThatHasFailedBeforeItsStartDoesNotUseItsVolume() throws Exception {
        node.tasks.runtime.failAll("start", new RuntimeFailure(RuntimeFailure.Kind.INVALID, "no such program"));
        node.tasks.runtime.failAll("delete", new RuntimeFailure(RuntimeFailure.Kind.TIMEOUT, "busy"));
        var container = node.assignTask(1, "log", TaskState.TASK_RUNNING);
        await().atMost(DEADLINE)
                .until(() -> node.controllers
                        .status(TaskLab.id(1))
                        .filter(status -> status.getState() == TaskState.TASK_FAILED)
                        .isPresent());
        assertThat(node.phase(container)).isEqualTo(ContainerSummary.Phase.CREATED);
        assertThat(node.run(INSTALL.toBuilder())).isEmpty();
        assertThat(contents()).isEqualTo("new new / old old");
    }

    @Test
    void anInstallationWaitsUntilTheRuntimeShowsTheEndOfAStoppedTask() throws Exception {
        node.tasks.runtime.failAll("delete", new RuntimeFailure(RuntimeFailure.Kind.TIMEOUT, "busy"));
        var container = node.task(1, "log", TaskState.TASK_RUNNING);
        node.task(1, "log", TaskState.TASK_SHUTDOWN);
        node.tasks.runtime.leaveUnanswered(container);

        assertThat(node.run(INSTALL.toBuilder())).isEmpty();
    }

    @Test
    void nothingIsInstalledIfOneCopyIsMissing() throws Exception {
        shell(layout.root(), "rm -r incoming/op1/log");

        assertThat(node.run(INSTALL.toBuilder())).contains("no complete copy of volume log");
        assertThat(contents()).isEqualTo("old old /");
    }

    @Test
    void retiringWaitsForContainersAndSparesWhatAnotherOperationHasInstalled() throws Exception {
        assertThat(node.run(
                        work("db", "missing").setRetire(RetireWork.newBuilder().setInstalledBy("op1"))))
                .isEmpty();
        assertThat(contents()).isEqualTo("old old /");
        await().atMost(DEADLINE).until(() -> Files.notExists(layout.incoming("op1")));
        node.task(1, "log", TaskState.TASK_RUNNING);

        node.assign(work("db", "log").setRetire(RetireWork.getDefaultInstance()));

        await().atMost(DEADLINE).until(() -> Files.notExists(layout.volume("db")));
        assertThat(contents()).isEqualTo("old / old");
        node.task(1, "log", TaskState.TASK_SHUTDOWN);
        assertThat(node.reported()).isEmpty();
        assertThat(node.reported()).as("in the next session").isEmpty();
        assertThat(node.tasks.volumes.list()).isEmpty();
    }

    @Test
    void aVolumeThatWasSetAsideUnderANameCanBeInstalledAgain() throws Exception {
        var work = work("db");
        work.getVolumesBuilder(0).setAside("999999999999-move");
        assertThat(node.run(work.setRetire(RetireWork.getDefaultInstance()))).isEmpty();
        assertThat(layout.volume("db")).doesNotExist();

        assertThat(node.run(work.setInstall(InstallWork.newBuilder().setStandby(true))))
                .isEmpty();

        assertThat(contents()).isEqualTo("old old /");
    }

    @Test
    void copiesAreDeletedWhenTheirTimeIsUp() throws Exception {
        var executor = new StorageExecutor(layout);
        var sweeper = new Sweeper(layout, executor, _ -> Set.of("busy"));
        var day = Instant.EPOCH.plus(Duration.ofDays(1));
        shell(
                layout.root(),
                "mkdir -p aside/1-1/busy aside/2-1/needed aside/100-1 clone/db; touch -d @9 clone/db; mount -t tmpfs none"
                        + " aside/1-1/busy");
        try {
            sweeper.pass(Instant.EPOCH);
            sweeper.pass(day.plusSeconds(10));
        } finally {
            shell(layout.root(), "umount aside/1-1/busy");
        }
        assertThat(shell(layout.root(), "echo */*"))
                .as("while the works are unknown")
                .isEqualTo("aside/1-1 aside/100-1 aside/2-1 incoming/op1\n");

        executor.assign(Map.of());
        sweeper.pass(day);
        sweeper.pass(day.plus(Duration.ofMinutes(29)));
        assertThat(layout.incoming("op1")).exists();
        sweeper.pass(day.plus(Duration.ofMinutes(31)));
        assertThat(shell(layout.root(), "find . -mindepth 2")).isEqualTo("./aside/2-1\n./aside/2-1/needed\n");
    }

    @Test
    void aCopyGetsAnotherDayAfterAJumpOfTheClock() throws Exception {
        var sweeper = new Sweeper(layout, new StorageExecutor(layout), names -> names);
        var later = Instant.EPOCH.plus(Duration.ofDays(120));
        shell(layout.root(), "mkdir -p aside/1-1/db; touch -d @1 aside/1-1");

        sweeper.pass(later);
        sweeper.pass(later.plus(Duration.ofHours(23)));
        assertThat(layout.aside().resolve("1-1/db")).exists();
        sweeper.pass(later.plus(Duration.ofHours(25)));
        assertThat(layout.aside().resolve("1-1")).doesNotExist();
    }

    @Test
    void theOldDataOfAFailoverStaysForAWeekFromTheNodesReturn() throws Exception {
        var aside = StorageOperations.asideOfFailover(
                StorageOperation.newBuilder().setId("op0").build());
        var work = StorageLab.work("db").setRetire(RetireWork.getDefaultInstance());
        work.getVolumesBuilder(0).setAside(aside);
        assertThat(node.run(work)).isEmpty();
        var place = layout.aside().resolve(aside);
        var returned = Files.getLastModifiedTime(place).toInstant();
        var sweeper = new Sweeper(layout, new StorageExecutor(layout), names -> names);

        sweeper.pass(returned.plus(Duration.ofDays(7)).minusSeconds(1));
        assertThat(place.resolve("db/_data")).isNotEmptyDirectory();
        var jumped = returned.plus(Duration.ofDays(120));
        sweeper.pass(jumped);
        sweeper.pass(jumped.plus(Duration.ofDays(7)).minusSeconds(1));
        assertThat(place).as("after a jump of the clock").exists();
        sweeper.pass(jumped.plus(Duration.ofDays(7)).plusSeconds(1));
        assertThat(place).doesNotExist();
    }
}
