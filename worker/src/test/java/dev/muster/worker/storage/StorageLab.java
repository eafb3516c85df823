package dev.muster.worker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.muster.api.Mount;
import dev.muster.api.NodeRole;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.TaskState;
import dev.muster.api.WorkVolume;
import dev.muster.api.container.ContainerIds;
import dev.muster.host.TestPorts;
import dev.muster.worker.agent.FakeManager;
import dev.muster.worker.container.Containers;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.task.TaskControllers;
import dev.muster.worker.task.TaskLab;
import dev.muster.worker.volume.VolumeRequest;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One node with real volumes, rsync and TLS on loopback, and a fake runtime. Needs root. */
final class StorageLab implements AutoCloseable {
    static final Duration DEADLINE = Duration.ofSeconds(90);
    static final FakeManager.Cluster CLUSTER = new FakeManager.Cluster();

    final String id;
    final Path directory;
    final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    final TaskLab tasks;
    final TaskControllers controllers;
    final Containers containers;
    private final int port;
    NodeStorage storage;

    StorageLab(String id, Path directory) throws IOException {
        this.id = id;
        this.directory = Files.createDirectories(directory);
        this.tasks = new TaskLab(directory).withNetworks();
        this.controllers = new TaskControllers(tasks.services, new TaskLab.Reports());
        this.containers = new Containers(tasks.services, () -> controllers, Optional.empty());
        this.port = TestPorts.reserve();
        open();
    }

    private void open() {
        storage = new NodeStorage(containers, directory.resolve("run"));
        storage.transfers()
                .configure(new TransferServer.Settings(
                        CLUSTER.tls(id, NodeRole.ROLE_WORKER),
                        loops,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                        port));
    }

    void restart() {
        storage.close();
        open();
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** Creates a volume, and runs a script in it. */
    Path volume(String name, String script) {
        var content = tasks.volumes
                .create(new VolumeRequest(name, "", Map.of(), Map.of("from", id), false))
                .mountpoint();
        shell(content, script);
        return content;
    }

    Path content(String name) {
        return storage.layout().volume(name).resolve("_data");
    }

    /** Assigns a task on the volume, and returns its container's id. */
    String assignTask(int number, String volume, TaskState desired) {
        var mount =
                Mount.newBuilder().setType(Mount.Type.VOLUME).setSource(volume).setTarget("/data");
        controllers.assign(TaskLab.task(
                number, desired, TaskLab.container().addMounts(mount).build()));
        return ContainerIds.of(TaskLab.id(number));
    }

    String task(int number, String volume, TaskState desired) {
        var container = assignTask(number, volume, desired);
        await().atMost(DEADLINE)
                .until(() -> controllers
                        .status(TaskLab.id(number))
                        .filter(status -> status.getState() == desired)
                        .isPresent());
        return container;
    }

    ContainerSummary.Phase phase(String container) {
        return tasks.runtime.find(container).orElseThrow().phase();
    }

    static StorageWork.Builder work(String... volumes) {
        var work = StorageWork.newBuilder().setId("work").setOperationId("op1");
        Stream.of(volumes)
                .forEach(name -> work.addVolumes(WorkVolume.newBuilder().setName(name)));
        return work;
    }

    /** Makes it the only work. */
    void assign(StorageWork.Builder work) {
        storage.executor().assign(Map.of());
        storage.executor().assign(Map.of(work.getId(), work.build()));
    }

    /** Returns the error that is reported; empty for a success. */
    String run(StorageWork.Builder work) throws InterruptedException {
        assign(work);
        return reported();
    }

    String reported() throws InterruptedException {
        return report().getError();
    }

    StorageReport report() throws InterruptedException {
        var reports = new LinkedBlockingQueue<StorageReport>();
        try (var session = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ = session.submit(() -> {
                storage.executor().report(reports::add);
                return null;
            });
            var report = reports.poll(DEADLINE.toSeconds(), TimeUnit.SECONDS);
            session.shutdownNow();
            assertThat(report).as("a report").isNotNull();
            return report;
        }
    }

    /** All that a copy must preserve. */
    static String describe(Path content) {
        return shell(content, """
            find . -printf '%p %y %m %U:%G %T@ %l\\n' | sort
            find . -type f -printf '%p %n\\n' -exec cksum {} + | sort
            """);
    }

    static String shell(Path directory, String script) {
        try {
            var process = new ProcessBuilder("sh", "-ec", script)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
            var output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as("%s: %s", script, output).isZero();
            return output;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        storage.close();
        controllers.close();
        tasks.close();
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
