package dev.muster.worker.runtime.containerd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Limits;
import dev.muster.api.Privileges;
import dev.muster.api.ResourceRequirements;
import dev.muster.api.Ulimit;
import dev.muster.api.image.ImageReference;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.TestImage;
import dev.muster.worker.image.TestRegistry;
import dev.muster.worker.image.local.ContainerdImages;
import dev.muster.worker.mount.Mounts;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.ContainerMount;
import dev.muster.worker.runtime.ContainerNetwork;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ContainerRuntimeContract;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.ContainerSummary.Phase;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.TaskPlans;
import dev.muster.worker.task.TaskLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract, and what only a kernel can show, on a private containerd with an image from a registry, for each OCI
 * runtime.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ContainerdRuntimeRealTest implements ContainerRuntimeContract, HostAccessContract, CommandContract {

    @TempDir
    static Path temporary;

    RealContainerd containerd;
    private ContainerdRuntime runtime;
    private ImageHandle image;

    /** Name or path of the OCI runtime to test with. */
    abstract String ociRuntime() throws IOException;

    @BeforeAll
    void start() throws IOException, InterruptedException {
        RealContainerd.require();
        containerd = RealContainerd.start(Optional.of(ociRuntime()));
        runtime = containerd.runtime();
        try (TestRegistry registry = TestRegistry.start(temporary);
                ContainerdImages images = containerd.images(registry.hostsDirectory())) {
            ImageReference ref = registry.push(TestImage.busybox(temporary).write("busybox"), "team/busybox:1");
            image = images.ensure(ref, registry.auth(), PullProgress.ignored());
        }
    }

    @AfterAll
    void stop() throws IOException {
        if (containerd != null) {
            runtime.close();
            containerd.close();
        }
    }

    @Override
    public ContainerRuntime runtime() {
        return runtime;
    }

    @Override
    public ContainerRuntime reopened() {
        return containerd.runtime();
    }

    @Override
    public ImageHandle image() {
        return image;
    }

    private ContainerPlan plan(ContainerSpec spec, ResourceRequirements resources, List<ContainerMount> mounts) {
        return TaskPlans.of(
                "real" + NUMBERS.incrementAndGet(),
                Map.of("rule", "x".repeat(5000)),
                image,
                spec,
                resources,
                "box",
                new ContainerNetwork.Isolated(),
                mounts,
                Optional.empty());
    }

    @Override
    public String started(ContainerSpec spec, ContainerMount... mounts) {
        ContainerPlan plan = plan(spec, ResourceRequirements.getDefaultInstance(), List.of(mounts));
        runtime.create(plan);
        runtime.start(plan.id());
        return plan.id();
    }

    @Override
    public String output(String id, String script) throws InterruptedException {
        ExecResult result = runtime.exec(id, ExecPlan.of(List.of("sh", "-c", script), TIMEOUT));
        return result.output().strip();
    }

    @Test
    void putsLimitsInForceInTheCgroup() throws IOException {
        ContainerPlan plan = plan(
                ContainerSpec.getDefaultInstance(),
                ResourceRequirements.newBuilder()
                        .setLimits(Limits.newBuilder()
                                .setMemoryBytes(50 << 20)
                                .setNanoCpus(250_000_000)
                                .setPids(30))
                        .build(),
                List.of());
        runtime.create(plan);
        runtime.start(plan.id());
        String cgroup = containerd.config().containersCgroup() + "/" + plan.id();
        if (CgroupFiles.unified()) {
            Path directory = Path.of("/sys/fs/cgroup" + cgroup);
            assertThat(Files.readString(directory.resolve("memory.max"))).isEqualTo((50 << 20) + "\n");
            assertThat(Files.readString(directory.resolve("cpu.max"))).isEqualTo("25000 100000\n");
            assertThat(Files.readString(directory.resolve("pids.max"))).isEqualTo("30\n");
        } else {
            assertThat(Files.readString(Path.of("/sys/fs/cgroup/memory" + cgroup + "/memory.limit_in_bytes")))
                    .isEqualTo((50 << 20) + "\n");
            assertThat(Files.readString(Path.of("/sys/fs/cgroup/memory" + cgroup + "/memory.memsw.limit_in_bytes")))
                    .isEqualTo((100 << 20) + "\n");
            assertThat(Files.readString(Path.of("/sys/fs/cgroup/cpu" + cgroup + "/cpu.cfs_quota_us")))
                    .isEqualTo("25000\n");
            assertThat(Files.readString(Path.of("/sys/fs/cgroup/pids" + cgroup + "/pids.max")))
                    .isEqualTo("30\n");
        }
    }

    @Test
    void reportsAContainerThatTheKernelKilledForMemory() throws InterruptedException {
        ContainerPlan plan = plan(
                ContainerSpec.newBuilder()
                        .addAllArgs(List.of("sh", "-c", "dd if=/dev/zero of=/dev/null bs=100M count=1"))
                        .build(),
                ResourceRequirements.newBuilder()
                        .setLimits(Limits.newBuilder().setMemoryBytes(16 << 20))
                        .build(),
                List.of());
        runtime.create(plan);
        runtime.start(plan.id());
        ContainerExit exit = runtime.await(plan.id(), TIMEOUT).orElseThrow();
        assertThat(exit.oomKilled()).isTrue();
        assertThat(exit.exitCode()).isNotZero();
    }

    @Test
    void runsAsTheUserWithItsGroupsAndDockersCapabilities() throws InterruptedException {
        String id = started(ContainerSpec.newBuilder().setUser("app").build());
        assertThat(output(id, "id")).isEqualTo("uid=1000(app) gid=1000(app) groups=1000(app),2000(extra)");
        assertThat(output(id, "echo $HOME $HOSTNAME $(hostname)")).isEqualTo("/home/app box box");
        var asRoot = new ExecCommand(
                List.of("id", "-u"), List.of(), Optional.of("root"), List.of(), Optional.empty(), Optional.empty());
        ExecPlan other = new ExecPlan(asRoot, TIMEOUT, 100);
        assertThat(runtime.exec(id, other)).isEqualTo(new ExecResult.Ended(0, "0\n"));
        String root = started(ContainerSpec.getDefaultInstance());
        assertThat(output(root, "grep -e CapEff -e CapBnd /proc/self/status"))
                .isEqualTo("CapEff:\t00000000a80425fb\nCapBnd:\t00000000a80425fb");
        assertThat(output(root, "grep 'open files' /proc/1/limits")).containsPattern("files +1024 ");
    }

    @Test
    void deniesWhatTheDefaultSeccompProfileDeniesAndAllowsItWithTheCapability() throws InterruptedException {
        String plain = started(ContainerSpec.getDefaultInstance());
        assertThat(output(plain, "unshare -m true 2>&1")).contains("not permitted");
        assertThat(output(plain, "mount -t tmpfs x /tmp 2>&1")).containsAnyOf("not permitted", "denied");
        String admin =
                started(ContainerSpec.newBuilder().addCapabilityAdd("SYS_ADMIN").build());
        assertThat(output(admin, "unshare -m true && echo fine")).isEqualTo("fine");
        String unconfined = started(ContainerSpec.newBuilder()
                .setPrivileges(Privileges.newBuilder().setSeccomp(Privileges.Seccomp.SECCOMP_UNCONFINED))
                .build());
        assertThat(output(unconfined, "grep Seccomp: /proc/self/status")).endsWith("0");
        assertThat(output(plain, "grep Seccomp: /proc/self/status")).endsWith("2");
        assertThat(output(plain, "unshare -U true 2>&1"))
                .as("what needs no capability")
                .contains("not permitted");
        assertThat(output(unconfined, "unshare -U true && echo fine")).isEqualTo("fine");
    }

    @Test
    void mountsBindsTmpfsAndInit() throws IOException, InterruptedException {
        Path shared = Files.createDirectories(temporary.resolve("shared"));
        Files.writeString(shared.resolve("file"), "from the host\n");
        String id = started(
                ContainerSpec.newBuilder()
                        .setInit(true)
                        .setReadOnly(true)
                        .addUlimits(Ulimit.newBuilder()
                                .setName("nofile")
                                .setSoft(100)
                                .setHard(200))
                        .putSysctls("net/core/somaxconn", "77")
                        .putSysctls("kernel.domainname", "corp.example")
                        .build(),
                ContainerMount.Bind.of(shared, "/mnt/shared", true),
                new ContainerMount.Tmpfs("/scratch", 1 << 20, 0700, List.of("exec"), false));
        assertThat(output(id, "cat /mnt/shared/file")).isEqualTo("from the host");
        assertThat(output(id, "touch /mnt/shared/new 2>&1")).contains("Read-only");
        assertThat(output(id, "touch /new 2>&1")).contains("Read-only");
        assertThat(output(id, "grep ' /scratch ' /proc/self/mounts"))
                .contains("size=1024k", "mode=700")
                .doesNotContain("noexec");
        assertThat(output(id, "cat /proc/1/cmdline")).startsWith("/sbin/docker-init");
        assertThat(output(id, "grep 'open files' /proc/1/limits")).containsPattern("100 +200 ");
        assertThat(output(id, "cat /proc/sys/net/core/somaxconn")).isEqualTo("77");
        assertThat(output(id, "cat /proc/sys/kernel/domainname")).isEqualTo("corp.example");
        assertThat(output(id, "cat /proc/sys/net/ipv4/ip_unprivileged_port_start"))
                .isEqualTo("0");
    }

    @Test
    void commandsThatHangHoldUpNoOthers() throws InterruptedException {
        String id = started(ContainerSpec.getDefaultInstance());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<ExecResult>> hanging = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                hanging.add(threads.submit(() -> runtime.exec(id, ExecPlan.of(List.of("sleep", "99"), TIMEOUT))));
            }
            while (!output(id, "pidof sleep | wc -w").equals("13")) {
                assertThat(hanging).noneMatch(Future::isDone);
            }
            assertThat(hanging).noneMatch(Future::isDone);
            threads.shutdownNow();
        }
    }

    @Test
    void memoryTakesThePlaceOfADirectoryWithItsMode() throws InterruptedException {
        String id = started(
                ContainerSpec.getDefaultInstance(),
                new ContainerMount.Tmpfs("/tmp", 0, 0, List.of(), false),
                new ContainerMount.Tmpfs("/new/one", 0, 0, List.of(), false));
        assertThat(output(id, "stat -c '%n %a' /tmp /new/one").lines()).containsExactly("/tmp 777", "/new/one 1777");
    }

    @Test
    void makesWhatTheImageLacksForDirectoriesAndMounts() throws IOException, InterruptedException {
        Path file = Files.writeString(temporary.resolve("one-file"), "secret");
        String id = started(
                ContainerSpec.newBuilder()
                        .setDir("/srv/app/work")
                        .setReadOnly(true)
                        .build(),
                ContainerMount.Bind.of(file, "/run/secrets/password", true),
                ContainerMount.Bind.of(file, "/etc/group", true));
        assertThat(output(id, "readlink /proc/1/cwd; cat /run/secrets/password /etc/group")
                        .lines())
                .containsExactly("/srv/app/work", "secretsecret");
        assertThat(output(id, "echo x 2>&1 >/run/secrets/password")).contains("Read-only");
    }

    @Test
    void theKernelMayEndAContainerForMemoryBeforeTheHostsOwnPrograms() throws InterruptedException {
        String id = started(ContainerSpec.getDefaultInstance());
        assertThat(output(id, "cat /proc/1/oom_score_adj /proc/self/oom_score_adj")
                        .lines())
                .containsExactly("0", "0");
    }

    @Test
    void submountsOfAReadOnlyBindAreReadOnlyByDefault() throws IOException, InterruptedException {
        Path upper = Files.createDirectories(temporary.resolve("upper"));
        Path lower = Files.createDirectories(upper.resolve("lower"));
        Mounts.mount("below", lower, "tmpfs", 0, "");
        try {
            String id = started(
                    ContainerSpec.getDefaultInstance(),
                    ContainerMount.Bind.of(upper, "/all", true),
                    new ContainerMount.Bind(upper, "/top", true, true, true, ContainerMount.Propagation.RPRIVATE),
                    new ContainerMount.Bind(upper, "/alone", true, false, false, ContainerMount.Propagation.RPRIVATE));
            assertThat(output(id, "touch /all/x 2>&1; touch /all/lower/x 2>&1").lines())
                    .hasSize(2)
                    .allMatch(line -> line.contains("Read-only"));
            assertThat(output(id, "touch /top/x 2>&1")).contains("Read-only");
            assertThat(output(id, "touch /top/lower/x && ls /all/lower")).isEqualTo("x");
            assertThat(output(id, "ls /alone/lower")).isEmpty();
            runtime.delete(id);
        } finally {
            Mounts.unmount(lower);
        }
    }

    @Test
    void keepsStandardInputOpenThoughNobodyIsAttached() throws InterruptedException {
        String closed = started(reader().build());
        assertThat(runtime.await(closed, TIMEOUT).orElseThrow().exitCode())
                .as("without it, reading ends at once")
                .isEqualTo(1);
        String id = started(reader().setOpenStdin(true).setUser("app").build());
        assertThat(output(id, "echo 20 >/proc/1/fd/0")).isEmpty();
        assertThat(output(id, "echo 3 >/proc/1/fd/0"))
                .as("a writer that leaves does not end it")
                .isEmpty();
        assertThat(runtime.await(id, TIMEOUT).orElseThrow().exitCode()).isEqualTo(23);
        runtime.delete(id);
        String terminal = started(ContainerSpec.newBuilder()
                .addArgs("sh")
                .setOpenStdin(true)
                .setTty(true)
                .build());
        assertThat(output(terminal, "readlink /proc/1/fd/0")).startsWith("/dev/pts/");
        assertThat(runtime.await(terminal, Duration.ofMillis(300))).isEmpty();
    }

    private static ContainerSpec.Builder reader() {
        return ContainerSpec.newBuilder()
                .addAllArgs(
                        List.of("sh", "-c", "read first || exit 1; read second || exit 2; exit $((first + second))"));
    }

    @Test
    void startsTwentyAtOnce() throws Exception {
        List<String> ids = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<String>> starts = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                starts.add(threads.submit(() -> started(ContainerSpec.getDefaultInstance())));
            }
            for (Future<String> each : starts) {
                ids.add(each.get());
            }
        }
        assertThat(runtime.list().stream()
                        .filter(each -> each.phase() == Phase.RUNNING)
                        .map(ContainerSummary::id))
                .containsAll(ids);
    }

    /** Without a subscription that containerd takes everything works too, by asking for each container all the time. */
    @Test
    void containerdTellsOfEndsThatNobodyAsksFor() {
        ContainerPlan plan =
                plan(ContainerSpec.getDefaultInstance(), ResourceRequirements.getDefaultInstance(), List.of());
        runtime.create(plan);
        try (ContainerdClient client = containerd.daemon().connect();
                ExitEvents exits =
                        new ExitEvents(client, new ContainerTasks(client), System::nanoTime, Duration.ofDays(1))) {
            TaskLab.await("a subscription that lasts", () -> {
                exits.starting(plan.id());
                return exits.runs(plan.id());
            });
            runtime.start(plan.id());
            runtime.kill(plan.id(), 9, true);
            TaskLab.await("the end", () -> !exits.runs(plan.id()));
        }
    }

    @Test
    void containersLiveOnWhenContainerdDiesAndIsStartedAgain() throws Exception {
        String id = started(ContainerSpec.getDefaultInstance());
        int pid = runtime.find(id).orElseThrow().pid();
        long daemon =
                Long.parseLong(Files.readString(containerd.config().pidFile()).split(" ", -1)[0]);
        ProcessHandle.of(daemon).orElseThrow().destroyForcibly();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var exit = threads.submit(() -> runtime.await(id, TIMEOUT.multipliedBy(3)));
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(RuntimeFailure.class)
                    .untilAsserted(() -> {
                        assertThat(Files.readString(containerd.config().pidFile()))
                                .doesNotStartWith(daemon + " ");
                        assertThat(runtime.find(id).map(ContainerSummary::pid)).contains(pid);
                    });
            runtime.kill(id, 9, false);
            assertThat(exit.get().orElseThrow().exitCode())
                    .as("only the kill ended it")
                    .isEqualTo(137);
        }
    }
}
