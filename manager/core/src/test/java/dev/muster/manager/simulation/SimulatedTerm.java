package dev.muster.manager.simulation;

import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.LoopDriver;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.Proposer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The loops of one leadership in every simulation, with their real drivers. Stands in for the threads of {@code
 * LeaderTerm}: the loops either take turns in the caller's thread, or run as if each had a thread of its own. Not
 * thread-safe.
 */
public final class SimulatedTerm {
    /** Turns at one instant: more means that loops undo each other's work. */
    private static final int MAX_TURNS = 20_000;

    /** As in the product: how long a loop waits at most before it looks at its clock again. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private final InstantSource clock;
    private final List<Runner> runners;
    private boolean closed;

    /** The simulated threads of a host. */
    public interface Threads {
        /** After the moment that a thread takes to run when it is woken. */
        void soon(Runnable action);

        void after(Duration delay, Runnable action);

        /** Begins something that may wait. */
        void forkNow(String what, Runnable body);
    }

    public SimulatedTerm(
            List<ControlLoop> loops,
            ClusterStates states,
            Proposer proposer,
            InstantSource clock,
            SplittableRandom random) {
        this.clock = clock;
        this.runners = loops.stream()
                .map(loop -> new Runner(new LoopDriver(loop, states, proposer, clock, random.split())))
                .toList();
    }

    /**
     * Lets the loops and the rest of the cluster take turns, until none of them has anything to do at this instant.
     *
     * @param afterLoop gets the name of each loop that has had its turn
     * @param rest returns whether it has done anything
     * @param afterTurn runs after each turn of all in which something has happened
     */
    public void settle(Consumer<String> afterLoop, BooleanSupplier rest, Runnable afterTurn) {
        for (int turns = 0; turns <= MAX_TURNS; turns++) {
            boolean acted = false;
            for (var runner : runners) {
                acted |= runner.driver.step();
                afterLoop.accept(runner.driver.loop().name());
            }
            acted |= rest.getAsBoolean();
            if (!acted) {
                return;
            }
            afterTurn.run();
        }
        throw new AssertionError("the loops do not come to rest at " + clock.instant());
    }

    /** When a loop is due if nothing changes. */
    public Optional<Instant> nextWakeup() {
        return runners.stream()
                .flatMap(runner -> runner.driver.nextWakeup().stream())
                .min(Instant::compareTo);
    }

    /** Lets each loop run on a thread of its own whenever it is due. Call it again after each change of the state. */
    public void wake(Threads threads) {
        runners.forEach(runner -> runner.plan(threads));
    }

    /** Whether no loop is in the middle of a pass. */
    public boolean idle() {
        return runners.stream().noneMatch(runner -> runner.busy);
    }

    /** No further pass begins. */
    public void close() {
        closed = true;
        runners.forEach(runner -> runner.driver.close());
    }

    /** A loop as its thread runs it. */
    private final class Runner {
        private final LoopDriver driver;
        private boolean busy;
        private long plans;

        private Runner(LoopDriver driver) {
            this.driver = driver;
        }

        private void plan(Threads threads) {
            if (closed || busy) {
                return;
            }
            long plan = ++plans;
            if (driver.due()) {
                threads.soon(() -> run(threads, plan));
            } else {
                var wait =
                        driver.nextWakeup().map(at -> until(at).plusMillis(1)).orElse(MAX_WAIT);
                threads.after(wait.compareTo(MAX_WAIT) < 0 ? wait : MAX_WAIT, () -> run(threads, plan));
            }
        }

        private void run(Threads threads, long plan) {
            if (closed || busy || plan != plans) {
                return;
            }
            if (!driver.due()) {
                plan(threads);
                return;
            }
            busy = true;
            threads.after(Duration.ZERO, () -> pass(threads));
        }

        /** Most passes propose nothing, and need no fiber. */
        private void pass(Threads threads) {
            var changeSets = driver.decide();
            if (changeSets.isEmpty()) {
                passed(threads);
            } else {
                threads.forkNow(driver.loop().name(), () -> {
                    driver.propose(changeSets);
                    passed(threads);
                });
            }
        }

        private void passed(Threads threads) {
            busy = false;
            threads.after(Duration.ZERO, () -> plan(threads));
        }

        private Duration until(Instant at) {
            // A loop that has never been rejected has no time before which it must not run.
            var wait = at.equals(Instant.MIN) ? Duration.ZERO : Duration.between(clock.instant(), at);
            return wait.isNegative() ? Duration.ZERO : wait;
        }
    }
}
