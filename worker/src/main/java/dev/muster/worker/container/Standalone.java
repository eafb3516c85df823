package dev.muster.worker.container;

import dev.muster.api.ContainerStatus;
import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneContainer.Phase;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.Timestamps;
import dev.muster.api.container.Signals;
import dev.muster.worker.health.HealthWatch;
import dev.muster.worker.journal.JournalFailure;
import dev.muster.worker.log.LogFailure;
import dev.muster.worker.log.OutputTap;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.task.StopOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The life cycle of one stand-alone container. Users' commands come from any thread and run one at a time. Its own
 * virtual thread notices the end of a run, and starts the next one if the restart policy says so.
 */
public final class Standalone {
    private static final System.Logger LOG = System.getLogger(Standalone.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The timeout for cleaning up a run whose processes have ended. */
    private static final Duration CLEARING = Duration.ofMinutes(1);

    private static final int NOT_STARTED = 128;
    private static final StopOrder KILL = new StopOrder(Optional.of("KILL"), Optional.empty());

    private final StandaloneParts parts;
    private final Standalones all;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile Optional<Thread> keeper = Optional.empty();

    // Written under the lock.
    private volatile StandaloneContainer now;
    private volatile Optional<HealthWatch> health = Optional.empty();
    private volatile long ends;
    private int lastExitCode;
    private Duration delay = Duration.ZERO;
    private int restartOrders;
    private boolean removed;

    Standalone(StandaloneParts parts, Standalones all, StandaloneContainer recorded) {
        this.parts = parts;
        this.all = all;
        this.now = recorded;
        this.lastExitCode = recorded.getStatus().getContainer().getExitCode();
    }

    public StandaloneContainer now() {
        return now;
    }

    Optional<HealthWatch> health() {
        return health;
    }

    StandaloneWork work() {
        return new StandaloneWork(parts, now);
    }

    private boolean runs() {
        return now.getPhase() == Phase.RUNNING;
    }

    /** Exclusive permission to change the container, held until closed. */
    interface Turn extends AutoCloseable {
        @Override
        void close();
    }

    private Turn lock() throws InterruptedException {
        lock.lockInterruptibly();
        return () -> {
            changed.signalAll();
            lock.unlock();
        };
    }

    /** Fails if the container is gone. */
    Turn turn() throws InterruptedException {
        var turn = lock();
        if (removed) {
            turn.close();
            throw Containers.none(work().id());
        }
        return turn;
    }

    /** The caller holds a turn. Nothing changes if the write to disk fails. */
    void save(StandaloneContainer.Builder next) {
        parts.records().save(next.build());
        now = next.build();
    }

    /** Like save, but takes effect on a full disk too, because users remove containers to free space. */
    private void note(StandaloneContainer.Builder next) {
        now = next.build();
        try {
            parts.records().save(now);
        } catch (JournalFailure e) {
            complain(e);
        }
    }

    private void complain(RuntimeException e) {
        LOG.log(System.Logger.Level.WARNING, "container {0}: {1}", now.getSpec().getName(), e.getMessage());
    }

    /** Starts its thread. */
    void begin() {
        if (runs()) {
            work().adopt();
            watchHealth();
        }
        keeper =
                Optional.of(Thread.ofVirtual().name("container-" + now.getKey()).start(this::keep));
    }

    /** Ends its thread; the container keeps running. */
    void close() {
        keeper.ifPresent(Thread::interrupt);
    }

    private void keep() {
        try {
            boolean more = true;
            while (more) {
                try {
                    more = step();
                } catch (RuntimeException e) {
                    complain(e);
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the step that is due, or waits for one. False when the container is gone. */
    private boolean step() throws InterruptedException {
        try (var _ = lock()) {
            while (!removed && now.getPhase() == Phase.RESTING && !isSpent()) {
                changed.await();
            }
            if (removed) {
                return false;
            }
            if (now.getPhase() == Phase.RESTARTING) {
                restartByPolicy();
                return true;
            }
            if (!runs()) {
                // An attached client gets all output first.
                if (now.hasStartedAt() && !work().output().finish()) {
                    var _ = await(() -> removed, PAUSE);
                } else {
                    remove(false, true);
                }
                return true;
            }
        }
        conclude(work().awaitExit());
        return true;
    }

    private boolean isSpent() {
        return now.getSpec().getAutoRemove() && now.getRuns() > 0 && restartOrders == 0;
    }

    private boolean await(BooleanSupplier condition, Duration atMost) throws InterruptedException {
        long left = TimeUnit.NANOSECONDS.convert(atMost);
        while (left > 0 && !condition.getAsBoolean()) {
            left = changed.awaitNanos(left);
        }
        return condition.getAsBoolean();
    }

    private void restartByPolicy() throws InterruptedException {
        if (!await(() -> now.getPhase() != Phase.RESTARTING, delay)) {
            now = now.toBuilder().setRestartCount(now.getRestartCount() + 1).build();
            launch(true);
        }
    }

    private void launch(boolean byPolicy) throws InterruptedException {
        save(now.toBuilder().setRuns(now.getRuns() + 1));
        var before = now;
        try {
            // Record it before the start, so that the next daemon cannot miss a running container.
            var running = work().prepare().toBuilder()
                    .setPhase(Phase.RUNNING)
                    .setStartedAt(Timestamps.of(parts.node().clock().instant()))
                    .build();
            parts.records().save(running);
            parts.node().runtime().start(work().id());
            now = running;
        } catch (RuntimeException e) {
            delay = Restarts.delay(delay, Duration.ZERO);
            rest(
                    new ContainerExit(NOT_STARTED, Instant.EPOCH, false),
                    String.valueOf(e.getMessage()),
                    byPolicy && Restarts.after(before, NOT_STARTED));
            work().release();
            throw e;
        }
        work().holdPlaces();
        work().events().started();
        watchHealth();
    }

    private void watchHealth() {
        health = work().watchHealth(state -> work().events().health(state));
    }

    private void conclude(ContainerExit exit) throws InterruptedException {
        try (var _ = lock()) {
            health.ifPresent(HealthWatch::close);
            health = Optional.empty();
            work().release();
            try {
                var _ = work().output().finish();
            } catch (LogFailure e) {
                complain(e);
            }
            delay = Restarts.delay(delay, Duration.between(Timestamps.instant(now.getStartedAt()), exit.exitedAt()));
            rest(exit, "", Restarts.after(now, exit.exitCode()));
            work().events().died(exit);
        }
    }

    private void rest(ContainerExit exit, String error, boolean again) {
        var status = TaskStatus.newBuilder()
                .setState(error.isEmpty() ? TaskState.TASK_COMPLETE : TaskState.TASK_REJECTED)
                .setErr(error)
                .setTimestamp(Timestamps.of(
                        exit.exitedAt().equals(Instant.EPOCH)
                                ? parts.node().clock().instant()
                                : exit.exitedAt()))
                .setContainer(ContainerStatus.newBuilder()
                        .setExitCode(exit.exitCode())
                        .setOomKilled(exit.oomKilled()));
        note(now.toBuilder()
                .setPhase(again ? Phase.RESTARTING : Phase.RESTING)
                .clearPlaces()
                .setStatus(status));
        lastExitCode = exit.exitCode();
        ends = Math.incrementExact(ends);
    }

    /** False if the container is already running. */
    public boolean start() throws InterruptedException {
        try (var _ = turn()) {
            if (runs()) {
                return false;
            }
            now = now.toBuilder().setStopped(false).clearRestartCount().build();
            delay = Duration.ZERO;
            launch(false);
            return true;
        }
    }

    /** Returns when the container has ended; false if it was not running. Its policy does not restart it. */
    public boolean stop(StopOrder how) throws InterruptedException {
        long seen;
        try (var _ = turn()) {
            if (now.getPhase() == Phase.RESTING) {
                return false;
            }
            note(now.toBuilder().setStopped(true).setPhase(runs() ? Phase.RUNNING : Phase.RESTING));
            if (!runs()) {
                return true;
            }
            seen = ends;
        }
        // Without holding a turn, so that a kill can cut the grace period short.
        work().steps().stop(how);
        try (var _ = lock()) {
            if (!await(() -> ends > seen, CLEARING)) {
                throw ContainerFailure.conflict(
                        "the container has ended, but cannot be cleaned up: see the log of musterd");
            }
        }
        return true;
    }

    /** False if the container is not running. After KILL or its stop signal, its policy does not restart it. */
    boolean signal(int number) throws InterruptedException {
        if (number == Signals.SIGKILL) {
            return stop(KILL);
        }
        try (var _ = turn()) {
            if (runs() && number == Signals.number(now.getContainer().getStopSignal())) {
                note(now.toBuilder().setStopped(true));
            }
            return runs() && parts.node().runtime().kill(work().id(), number, false);
        }
    }

    public void restart(StopOrder how) throws InterruptedException {
        try (var _ = turn()) {
            restartOrders++;
        }
        try {
            stop(how);
            start();
        } finally {
            try (var _ = lock()) {
                restartOrders--;
            }
        }
    }

    /** Removes the container, its files and its log; optionally also anonymous volumes that no other container uses. */
    public void remove(boolean force, boolean volumes) throws InterruptedException {
        if (force) {
            stop(KILL);
        }
        try (var _ = lock()) {
            if (now.getPhase() != Phase.RESTING) {
                throw ContainerFailure.conflict(
                        "cannot remove container \"/" + now.getSpec().getName()
                                + "\": container is running: stop the container before removing or force remove");
            }
            if (!removed) {
                boolean withVolumes = volumes || now.getSpec().getAutoRemove();
                work().steps().erase(name -> withVolumes && all.isLastUser(name));
                parts.records().delete(now.getKey());
                removed = true;
                all.forget(this);
                work().events().tell("destroy");
            }
        }
    }

    /** A registered wait for a condition. Returns the last exit code. */
    public interface Wait {
        int exitCode() throws InterruptedException;
    }

    /** Registers a wait that starts with this call. The conditions are those of Docker's API. */
    public Wait until(String condition) {
        long seen = ends;
        BooleanSupplier over = () -> removed
                || switch (condition) {
                    case "removed" -> false;
                    case "next-exit" -> ends > seen;
                    default -> ends > seen || !runs();
                };
        return () -> {
            try (var _ = lock()) {
                var _ = await(over, ChronoUnit.FOREVER.getDuration());
                return lastExitCode;
            }
        };
    }

    /** The container's output until the end of this run, or of the next run if it is not running. */
    public OutputTap output() throws InterruptedException {
        try (var _ = turn()) {
            return work().output().tap();
        }
    }

    /** Waits until the container runs, and returns the pipe to its standard input. */
    public Path input() throws InterruptedException {
        try (var _ = turn()) {
            var _ = await(() -> removed || runs(), ChronoUnit.FOREVER.getDuration());
            var id = work().id();
            return parts.kept()
                    .input(id)
                    .or(() -> parts.node().runtime().find(id).map(found -> Path.of("/proc/" + found.pid() + "/fd/0")))
                    .orElseThrow(() -> Containers.none(id));
        }
    }

    /** If the input is set to end with a client, it now ends when the client that opened it closes it. */
    public void endInput() {
        parts.kept().endInput(work().id());
    }
}
