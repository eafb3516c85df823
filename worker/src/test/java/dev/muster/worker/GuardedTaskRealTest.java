package dev.muster.worker;

import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.api.TaskState.TASK_SHUTDOWN;
import static dev.muster.worker.RealHost.await;
import static dev.muster.worker.RealHost.emptyOrAbsent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Durations;
import dev.muster.api.Generation;
import dev.muster.api.GuardReport;
import dev.muster.api.Mount;
import dev.muster.api.NodeRole;
import dev.muster.api.Task;
import dev.muster.api.TaskFence;
import dev.muster.api.TaskLease;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Witness;
import dev.muster.api.WitnessList;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.label.FailoverLabel;
import dev.muster.worker.agent.AgentConfig;
import dev.muster.worker.agent.FakeManager;
import dev.muster.worker.agent.ManagerLinks;
import dev.muster.worker.health.ProbeRecord;
import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.containerd.CgroupFiles;
import dev.muster.worker.runtime.containerd.GuardedCgroup;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.TaskLab;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Guarded tasks of a whole worker on real containerd, against a fake manager. No witness answers, so a task is frozen as
 * soon as its list is enforced.
 */
@Tag("kernel")
class GuardedTaskRealTest {
    private static final String WRITER =
            "trap 'echo stopped >>/data/$0; exit' TERM; while :; do echo x >>/data/$0; usleep 20000; done";

    /** The first process of a check waits for as long as the test wants, so that a freeze can meet it. */
    private static final String CHECK = "if [ -e /data/hold ]; then touch /data/held; while [ -e /data/hold ];"
            + " do usleep 20000; done; rm /data/held; exit 1; fi";

    private final FakeManager.Cluster cluster = new FakeManager.Cluster();
    private MultiThreadIoEventLoopGroup loops;
    private RealHost host;
    private Path data;
    private FakeManager manager;
    private WorkerNode worker;
    private long number;

    @BeforeEach
    void start() throws Exception {
        host = RealHost.make();
        data = Files.createDirectories(host.home().resolve("shared"));
        loops = new MultiThreadIoEventLoopGroup(2, EpollIoHandler.newFactory());
        manager = new FakeManager(cluster, 0);
        manager.nodeAddress = RealHost.UNDERLAY;
        worker = host.startWorker();
        worker.connect(
                new ManagerLinks(cluster.tls("node1", NodeRole.ROLE_WORKER), loops),
                new AgentConfig(List.of(manager.address()), "", () -> false, () -> false, Optional::empty),
                new CrashingWorkerMain.Silent());
        await("session", manager::hasAssignments);
    }

    @AfterEach
    void stop() throws Exception {
        if (host != null) {
            worker.leave();
            worker.close();
            worker.clearHost();
            manager.close();
            var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            host.close();
        }
    }

    @Test
    void aFrozenTaskWaitsAndThenGoesOn() throws Exception {
        var task = task(1, true);
        assign(enforced(task, true));
        awaitFrozen(1);
        assertThat(runtime().list()).as("a start waits").isEmpty();
        assign(enforced(task, false));
        awaitState(1, TASK_RUNNING);
        int pid = status(1).getContainer().getPid();
        assertThat(runtime().processes(container(1))).contains(pid);
        assertThat(runtime().stats(container(1))).isPresent();

        Files.createFile(data.resolve("hold"));
        await("a check in flight", () -> Files.exists(data.resolve("held")));
        assign(enforced(task, true));
        awaitFrozen(1);
        await("the report", () -> report(1).getNumber() == number && report(1).getExpired());
        assertThat(report(1).getSilentList()).containsExactly("node2");
        Files.delete(data.resolve("hold"));
        assertThatThrownBy(() -> runtime().exec(container(1), ExecPlan.of(List.of("true"), Duration.ofMinutes(1))))
                .hasMessageContaining("is frozen, because");
        assertThatThrownBy(() -> runtime().freeze(container(1))).hasMessageContaining("is frozen, because");
        var before = probes(1);
        assign(enforced(task, false));

        await("another check", () -> !probes(1).equals(before));
        assertThat(probes(1)).allMatch(probe -> probe.exitCode() == 0);
        assertThat(status(1).getContainer().getPid()).isEqualTo(pid);
        assertThat(status(1).getState()).isEqualTo(TASK_RUNNING);

        runtime().pause(container(1));
        assign(enforced(task, true));
        awaitFrozen(1);
        long written = written(1);
        runtime().resume(container(1));
        var guard = KernelFiles.text(guardDirectory(1).resolve("pid"));
        worker.close();
        worker = host.startWorker();
        await("the adoption", () -> worker.controllers().health(TaskLab.id(1)).isPresent());

        assertThat(worker.controllers().problems()).isEmpty();
        assertThat(guardDirectory(1).resolve("pid")).hasContent(guard);
        worker.leave();
        assertThat(written(1)).isEqualTo(written);
        awaitNothingLeft(1);
    }

    @Test
    void onlyAThawedTaskStopsGracefully() throws Exception {
        var replaced = task(1, false);
        var withdrawn = task(2, false);
        var stopped = task(3, false);
        var notFrozen = enforced(task(4, false), false);
        var givenUp = task(5, false);
        assign(
                enforced(replaced, false),
                enforced(withdrawn, false),
                enforced(stopped, false),
                notFrozen,
                enforced(givenUp, false));
        List.of(1, 2, 3, 4, 5).forEach(task -> await("writes", () -> written(task) > 0));
        assign(
                enforced(replaced, true),
                enforced(withdrawn, true),
                enforced(stopped, true),
                notFrozen,
                enforced(givenUp, true));
        List.of(1, 2, 3, 5).forEach(this::awaitFrozen);
        var written = List.of(written(1), written(2), written(5));

        // Not even a list that is no longer enforced lets a replaced task go on.
        assign(
                fenced(enforced(replaced, false)),
                TaskLab.desired(enforced(stopped, true), TASK_SHUTDOWN),
                fenced(notFrozen),
                TaskLab.desired(givenUp, TASK_SHUTDOWN));

        awaitState(1, TASK_SHUTDOWN);
        awaitState(4, TASK_SHUTDOWN);
        List.of(1, 2, 4, 5).forEach(this::awaitNothingLeft);
        assertThat(List.of(written(1), written(2), written(5))).isEqualTo(written);
        assertThat(data.resolve("4")).content().doesNotContain("stopped");
        assertThat(status(3).getState()).isEqualTo(TASK_RUNNING);

        assign(TaskLab.desired(enforced(stopped, false), TASK_SHUTDOWN));

        awaitState(3, TASK_SHUTDOWN);
        assertThat(data.resolve("3")).content().endsWith("stopped\n");
        awaitNothingLeft(3);
    }

    @Test
    @Tag("group.containers")
    void aHostThatShutsDownKillsItsFrozenTask() throws Exception {
        var task = task(1, false);
        assign(enforced(task, false));
        await("writes", () -> written(1) > 0);
        assign(enforced(task, true));
        awaitFrozen(1);
        long written = written(1);

        worker.stopContainers();

        assertThat(cgroup(1).hasProcesses()).isFalse();
        assertThat(written(1)).isEqualTo(written);
        worker.close();
        worker.clearHost();
        awaitNothingLeft(1);
        worker = host.startWorker();
    }

    private AssignedTask task(int slot, boolean checked) {
        var spec = TaskLab.container()
                .setImage(host.image().toString())
                .addAllCommand(List.of("sh", "-c", WRITER, String.valueOf(slot)))
                .setStopGracePeriod(Durations.of(Duration.ofHours(1)))
                .addMounts(Mount.newBuilder()
                        .setType(Mount.Type.BIND)
                        .setSource(data.toString())
                        .setTarget("/data"));
        spec.getPullBuilder().setRegistryAuth(host.auth());
        if (checked) {
            spec.getHealthcheckBuilder()
                    .addAllTest(List.of("CMD-SHELL", CHECK))
                    .setInterval(Durations.of(Duration.ofMillis(300)))
                    .setTimeout(Durations.of(Duration.ofMinutes(1)))
                    .setRetries(1);
        }
        var plain = TaskLab.task(slot, TASK_RUNNING, spec.build());
        var revision = plain.revision().orElseThrow().toBuilder()
                .setId("service1." + slot)
                .putServiceLabels(FailoverLabel.LABEL.key(), "5m")
                .build();
        return TaskLab.withTask(
                TaskLab.withRevision(plain, revision), plain.task().toBuilder().setRevision(slot));
    }

    /** With a list that has the number of the next assignment. */
    private AssignedTask enforced(AssignedTask task, boolean enforced) {
        var list = WitnessList.newBuilder()
                .setNumber(number + 1)
                .setEnforced(enforced)
                .setHomeAddress(RealHost.UNDERLAY)
                .setStandby(Witness.newBuilder()
                        .setNodeId("node2")
                        .setHostAddress("192.168.77.2")
                        .setAddress("240.0.0." + task.task().getSlot()));
        return with(
                task, task.task().toBuilder().setLease(TaskLease.newBuilder().addLists(list)));
    }

    private static AssignedTask fenced(AssignedTask task) {
        var fence = TaskFence.newBuilder().setState(TaskFence.State.CONFIRMED);
        return with(task, task.task().toBuilder().setFence(fence).setDesiredState(TASK_SHUTDOWN));
    }

    private static AssignedTask with(AssignedTask task, Task.Builder changed) {
        return TaskLab.withTask(task, changed);
    }

    private void assign(AssignedTask... tasks) {
        var changes = new ArrayList<AssignmentChange>();
        for (var task : tasks) {
            changes.addAll(DemoStack.task(task));
        }
        manager.assign(AssignmentsMessage.newBuilder()
                .setType(AssignmentsMessage.Type.COMPLETE)
                .setGeneration(Generation.newBuilder().setTerm(1).setNumber(++number))
                .addAllChanges(changes)
                .build());
    }

    private ContainerRuntime runtime() {
        return worker.containers().node().runtime();
    }

    private static String container(int task) {
        return ContainerIds.of(TaskLab.id(task));
    }

    private GuardedCgroup cgroup(int task) {
        return GuardedCgroup.of("/" + host.name() + "/containers", container(task));
    }

    private Path guardDirectory(int task) {
        return host.home().resolve("run/guards").resolve(TaskLab.id(task));
    }

    private GuardReport report(int task) {
        var reports = worker.containers().node().guards().reports();
        return reports.getOrDefault(TaskLab.id(task), GuardReport.getDefaultInstance());
    }

    private List<ProbeRecord> probes(int task) {
        return worker.controllers().probes(TaskLab.id(task));
    }

    private long written(int task) {
        return data.resolve(String.valueOf(task)).toFile().length();
    }

    private TaskStatus status(int task) {
        return worker.controllers().status(TaskLab.id(task)).orElse(TaskStatus.getDefaultInstance());
    }

    private void awaitState(int task, TaskState state) {
        await(state + " of task " + task, () -> status(task).getState() == state);
    }

    /** Until all its processes have stopped. */
    private void awaitFrozen(int task) {
        var file = cgroup(task).freezer();
        await(
                "the freeze of task " + task,
                () -> KernelFiles.text(file).equals("FROZEN")
                        || KernelFiles.fields(file.resolveSibling("cgroup.events"))
                                        .of("frozen")
                                == 1);
    }

    private void awaitNothingLeft(int task) {
        var cgroups = CgroupFiles.directories("/" + host.name() + "/containers/guarded-" + container(task));
        await(
                "the removal of task " + task,
                () -> emptyOrAbsent(guardDirectory(task)) && cgroups.stream().noneMatch(Files::exists));
        assertThat(ProcessHandle.allProcesses())
                .noneMatch(process -> process.info()
                        .commandLine()
                        .orElse("")
                        .contains(guardDirectory(task).toString()));
    }
}
