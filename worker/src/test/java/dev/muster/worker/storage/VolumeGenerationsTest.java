package dev.muster.worker.storage;

import static dev.muster.worker.storage.StorageLab.DEADLINE;
import static dev.muster.worker.storage.StorageLab.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.muster.api.DataVersion;
import dev.muster.api.InstallWork;
import dev.muster.api.Mount;
import dev.muster.api.Reason;
import dev.muster.api.ReceiveWork;
import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.RetireWork;
import dev.muster.api.SendWork;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.worker.task.TaskLab;
import dev.muster.worker.volume.NodeVolumes;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A home has made a standby copy of generation 10, and has a snapshot of its disk from before. */
@Tag("kernel")
class VolumeGenerationsTest {
    private StorageLab home;
    private StorageLab standby;
    private Thread session;
    private DataVersion old;
    private DataVersion copied;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        home = new StorageLab("node1", directory.resolve("home"));
        standby = new StorageLab("node2", directory.resolve("standby"));
        session = Thread.ofVirtual().start(new FutureTask<>(() -> {
            home.tasks
                    .volumes
                    .reporter()
                    .run(_ -> ReportVolumesResponse.newBuilder().setStored(true).build());
            return null;
        }));
        home.volume("db", "echo old >file; cp -a .. ../../../snapshot; echo new >file");
        old = version(home);
        assertThat(copy(old, 10)).isEmpty();
        copied = version(home);
    }

    @AfterEach
    void stop() {
        session.interrupt();
        standby.close();
        home.close();
    }

    private static DataVersion version(StorageLab node) {
        return node.tasks.volumes.inventory().look("db").getVersion();
    }

    private static StorageWork.Builder work(DataVersion expected, long generation) {
        var work = StorageLab.work("db").setOperationId("op" + generation);
        work.getVolumesBuilder(0).setExpected(expected).setGeneration(generation);
        return work;
    }

    private String copy(DataVersion expected, long generation) throws InterruptedException {
        home.assign(work(expected, generation)
                .setSend(SendWork.newBuilder().setPeerId(standby.id).setClone(true)));
        return standby.run(work(expected, generation)
                .setReceive(ReceiveWork.newBuilder()
                        .setPeerId(home.id)
                        .setPeerAddress(home.address())
                        .setMode(ReceiveWork.Mode.STANDBY)));
    }

    private void swapDisks() {
        shell(home.directory, "mv volumes/db other; mv snapshot volumes/db; mv other snapshot");
    }

    @Test
    void anOlderDiskIsNotCopiedAndDoesNotCatchUp() throws Exception {
        swapDisks();

        assertThat(copy(copied, 20)).contains("volume db has outdated data");
        assertThat(version(home)).isEqualTo(old);

        assertThat(standby.run(
                        work(copied, 30).setInstall(InstallWork.newBuilder().setStandby(true))))
                .isEmpty();
        assertThat(standby.content("db").resolve("file")).hasContent("new");
        assertThat(version(standby)).isEqualTo(old.toBuilder().setGeneration(30).build());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void managersThatAreAsOldAsTheDiskCannotDestroyTheNewerCopy(boolean deleting) throws Exception {
        swapDisks();

        assertThat(
                        deleting
                                ? standby.run(work(old, 5)
                                        .setRetire(RetireWork.newBuilder().setStandby(true)))
                                : copy(old, 20))
                .isEmpty();

        assertThat(shell(standby.storage.layout().aside(), "cat */db/_data/file"))
                .isEqualTo("new\n");
    }

    @Test
    void anOrderFromBeforeTheDataDoesNotSetItAside() throws Exception {
        assertThat(home.run(work(old, 5).setRetire(RetireWork.getDefaultInstance())))
                .isEmpty();

        assertThat(version(home)).isEqualTo(copied);
    }

    @Test
    void aTaskWaitsForItsDataAndThenStarts() {
        swapDisks();
        assign(Task.newBuilder()
                .setDesiredState(TaskState.TASK_RUNNING)
                .addExpectedVolumes(
                        Task.ExpectedVolume.newBuilder().setName("db").setVersion(copied)));
        await().atMost(DEADLINE).until(() -> status().getReason().getCode() == Reason.Code.WRONG_DATA);
        assertThat(status().getState()).isEqualTo(TaskState.TASK_PREPARING);

        swapDisks();

        await().atMost(DEADLINE).until(() -> status().getState() == TaskState.TASK_RUNNING);
        assertThat(status().getErr()).isEmpty();
    }

    @Test
    void anEndedTaskKeepsItsVolumeUntilItsSlotHasTheDataElsewhere() {
        var ended = Task.newBuilder().setDesiredState(TaskState.TASK_SHUTDOWN);
        var volumes = new NodeVolumes(home.tasks.volumes, home.containers::volumeUsers, home.containers::hasLeft);
        assign(ended);
        assertThatThrownBy(() -> volumes.remove("db", false)).hasMessageContaining("volume is in use");

        assign(ended.addLeftVolumes("db"));

        assertThat(volumes.prune(_ -> true).names()).isEmpty();
        volumes.remove("db", false);
        assertThat(volumes.list()).isEmpty();
    }

    private void assign(Task.Builder task) {
        var mount =
                Mount.newBuilder().setType(Mount.Type.VOLUME).setSource("db").setTarget("/data");
        var plain = TaskLab.task(
                1, task.getDesiredState(), TaskLab.container().addMounts(mount).build());
        home.controllers.assign(TaskLab.withTask(plain, plain.task().toBuilder().mergeFrom(task.build())));
    }

    private TaskStatus status() {
        return home.controllers.status(TaskLab.id(1)).orElse(TaskStatus.getDefaultInstance());
    }
}
