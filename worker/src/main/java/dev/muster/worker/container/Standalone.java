package dev.muster.worker.container;

import dev.muster.api.StandaloneContainer;
import dev.muster.api.StandaloneContainer.Phase;
import dev.muster.api.Timestamps;
import dev.muster.api.container.Signals;
import dev.muster.host.Sleep;
import dev.muster.host.StateLock;
import dev.muster.host.StateLock.Held;
import dev.muster.worker.health.HealthWatch;
import dev.muster.worker.journal.JournalFailure;
import dev.muster.worker.log.LogFailure;
import dev.muster.worker.log.OutputTap;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.task.StopOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The life cycle of one stand-alone container. Users' commands come from any thread and run one at a time. Its own
 * virtual thread takes the steps that {@link StandalonePlan} decides.
 */
public final class Standalone {
    private static final System.Logger LOG = System.getLogger(Standalone.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The timeout for cleaning up a run whose processes have ended. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(1);

    private static final StopOrder KILL = new StopOrder(Optional.of("KILL"), Optional.empty());

    private final StandaloneParts parts;
    private final Standalones all;
    private final StateLock lock = new StateLock();
    private volatile Optional<Thread> thread = Optional.empty();

    // Written under the lock.
    private volatile StandaloneState state;
    private volatile Optional<HealthWatch> health = Optional.empty();

    Standalone(StandaloneParts parts, Standalones all, StandaloneContainer recorded) {
        this.parts = parts;
        this.all = all;
        this.state = StandaloneState.of(recorded);
    }

    public StandaloneContainer now() {
        return state.container();
    }

    Optional<HealthWatch> health() {
        return health;
    }

    StandaloneWork work() {
        return new StandaloneWork(parts, now());
    }

    /** Releasing it wakes the threads that wait for a change. */
    private Held lock() throws InterruptedException {
        var held = lock.holdInterruptibly();
        return () -> {
            lock.signalAll();
            held.close();
        };
    }

    /** Locks the container for a change. Fails if the container is gone. */
    Held lockExisting() throws InterruptedException {
        var held = lock();
        if (state.removed()) {
            held.close();
            throw Containers.none(work().id());
        }
        return held;
    }

    /** The caller holds the lock. Nothing changes if the write to disk fails. */
    void save(StandaloneContainer.Builder next) {
        parts.records().save(next.build());
        state = state.with(next);
    }

    /** Like save, but takes effect on a full disk too, because users remove containers to free space. */
    private void saveOrWarn(StandaloneState next) {
        state = next;
        try {
            parts.records().save(now());
        } catch (JournalFailure e) {
            warn(e);
        }
    }

    private void warn(RuntimeException e) {
        LOG.log(
                System.Logger.Level.WARNING,
                "container {0}: {1}",
                now().getSpec().getName(),
                e.getMessage());
    }

    /** Starts its thread. */
    void begin() {
        if (state.runs()) {
            work().adopt();
            watchHealth();
            if (StandaloneRules.hasOwnNetwork(now().getSpec())) {
                Thread.ofVirtual().name("relink-" + now().getKey()).start(this::restoreLinks);
            }
        }
        thread = Optional.of(
                Thread.ofVirtual().name("container-" + now().getKey()).start(this::runSteps));
    }

    /** An earlier process may have ended after it changed the container's links, and before it recorded that. */
    private void restoreLinks() {
        try {
            parts.node().networks().awaitTables();
            try (var _ = lock()) {
                if (state.runs()) {
                    work().steps().relink();
                }
            }
        } catch (RuntimeException e) {
            warn(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends its thread; the container keeps running. */
    void close() {
        thread.ifPresent(Thread::interrupt);
    }

    private void runSteps() {
        try {
            boolean more = true;
            while (more) {
                try {
                    more = step();
                } catch (RuntimeException e) {
                    warn(e);
                    Sleep.interruptibly(PAUSE);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the step that is due, or waits for one. False when the container is gone. */
    private boolean step() throws InterruptedException {
        StandalonePlan.Step step;
        try (var _ = lock()) {
            step = StandalonePlan.decide(state);
            switch (step) {
                case StandalonePlan.Await idle ->
                    lock.await(() -> !StandalonePlan.decide(state).equals(idle));
                case StandalonePlan.Restart(var delay) -> restartByPolicy(delay);
                case StandalonePlan.Remove(var afterOutput) -> autoRemove(afterOutput);
                case StandalonePlan.AwaitExit _, StandalonePlan.Done _ -> {}
            }
        }
        // Without the lock, so that users' commands can end the run.
        if (step instanceof StandalonePlan.AwaitExit) {
            conclude(work().awaitExit());
        }
        return !(step instanceof StandalonePlan.Done);
    }

    private void autoRemove(boolean afterOutput) throws InterruptedException {
        if (afterOutput && !work().output().finish()) {
            lock.await(() -> state.removed(), PAUSE);
        } else {
            remove(false, true);
        }
    }

    private void restartByPolicy(Duration delay) throws InterruptedException {
        if (!lock.await(() -> now().getPhase() != Phase.RESTARTING, delay)) {
            state = state.startedByPolicy();
            launch(true);
        }
    }

    private void launch(boolean byPolicy) throws InterruptedException {
        save(now().toBuilder().setRuns(now().getRuns() + 1));
        try {
            // Record it before the start, so that the next daemon cannot miss a running container.
            var running = work().prepare().toBuilder()
                    .setPhase(Phase.RUNNING)
                    .setStartedAt(Timestamps.of(parts.node().clock().instant()));
            parts.records().save(running.build());
            work().steps().start();
            state = state.with(running);
        } catch (RuntimeException e) {
            saveOrWarn(state.failedToStart(
                    String.valueOf(e.getMessage()),
                    byPolicy,
                    parts.node().clock().instant()));
            work().release();
            throw e;
        }
        work().networks().keepAttachments();
        work().events().started();
        watchHealth();
    }

    private void watchHealth() {
        health = work().watchHealth(result -> work().events().health(result));
    }

    private void conclude(ContainerExit exit) throws InterruptedException {
        try (var _ = lock()) {
            health.ifPresent(HealthWatch::close);
            health = Optional.empty();
            work().release();
            try {
                var _ = work().output().finish();
            } catch (LogFailure e) {
                warn(e);
            }
            saveOrWarn(state.exited(exit, parts.node().clock().instant()));
            work().events().died(exit);
        }
    }

    /** False if the container is already running. */
    public boolean start() throws InterruptedException {
        try (var _ = lockExisting()) {
            if (state.runs()) {
                return false;
            }
            state = state.startedByUser();
            launch(false);
            return true;
        }
    }

    /** Returns when the container has ended; false if it was not running. Its policy does not restart it. */
    public boolean stop(StopOrder how) throws InterruptedException {
        long seen;
        try (var _ = lockExisting()) {
            if (now().getPhase() == Phase.RESTING) {
                return false;
            }
            saveOrWarn(state.stoppedByUser());
            if (!state.runs()) {
                return true;
            }
            seen = state.exits();
        }
        // Without the lock, so that a kill can cut the grace period short.
        work().steps().stop(how);
        try (var _ = lock()) {
            if (!lock.await(() -> state.exits() > seen, CLEANUP_TIMEOUT)) {
                throw ContainerFailure.conflict(
                        "the container has exited, but cannot be cleaned up: see the log of musterd");
            }
        }
        return true;
    }

    /** False if the container is not running. After KILL or its stop signal, its policy does not restart it. */
    boolean signal(int number) throws InterruptedException {
        if (number == Signals.SIGKILL) {
            return stop(KILL);
        }
        try (var _ = lockExisting()) {
            if (state.runs() && number == Signals.number(now().getContainer().getStopSignal())) {
                saveOrWarn(state.stoppedByUser());
            }
            return state.runs() && parts.node().runtime().kill(work().id(), number, false);
        }
    }

    public void restart(StopOrder how) throws InterruptedException {
        try (var _ = lockExisting()) {
            state = state.plusUserRestarts(1);
        }
        try {
            stop(how);
            start();
        } finally {
            try (var _ = lock()) {
                state = state.plusUserRestarts(-1);
            }
        }
    }

    /** Removes the container, its files and its log; optionally also anonymous volumes that no other container uses. */
    public void remove(boolean force, boolean volumes) throws InterruptedException {
        if (force) {
            stop(KILL);
        }
        try (var _ = lock()) {
            if (now().getPhase() != Phase.RESTING) {
                throw ContainerFailure.conflict(
                        "cannot remove container \"/" + now().getSpec().getName()
                                + "\": container is running: stop the container before removing or force remove");
            }
            if (!state.removed()) {
                boolean withVolumes = volumes || now().getSpec().getAutoRemove();
                work().steps().erase(name -> withVolumes && all.isLastUser(name));
                parts.records().delete(now());
                state = state.asRemoved();
                all.forget(this);
                work().events().publish("destroy");
            }
        }
    }

    /** A registered wait for a condition. Returns the last exit code. */
    public interface Wait {
        int exitCode() throws InterruptedException;
    }

    /** Registers a wait that starts with this call. The conditions are those of Docker's API. */
    public Wait until(String condition) {
        var earlier = state;
        return () -> {
            try (var _ = lock()) {
                lock.await(() -> state.satisfies(condition, earlier));
                return state.exitCode();
            }
        };
    }

    /** The container's output until the end of this run, or of the next run if it is not running. */
    public OutputTap output() throws InterruptedException {
        try (var _ = lockExisting()) {
            return work().output().tap();
        }
    }

    /** Waits until the container runs, and returns the pipe to its standard input. */
    public Path input() throws InterruptedException {
        try (var _ = lockExisting()) {
            lock.await(() -> state.removed() || state.runs());
            var id = work().id();
            return parts.restartable()
                    .input(id)
                    .or(() -> parts.node().runtime().find(id).map(found -> Path.of("/proc/" + found.pid() + "/fd/0")))
                    .orElseThrow(() -> Containers.none(id));
        }
    }

    /** If the input is set to end with a client, it now ends when the client that opened it closes it. */
    public void endInput() {
        parts.restartable().endInput(work().id());
    }
}
