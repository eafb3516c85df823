package dev.muster.worker.task;

import static dev.muster.api.TaskState.TASK_REJECTED;
import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.api.TaskState.TASK_SHUTDOWN;
import static dev.muster.worker.task.TaskLab.await;
import static dev.muster.worker.task.TaskLab.bind;
import static dev.muster.worker.task.TaskLab.container;
import static dev.muster.worker.task.TaskLab.desired;
import static dev.muster.worker.task.TaskLab.id;
import static dev.muster.worker.task.TaskLab.task;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.api.Mount;
import dev.muster.api.VolumeOptions;
import dev.muster.api.container.ContainerIds;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.mount.Mounts;
import dev.muster.worker.volume.VolumeFiller;
import dev.muster.worker.volume.VolumeRequest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files and directories below {@code /run} that tasks' containers get. */
@Tag("kernel")
class TaskTmpfsTest {
    private static final Path FUSE = Path.of("/dev/fuse");

    @TempDir
    Path directory;

    @AutoClose
    private TaskLab lab;

    @BeforeEach
    void open() {
        lab = new TaskLab(directory).withNetworks().withControllers();
    }

    /** They are writable, as with Docker, and would otherwise fill the host's own memory. */
    @Test
    void networkFilesHaveASizeLimit() throws Exception {
        var task = task(1, TASK_RUNNING, container().build());

        var hosts = bind(lab.prepared(task), "/etc/hosts");

        assertThat(hosts.readOnly()).isFalse();
        assertThat(Files.getFileStore(hosts.source()).getTotalSpace()).isBetween(1L << 20, 2L << 20);
        lab.controllers.assign(desired(task, TASK_SHUTDOWN));
        await("freed", () -> !Files.exists(hosts.source().getParent()));
    }

    @Test
    void aReadOnlyRootHasReadOnlyNetworkFilesAndOwnOnesStay() {
        var spec = container()
                .setReadOnly(true)
                .addMounts(Mount.newBuilder()
                        .setType(Mount.Type.BIND)
                        .setSource("/etc/passwd")
                        .setTarget("/etc/../etc/hosts"))
                .build();

        var plan = lab.prepared(task(1, TASK_RUNNING, spec));

        assertThat(bind(plan, "/etc/hostname").readOnly()).isTrue();
        assertThat(bind(plan, "/etc/resolv.conf").readOnly()).isTrue();
        assertThat(plan.mounts()).hasSize(3);
    }

    @Test
    void aNetworkFileNamesItsContainer() {
        var hostname = bind(lab.prepared(task(1, TASK_RUNNING, container().build())), "/etc/hostname")
                .source();
        var top = directory.resolve("run/tasks").resolve(id(1)).resolve("network");

        assertThat(top.relativize(hostname)).hasToString("containers/" + ContainerIds.of(id(1)) + "/hostname");
        assertThat(lab.directories.networkFile(id(1), "hostname")).contains(hostname);
    }

    @Test
    void plainFilesGoToo() throws IOException {
        var old = Files.createDirectories(directory.resolve("run/tasks").resolve(id(1)));
        Files.writeString(old.resolve("hosts"), "127.0.0.1 localhost");

        lab.directories.memory().free(id(1));

        assertThat(old).doesNotExist();
    }

    /** A volume with a directory, a file, and links that lead to them or out of it. */
    private Path volume() throws IOException {
        var content = lab.volumes
                .use("test", new VolumeRequest("data", "", Map.of(), Map.of(), false), VolumeFiller.none())
                .mountpoint();
        Files.createDirectories(content.resolve("app/one"));
        Files.writeString(content.resolve("app/one/file"), "content");
        Files.createSymbolicLink(content.resolve("current"), Path.of("app/one"));
        Files.createSymbolicLink(content.resolve("out"), Path.of("/etc"));
        Files.createSymbolicLink(content.resolve("app/up"), Path.of("../../.."));
        return content;
    }

    private static AssignedTask withSubpath(String subpath) {
        return task(
                1,
                TASK_RUNNING,
                container()
                        .addMounts(Mount.newBuilder()
                                .setType(Mount.Type.VOLUME)
                                .setSource("data")
                                .setTarget("/x")
                                .setVolume(VolumeOptions.newBuilder().setSubpath(subpath)))
                        .build());
    }

    @Test
    void aPartOfAVolumeStaysTheSameWhateverItsNameBecomes() throws IOException {
        var content = volume();
        var task = withSubpath("current");

        var source = bind(lab.prepared(task), "/x").source();

        Files.delete(content.resolve("current"));
        Files.createSymbolicLink(content.resolve("current"), Path.of("/etc"));
        assertThat(source.resolve("file")).hasContent("content");
        lab.controllers.assign(desired(task, TASK_SHUTDOWN));
        await("freed", () -> !Files.exists(source));
        assertThat(content.resolve("app/one/file")).as("the volume's own").hasContent("content");
    }

    /** A file server may answer only after its task was given up. */
    @Test
    void aPartThatIsFoundTooLateLeavesNothing() throws IOException {
        var content = volume();
        var memory = lab.directories.memory();
        try (var found = HeldPath.beneath(content, "app/one").orElseThrow()) {
            var first = memory.hold(id(1), found);
            var second = memory.hold(id(1), found);
            memory.release(first);
            assertThat(second.resolve("file")).as("another attempt's").hasContent("content");
            memory.release(second);
        }
        assertThat(directory.resolve("run/tasks").resolve(id(1))).doesNotExist();
        assertThat(content.resolve("app/one/file")).hasContent("content");
    }

    @Test
    void aPartMayBeAFile() throws IOException {
        volume();

        assertThat(bind(lab.prepared(withSubpath("app/one/file")), "/x").source())
                .hasContent("content");
    }

    /** A file system whose server never answers, as one on a network that is gone: until the file is closed. */
    private static void mountDeadServer(RandomAccessFile server, Path place) throws IOException {
        try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (var descriptor : descriptors) {
                if (Files.exists(descriptor) && Files.isSameFile(descriptor, FUSE)) {
                    var options = "fd=" + descriptor.getFileName() + ",rootmode=40000,user_id=0,group_id=0";
                    Mounts.mount("server", place, "fuse", 0, options);
                    return;
                }
            }
        }
        throw new AssertionError(server + " is not open");
    }

    @Test
    void aFileServerThatIsGoneDoesNotKeepATaskFromGoing() throws Exception {
        assumeTrue(Files.isWritable(FUSE), "needs root and FUSE");
        var held = Files.createDirectories(
                directory.resolve("run/tasks").resolve(id(1)).resolve("held-0"));
        var freed = new CountDownLatch(1);
        try (var server = new RandomAccessFile(FUSE.toFile(), "rw")) {
            mountDeadServer(server, held);
            Thread.ofPlatform().daemon().start(() -> {
                lab.directories.memory().free(id(1));
                freed.countDown();
            });
            assertThat(freed.await(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            Mounts.unmount(held);
        }
        assertThat(held.getParent()).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        out         | cannot use subpath out of volume data: 'out' points outside
        app/up      | cannot use subpath app/up of volume data: 'app/up' points outside
        ../../other | cannot use subpath ../../other of volume data: '../../other' points outside
        missing     | there is no subpath missing of volume data
        """)
    void aPartIsNeverOutsideItsVolume(String subpath, String error) throws IOException {
        volume();

        lab.controllers.assign(withSubpath(subpath));

        await("rejected, not " + lab.reports.all, () -> lab.lastReport(1).getState() == TASK_REJECTED);
        assertThat(lab.lastReport(1).getErr()).startsWith(error);
    }
}
