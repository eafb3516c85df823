package dev.muster.worker;

import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.api.TaskState.TASK_SHUTDOWN;
import static dev.muster.worker.RealHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Generation;
import dev.muster.api.NodeRole;
import dev.muster.api.TaskState;
import dev.muster.api.service.TaskStates;
import dev.muster.host.Sleep;
import dev.muster.pki.IdentityDirectory;
import dev.muster.worker.agent.FakeManager;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.task.TaskLab;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A worker process that is killed at any moment, over and over; the next process finishes its work. Needs root. */
@Tag("kernel")
@Tag("group.faults")
class WorkerCrashRealTest {
    private static final int TASKS = 6;

    private final FakeManager.Cluster cluster = new FakeManager.Cluster();
    private final long seed = Long.getLong("muster.seed", 1);
    private final Random random = new Random(seed);
    private RealHost host;
    private DemoStack demo;
    private FakeManager manager;
    private Process worker;

    /** The last worker is not killed, so it needs no process of its own. */
    private WorkerNode last;

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private long number;

    @BeforeEach
    void start() throws Exception {
        host = RealHost.make();
        // Frequent checks of all tasks would take a whole processor.
        demo = new DemoStack(host, Duration.ofSeconds(10));
        manager = new FakeManager(cluster, 0);
        manager.nodeAddress = RealHost.UNDERLAY;
        new IdentityDirectory(host.home())
                .store(cluster.tls("node1", NodeRole.ROLE_WORKER).identity());
    }

    @AfterEach
    void stop() throws Exception {
        if (host != null) {
            kill();
            manager.close();
            if (last == null) {
                last = host.startWorker();
            }
            last.leave();
            last.close();
            last.clearHost();
            host.close();
        }
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private void launch() throws IOException {
        var java = ProcessHandle.current().info().command().orElseThrow();
        worker = new ProcessBuilder(
                        java,
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        // Most of this process's life is its start, which these make cheaper.
                        "-XX:CompileThresholdScaling=5",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "-cp",
                        System.getProperty("java.class.path"),
                        CrashingWorkerMain.class.getName(),
                        host.home().toString(),
                        host.name(),
                        host.registryHosts().toString(),
                        manager.address())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        host.home().resolve("worker.log").toFile()))
                .start();
    }

    private void kill() {
        if (worker != null) {
            worker.destroyForcibly();
            worker.onExit().join();
        }
    }

    private interface Start {
        void run() throws IOException;
    }

    private void startInThisProcess() throws IOException {
        last = host.startWorker();
        CrashingWorkerMain.connect(last, host.home(), manager.address(), loops);
    }

    private void restart(Start start) throws IOException {
        kill();
        int before = manager.sessions.size();
        manager.forgetStreams();
        start.run();
        await("session", () -> manager.sessions.size() > before && manager.hasAssignments());
    }

    private void assign(List<AssignmentChange> everything) {
        manager.assign(AssignmentsMessage.newBuilder()
                .setType(AssignmentsMessage.Type.COMPLETE)
                .setGeneration(Generation.newBuilder().setTerm(1).setNumber(++number))
                .addAllChanges(everything)
                .build());
    }

    /** With each new session the manager sends everything again. */
    private void crash(int times, List<AssignmentChange> everything, Start afterwards) throws IOException {
        assign(everything);
        for (int i = 1; i <= times; i++) {
            Sleep.sleep(Duration.ofMillis(50 + random.nextInt(1500)));
            restart(i < times ? this::launch : afterwards);
            assign(everything);
        }
    }

    private List<AssignmentChange> stack(TaskState desired) {
        var tasks = new dev.muster.worker.task.AssignedTask[TASKS];
        for (int i = 0; i < TASKS; i++) {
            tasks[i] = demo.web(i + 1, desired);
        }
        return demo.stack(tasks);
    }

    /** The last report of each task, and that no report ever went back. */
    private Map<String, TaskState> reported() {
        var last = new TreeMap<String, TaskState>();
        for (var request : manager.statuses) {
            for (var update : request.getUpdatesList()) {
                var state = update.getStatus().getState();
                var before = last.put(update.getTaskId(), state);
                assertThat(before == null || TaskStates.mayObserve(before, state))
                        .as("%s went from %s to %s", update.getTaskId(), before, update)
                        .isTrue();
            }
        }
        return last;
    }

    private Map<String, TaskState> all(TaskState state) {
        var all = new TreeMap<String, TaskState>();
        for (int i = 1; i <= TASKS; i++) {
            all.put(TaskLab.id(i), state);
        }
        return all;
    }

    @Test
    void startsStopsAndRemovesEverythingInSpiteOfCrashes() throws Exception {
        startStopAndRemove(1);
    }

    @Test
    void recoversFromCrashesDuringARecovery() throws Exception {
        startStopAndRemove(3);
    }

    /** @param crashes in each of the three phases */
    private void startStopAndRemove(int crashes) throws Exception {
        System.out.println("moments of the crashes from seed " + seed);
        restart(this::launch);
        crash(crashes, stack(TASK_RUNNING), this::launch);
        await("all running, not " + reported(), () -> reported().equals(all(TASK_RUNNING)));

        crash(crashes, stack(TASK_SHUTDOWN), this::launch);
        await("all shut down, not " + reported(), () -> reported().equals(all(TASK_SHUTDOWN)));

        crash(crashes, List.of(), this::startInThisProcess);
        await("nothing left", this::nothingLeft);
    }

    private boolean nothingLeft() {
        Path home = host.home();
        return List.of(
                                "data/tasks",
                                "run/tasks",
                                "data/journal/status",
                                "data/logs",
                                "run/secrets",
                                "run/network/netns")
                        .stream()
                        .allMatch(directory -> directories(home.resolve(directory)) == 0)
                && MountTable.points().stream()
                        .noneMatch(
                                point -> point.startsWith(home.resolve("run/containerd")) && point.endsWith("rootfs"));
    }

    /** The log directory also keeps its script. */
    private static int directories(Path directory) {
        var names = directory.toFile().list((parent, name) -> !name.endsWith(".sh"));
        return names == null ? 0 : names.length;
    }
}
