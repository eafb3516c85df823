package dev.muster.worker.task;

import com.google.protobuf.ByteString;
import dev.muster.api.Config;
import dev.muster.api.ConfigReference;
import dev.muster.api.ConfigSpec;
import dev.muster.api.ContainerSpec;
import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.FileTarget;
import dev.muster.api.Secret;
import dev.muster.api.SecretReference;
import dev.muster.api.SecretSpec;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.container.ContainerIds;
import dev.muster.host.SearchPath;
import dev.muster.net.OverlayTables;
import dev.muster.net.link.NetworkNamespace;
import dev.muster.worker.address.AddressHost;
import dev.muster.worker.address.FloatingAddresses;
import dev.muster.worker.check.NodeChecks;
import dev.muster.worker.csi.CsiNode;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.guard.Guards;
import dev.muster.worker.health.HealthMonitor;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.route.RouteProxy;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.FakeRuntime;
import dev.muster.worker.secret.SecretMounts;
import dev.muster.worker.volume.LocalVolumes;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;

/** A node with a fake runtime, images, logs and network, and real secrets, volumes and journal: needs root. */
public final class TaskLab implements AutoCloseable {
    public static final ContainerDefaults NO_DEFAULTS = new ContainerDefaults(
            Driver.getDefaultInstance(),
            List.of(),
            DnsConfig.getDefaultInstance(),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of());

    public static final String IMAGE = "busybox:1";

    /** Less than the 30 s for which a controller retries, so that a wrong retry fails the test. */
    private static final Duration DEADLINE = Duration.ofSeconds(28);

    public final FakeRuntime runtime;
    public final FakeImages images = new FakeImages();
    public final FakeLogs logs;
    public final FakeNetwork network;
    public final TaskNetworks networks = new TaskNetworks();
    public final SecretMounts secrets;
    public final LocalVolumes volumes;
    public final TaskDirectories directories;
    public final Journal journal;
    public final NodeServices services;
    private final HealthMonitor health;

    /** Both only after {@link #withControllers}. */
    TaskControllers controllers;

    Reports reports;

    public TaskLab(Path directory) {
        this(directory, new FakeRuntime(InstantSource.system()), new FakeNetwork(), new FakeLogs());
    }

    private TaskLab(Path directory, FakeRuntime runtime, FakeNetwork network, FakeLogs logs) {
        this.runtime = runtime;
        this.network = network;
        this.logs = logs;
        this.secrets = SecretMounts.open(directory.resolve("run/secrets"));
        this.volumes = LocalVolumes.open(directory.resolve("volumes"), InstantSource.system(), new HostEvents());
        this.directories = TaskDirectories.open(directory.resolve("tasks"), directory.resolve("run/tasks"));
        this.journal = Journal.open(directory.resolve("journal"));
        this.health = HealthMonitor.start(System::nanoTime, InstantSource.system());
        images.add(IMAGE, FakeImages.config());
        var proxy =
                new RouteProxy(directory.resolve("proxy"), networks::silentHosts, networks::admit, System::nanoTime);
        var host = new AddressHost(
                directory.resolve("addresses"), "host-1", "lab", new SearchPath(""), NetworkNamespace::ofThisProcess);
        this.services = new NodeServices(
                new NodeFacts("host-1", "linux", "x86_64"),
                false,
                Optional.empty(),
                NO_DEFAULTS,
                runtime,
                images,
                logs,
                networks,
                proxy,
                new FloatingAddresses(host, proxy, System::nanoTime),
                secrets,
                volumes,
                new CsiNode(directory.resolve("csi"), directory.resolve("csi-run")),
                health,
                new Guards(directory.resolve("run"), "/muster-lab", Optional::empty, Guards.LEASE),
                new NodeChecks(directory, volumes, Optional::empty, health),
                directories,
                journal,
                new CpuGate(2, System::nanoTime),
                Path.of("/etc/resolv.conf"),
                directory.resolve("muster.sock"),
                InstantSource.system(),
                System::nanoTime,
                new StartTimes(new SimpleMeterRegistry()),
                new HostEvents());
    }

    /** The next process on the same node. */
    public TaskLab restarted(Path directory) {
        stop();
        return new TaskLab(directory, runtime.reopened(), network, logs);
    }

    /** Puts the network in place, with nothing programmed but that. */
    public TaskLab withNetworks() {
        networks.use(network);
        networks.program(OverlayTables.EMPTY);
        return this;
    }

    TaskLab withControllers() {
        return withControllers(new Reports());
    }

    TaskLab withControllers(Reports listener) {
        reports = listener;
        controllers = new TaskControllers(services, listener);
        return this;
    }

    TaskStatus lastReport(int number) {
        return reports.last(id(number));
    }

    void awaitState(int number, TaskState state) {
        await(
                "task " + number + " " + state + ", not " + lastReport(number),
                () -> lastReport(number).getState() == state);
    }

    /** Runs the task, which has the number 1, and returns the plan of its container. */
    ContainerPlan prepared(AssignedTask task) {
        controllers.assign(task);
        awaitState(1, TaskState.TASK_RUNNING);
        return runtime.plan(ContainerIds.of(id(1)));
    }

    private void stop() {
        if (controllers != null) {
            controllers.close();
        }
        health.close();
    }

    @Override
    public void close() {
        stop();
        secrets.tasks().forEach(secrets::unmount);
        directories.memory().tasks().forEach(directories.memory()::free);
    }

    /** What the controllers report. */
    public static final class Reports implements TaskListener {
        public final List<Map.Entry<String, TaskStatus>> all = new CopyOnWriteArrayList<>();
        public final List<String> erased = new CopyOnWriteArrayList<>();

        @Override
        public void reported(AssignedTask task, TaskStatus status) {
            all.add(Map.entry(task.id(), status));
        }

        @Override
        public void stopping(String taskId) {}

        @Override
        public void detached(AssignedTask task) {}

        @Override
        public void erased(String taskId) {
            erased.add(taskId);
        }

        List<TaskState> states(String taskId) {
            return all.stream()
                    .filter(entry -> entry.getKey().equals(taskId))
                    .map(entry -> entry.getValue().getState())
                    .toList();
        }

        TaskStatus last(String taskId) {
            return all.stream()
                    .filter(entry -> entry.getKey().equals(taskId))
                    .reduce((first, second) -> second)
                    .map(Map.Entry::getValue)
                    .orElse(TaskStatus.getDefaultInstance());
        }
    }

    public static String id(int number) {
        return String.format("task%021d", number);
    }

    public static ContainerSpec.Builder container() {
        return ContainerSpec.newBuilder().setImage(IMAGE);
    }

    public static AssignedTask task(int number, TaskState desired, ContainerSpec container) {
        return task(
                number, desired, TaskSpec.newBuilder().setContainer(container).build());
    }

    public static AssignedTask task(int number, TaskState desired, TaskSpec spec) {
        var task = Task.newBuilder()
                .setId(id(number))
                .setServiceId("service1")
                .setServiceName("web")
                .setRevision(1)
                .setSlot(number)
                .setNodeId("node1")
                .setDesiredState(desired)
                .setStatus(TaskStatus.newBuilder().setState(TaskState.TASK_ASSIGNED))
                .build();
        var revision = ServiceRevision.newBuilder()
                .setId("service1.1")
                .setServiceId("service1")
                .setServiceName("web")
                .putServiceLabels("tier", "front")
                .setTask(spec)
                .build();
        return new AssignedTask(task, Optional.of(revision), Map.of(), Map.of(), Map.of(), Driver.getDefaultInstance());
    }

    public static AssignedTask desired(AssignedTask task, TaskState desired) {
        return withTask(task, task.task().toBuilder().setDesiredState(desired));
    }

    public static AssignedTask withTask(AssignedTask task, Task.Builder changed) {
        return new AssignedTask(
                changed.build(),
                task.revision(),
                task.secrets(),
                task.configs(),
                task.networks(),
                task.defaultLogDriver());
    }

    public static AssignedTask withRevision(AssignedTask task, ServiceRevision changed) {
        return new AssignedTask(
                task.task(),
                Optional.of(changed),
                task.secrets(),
                task.configs(),
                task.networks(),
                task.defaultLogDriver());
    }

    static ContainerMount.Bind bind(ContainerPlan plan, String target) {
        return plan.mounts().stream()
                .filter(mount -> mount.target().equals(target))
                .map(ContainerMount.Bind.class::cast)
                .findFirst()
                .orElseThrow(() -> new AssertionError(target + " is not in " + plan.mounts()));
    }

    public static Secret secret(String name, String content) {
        return Secret.newBuilder()
                .setId("id-" + name)
                .setSpec(SecretSpec.newBuilder().setData(ByteString.copyFromUtf8(content)))
                .build();
    }

    public static SecretReference.Builder secretReference(String name) {
        return SecretReference.newBuilder()
                .setSecretId("id-" + name)
                .setSecretName(name)
                .setFile(FileTarget.newBuilder()
                        .setName(name)
                        .setUid("0")
                        .setGid("0")
                        .setMode(0444));
    }

    public static Config config(String name, String content, boolean templated) {
        var spec = ConfigSpec.newBuilder().setData(ByteString.copyFrom(content, StandardCharsets.UTF_8));
        if (templated) {
            spec.setTemplating(Driver.newBuilder().setName("golang"));
        }
        return Config.newBuilder().setId("id-" + name).setSpec(spec).build();
    }

    public static ConfigReference.Builder configReference(String name, String target) {
        return ConfigReference.newBuilder()
                .setConfigId("id-" + name)
                .setConfigName(name)
                .setFile(FileTarget.newBuilder()
                        .setName(target)
                        .setUid("0")
                        .setGid("0")
                        .setMode(0444));
    }

    /** Waits for a condition, with a deadline. */
    public static void await(String what, BooleanSupplier condition) {
        Awaitility.await(what)
                .atMost(DEADLINE)
                .pollInterval(Duration.ofMillis(2))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(condition::getAsBoolean);
    }
}
