package dev.muster.worker.task;

import static dev.muster.api.TaskState.TASK_RUNNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.FoundMount;
import dev.muster.api.Mount;
import dev.muster.api.VolumeOptions;
import dev.muster.api.container.MountRules;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.volume.VolumeRequest;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kernel")
class FoundMountsTest {
    @TempDir
    Path directory;

    @AutoClose
    private TaskLab lab;

    @BeforeEach
    void open() {
        lab = new TaskLab(directory);
    }

    private static Mount.Builder bind(Path source) {
        return Mount.newBuilder().setType(Mount.Type.BIND).setSource(source.toString());
    }

    private static Mount.Builder volume() {
        return Mount.newBuilder().setType(Mount.Type.VOLUME).setSource("db");
    }

    private static AssignedTask task(Mount.Builder mount, FoundMount.Builder... expected) {
        var task = TaskLab.task(
                1,
                TASK_RUNNING,
                TaskLab.container().addMounts(mount.setTarget("/data/")).build());
        var told = task.task().toBuilder();
        Stream.of(expected).forEach(one -> told.addExpectedMounts(one.setTarget("/data")));
        return TaskLab.withTask(task, told);
    }

    /** The checks of a preparation, in their order. */
    private List<FoundMount> check(AssignedTask task) throws InterruptedException {
        var mounts = new FoundMounts(lab.services, task);
        mounts.requireSources(task.container());
        var found = mounts.look(task.container());
        mounts.requireSame(task.container(), found);
        return found;
    }

    private FoundMount.Builder local() throws IOException {
        return FoundMount.newBuilder()
                .setTarget("/data")
                .setMountPoint(MountTable.around(directory.toRealPath()).point().toString());
    }

    private void fails(AssignedTask task, String text, boolean retried) {
        assertThatThrownBy(() -> check(task))
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        TaskFailure.class,
                        failure -> assertThat(failure.temporary()).isEqualTo(retried));
    }

    @Test
    void aDirectoryOfThisHostIsLocal() throws Exception {
        assertThat(check(task(bind(directory), local()))).containsExactly(local().build());
    }

    @Test
    void aSingleFileIsDataOnceItHasChangedUnderATask() throws Exception {
        var file = Files.createFile(directory.resolve("db"));
        var task = task(bind(file));
        assertThat(check(task)).isEmpty();
        assertThat(check(task(bind(file), local()))).containsExactly(local().build());

        lab.services.directories().keepSpec(task.id(), task.container());
        assertThat(check(task)).isEmpty();

        var madeAt = lab.services.directories().madeAt(task.id()).orElseThrow();
        while (!Files.getLastModifiedTime(file).toInstant().isAfter(madeAt)) {
            Files.writeString(file, "row");
        }
        assertThat(check(task)).containsExactly(local().build());
    }

    @Test
    void aSocketASystemPathAndAReadOnlyMountHaveNoData() throws Exception {
        try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(directory.resolve("api")));
            assertThat(check(task(bind(directory.resolve("api"))))).isEmpty();
        }
        assertThat(check(task(bind(Path.of("/proc"))))).isEmpty();
        assertThat(MountRules.isOfSystem("/run/media/ann/disk")).isFalse();
        assertThat(check(task(bind(directory).setReadOnly(true)))).isEmpty();
    }

    @Test
    void aVolumeIsReportedOnlyIfItIsMountedFromElsewhere() throws Exception {
        var options = Map.of("type", "none", "o", "bind", "device", directory.toString());
        lab.volumes.create(new VolumeRequest("db", "", Map.of(), Map.of(), false));
        lab.volumes.create(new VolumeRequest("device", "", options, Map.of(), false));

        assertThat(check(task(volume()))).isEmpty();
        assertThat(check(task(volume().setSource("device"))))
                .containsExactly(local().clearMountPoint().build());
    }

    @Test
    void aHostWithoutTheShareDoesNotStartTheTask() {
        var shared = FoundMount.newBuilder().setShared(true);

        fails(task(bind(directory), shared), "is not on a network file system on host-1", true);
        fails(task(bind(directory.resolve("db")), shared), "does not exist on host-1; mount the share", true);
    }

    @Test
    void aTaskWaitsForItsLocalDirectoryAndItsDisk() throws IOException {
        fails(task(bind(directory.resolve("db")), local()), "does not exist on host-1", true);
        fails(
                task(
                        bind(directory),
                        local().setMountPoint(directory.toRealPath().toString())),
                "is no longer on the disk",
                true);
    }

    @Test
    void anExternalVolumeIsNotCreated() {
        var task = task(volume().setVolume(VolumeOptions.getDefaultInstance()));
        var ofStack = task.revision().orElseThrow().toBuilder().putServiceLabels("com.docker.stack.namespace", "shop");

        fails(TaskLab.withRevision(task, ofStack.build()), "volume db does not exist on host-1", false);
    }
}
