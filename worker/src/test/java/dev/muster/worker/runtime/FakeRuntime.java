package dev.muster.worker.runtime;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.worker.runtime.ContainerSummary.Phase;
import dev.muster.worker.runtime.RuntimeFailure.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Containers in memory, for tests of what uses a runtime. A few commands are interpreted (see {@link FakeProgram}); any
 * other runs until it is ended. Tests may end a container, make an operation fail once, and answer commands. Containers
 * survive {@link #close()}, as real ones do: {@link #reopened()}.
 */
public final class FakeRuntime implements ContainerRuntime {

    /** Answers a command run in a container. */
    @FunctionalInterface
    public interface Commands {
        ExecResult run(String containerId, ExecPlan plan);
    }

    private static final class Container {
        final ContainerPlan plan;
        final java.time.Instant createdAt;
        Phase phase = Phase.CREATED;
        int pid;
        Optional<ContainerExit> exit = Optional.empty();

        Container(ContainerPlan plan, java.time.Instant createdAt) {
            this.plan = plan;
            this.createdAt = createdAt;
        }
    }

    private final InstantSource clock;
    private final ReentrantLock lock;
    private final Condition changed;
    private final Map<String, Container> containers;
    private final Map<String, RuntimeFailure> failures = new TreeMap<>();
    private final Set<String> lasting = ConcurrentHashMap.newKeySet();
    private final Set<String> unanswered = ConcurrentHashMap.newKeySet();
    private final List<String> calls = new ArrayList<>();
    private final List<FakeCommand> startedCommands = new ArrayList<>();
    private Commands commands = (id, plan) -> FakeProgram.run(plan);
    private int nextPid = 1000;
    private volatile Duration maxCommandWait = Duration.ofDays(1);

    public FakeRuntime(InstantSource clock) {
        this.clock = clock;
        this.lock = new ReentrantLock();
        this.changed = lock.newCondition();
        this.containers = new TreeMap<>();
    }

    private FakeRuntime(FakeRuntime earlier) {
        this.clock = earlier.clock;
        this.lock = earlier.lock;
        this.changed = earlier.changed;
        this.containers = earlier.containers;
        this.commands = earlier.commands;
        this.nextPid = earlier.nextPid;
    }

    /** As after a restart of the daemon: another object, the same containers. */
    public FakeRuntime reopened() {
        return new FakeRuntime(this);
    }

    /** The next call of that name (create, start, kill, delete, exec) fails. */
    public void failNext(String operation, RuntimeFailure failure) {
        locked(() -> failures.put(operation, failure));
    }

    /** All calls of that name fail until {@link #heal}. */
    public void failAll(String operation, RuntimeFailure failure) {
        lasting.add(operation);
        failNext(operation, failure);
    }

    public void heal(String operation) {
        locked(() -> failures.remove(operation));
        lasting.remove(operation);
    }

    public void answerCommands(Commands answer) {
        locked(() -> commands = answer);
    }

    /** Ends a container by itself. */
    public void end(String containerId, int exitCode, boolean oomKilled) {
        locked(() -> {
            end(known(containerId), exitCode, oomKilled);
            return null;
        });
    }

    /** What was asked so far: "create ID", "start ID", "kill ID SIGNAL", "delete ID". */
    public List<String> calls() {
        return locked(() -> List.copyOf(calls));
    }

    public ContainerPlan plan(String containerId) {
        return locked(() -> known(containerId).plan);
    }

    private <T> T locked(java.util.function.Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    private void record(String operation, String call) {
        calls.add(call);
        RuntimeFailure failure = lasting.contains(operation) ? failures.get(operation) : failures.remove(operation);
        if (failure != null) {
            throw failure;
        }
    }

    private Container known(String containerId) {
        Container container = containers.get(containerId);
        if (container == null) {
            throw new RuntimeFailure(Kind.NOT_FOUND, "no container " + containerId);
        }
        return container;
    }

    private void end(Container container, int exitCode, boolean oomKilled) {
        container.phase = Phase.ENDED;
        container.pid = 0;
        container.exit = Optional.of(new ContainerExit(exitCode, clock.instant(), oomKilled));
        changed.signalAll();
    }

    @Override
    public void create(ContainerPlan plan) {
        locked(() -> {
            record("create", "create " + plan.id());
            Container before = containers.get(plan.id());
            if (before != null && (before.phase == Phase.RUNNING || before.phase == Phase.PAUSED)) {
                throw new RuntimeFailure(Kind.ALREADY_EXISTS, "container " + plan.id() + " is already running");
            }
            if (FakeProgram.args(plan).isEmpty()) {
                throw new RuntimeFailure(Kind.INVALID, "no command specified");
            }
            requireProgram(FakeProgram.args(plan).getFirst());
            return containers.put(plan.id(), new Container(plan, clock.instant()));
        });
    }

    @Override
    public void check(ImageHandle image, ContainerSpec spec) {
        locked(() -> {
            record("check", "check " + spec.getImage());
            return spec;
        });
    }

    @Override
    public int start(String containerId) {
        return locked(() -> {
            record("start", "start " + containerId);
            Container container = known(containerId);
            if (container.phase == Phase.CREATED) {
                container.phase = Phase.RUNNING;
                container.pid = nextPid++;
                int pid = container.pid;
                FakeProgram.exitCode(FakeProgram.args(container.plan)).ifPresent(code -> end(container, code, false));
                return pid;
            }
            if (container.phase == Phase.ENDED) {
                throw new RuntimeFailure(Kind.INTERNAL, "container " + containerId + " has ended");
            }
            return container.pid;
        });
    }

    @Override
    public boolean kill(String containerId, int signal, boolean everyProcess) {
        return locked(() -> {
            record("kill", "kill " + containerId + " " + signal);
            Container container = containers.get(containerId);
            if (container == null || container.phase == Phase.ENDED) {
                return false;
            }
            if (FakeProgram.diesOf(FakeProgram.args(container.plan), signal)) {
                end(container, 128 + signal, false);
            }
            return true;
        });
    }

    @Override
    public Optional<ContainerExit> await(String containerId, Duration atMost) throws InterruptedException {
        long left = atMost.toNanos();
        lock.lockInterruptibly();
        try {
            Container container = known(containerId);
            while (container.exit.isEmpty() && left > 0) {
                left = changed.awaitNanos(Math.min(left, TimeUnit.SECONDS.toNanos(1)));
                left = Math.max(left, 0);
            }
            return container.exit;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void delete(String containerId) {
        locked(() -> {
            record("delete", "delete " + containerId);
            Container container = containers.remove(containerId);
            if (container != null && container.phase != Phase.ENDED) {
                end(container, 137, false);
            }
            return null;
        });
    }

    @Override
    public ExecResult exec(String containerId, ExecPlan plan) {
        Commands answer = locked(() -> {
            record("exec", "exec " + containerId);
            if (known(containerId).phase != Phase.RUNNING) {
                throw new RuntimeFailure(Kind.NOT_FOUND, "container " + containerId + " is not running");
            }
            return commands;
        });
        return answer.run(containerId, plan);
    }

    private static void requireProgram(String program) {
        if (!FakeProgram.exists(program)) {
            var missing = Explained.of(Code.COMMAND_NOT_FOUND, program, "`" + program + "` not found in $PATH");
            throw new RuntimeFailure(Kind.INVALID, missing, null);
        }
    }

    @Override
    public RunningCommand begin(String containerId, ExecCommand command, boolean withInput) {
        return locked(() -> {
            record("begin", "begin " + containerId);
            if (known(containerId).phase != Phase.RUNNING) {
                throw new RuntimeFailure(Kind.NOT_FOUND, "container " + containerId + " is not running");
            }
            requireProgram(command.args().getFirst());
            FakeCommand started = new FakeCommand(command, maxCommandWait);
            startedCommands.add(started);
            return started;
        });
    }

    /** Waits for later commands time out after this, so that what a caller does between two waits happens sooner. */
    public void limitCommandWaits(Duration limit) {
        maxCommandWait = limit;
    }

    /** Every command that was started, oldest first. */
    public List<FakeCommand> startedCommands() {
        return locked(() -> List.copyOf(startedCommands));
    }

    @Override
    public List<ContainerSummary> list() {
        var all = locked(
                () -> containers.values().stream().map(FakeRuntime::summary).toList());
        return all.stream()
                .map(one -> !unanswered.remove(one.id())
                        ? one
                        : new ContainerSummary(
                                one.id(),
                                one.labels(),
                                one.imageName(),
                                one.createdAt(),
                                ContainerSummary.Phase.RUNNING,
                                0,
                                Optional.empty()))
                .toList();
    }

    /** The next list shows the container as running, as containerd does if its shim does not answer in time. */
    public void leaveUnanswered(String containerId) {
        unanswered.add(containerId);
    }

    @Override
    public Optional<ContainerSummary> find(String containerId) {
        return locked(() -> Optional.ofNullable(containers.get(containerId)).map(FakeRuntime::summary));
    }

    private static ContainerSummary summary(Container container) {
        ContainerPlan plan = container.plan;
        return new ContainerSummary(
                plan.id(),
                plan.labels(),
                plan.image().name(),
                container.createdAt,
                container.phase,
                container.pid,
                container.exit);
    }

    @Override
    public Optional<ContainerStats> stats(String containerId) {
        return locked(() -> Optional.ofNullable(containers.get(containerId))
                .filter(each -> each.phase == Phase.RUNNING)
                .map(each -> new ContainerStats(
                        Duration.ofMillis(10),
                        new ContainerStats.CpuDetails(
                                Duration.ofMillis(7), Duration.ofMillis(3), 5, 2, Duration.ofMillis(1)),
                        1 << 20,
                        each.plan.resources().getLimits().getMemoryBytes(),
                        1,
                        each.plan.resources().getLimits().getPids(),
                        List.of(new ContainerStats.DiskTraffic(8, 0, 4096, 512)))));
    }

    @Override
    public List<Integer> processes(String containerId) {
        return find(containerId).filter(each -> each.pid() > 0).map(ContainerSummary::pid).stream()
                .toList();
    }

    @Override
    public void resize(String containerId, ExecCommand.Screen screen) {
        locked(() -> {
            record("resize", "resize " + containerId + " " + screen.rows() + " " + screen.columns());
            return known(containerId);
        });
    }

    @Override
    public ContainerDisk disk(String containerId) {
        return new ContainerDisk(Path.of("nowhere/written"), List.of(Path.of("nowhere/image")));
    }

    @Override
    public ContainerDisk.Size size(String containerId) {
        return new ContainerDisk.Size(1000, 5_000_000);
    }

    @Override
    public void pause(String containerId) {
        locked(() -> known(containerId).phase = Phase.PAUSED);
    }

    @Override
    public void resume(String containerId) {
        locked(() -> {
            record("resume", "resume " + containerId);
            var container = known(containerId);
            if (container.phase != Phase.PAUSED) {
                throw new RuntimeFailure(RuntimeFailure.Kind.INVALID, "container " + containerId + " is not paused");
            }
            container.phase = Phase.RUNNING;
            return null;
        });
    }

    @Override
    public void close() {}
}
