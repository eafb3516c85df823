package dev.muster.manager.simulation.faults;

import dev.muster.manager.simulation.SimulatedTerm;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A machine with one Muster process. The actions that the process schedules run while it lives, late if it is
 * suspended, and never after it has died. The wall clock may be set; the monotonic clock only advances.
 */
final class Host implements SimulatedTerm.Threads {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** The monotonic clocks of hosts have nothing to do with each other. */
    private static final long CLOCK_SPREAD = Duration.ofDays(100).toNanos();

    /** How long a thread may take to run when it is woken. */
    private static final Duration WAKING = Duration.ofMillis(3);

    private final String name;
    private final Timeline timeline;
    private final Fibers fibers;
    private final SplittableRandom random;
    private final long clockBegin;
    private final List<Fibers.Fiber> running = new ArrayList<>();
    private final Deque<Runnable> late = new ArrayDeque<>();
    private Duration clockError = Duration.ZERO;
    private boolean up = true;
    private boolean suspended;
    private long life;

    Host(String name, Timeline timeline, Fibers fibers, SplittableRandom random) {
        this.name = name;
        this.timeline = timeline;
        this.fibers = fibers;
        this.random = random;
        this.clockBegin = random.nextLong(CLOCK_SPREAD);
    }

    String name() {
        return name;
    }

    SplittableRandom random() {
        return random;
    }

    Fibers fibers() {
        return fibers;
    }

    boolean up() {
        return up;
    }

    boolean suspended() {
        return suspended;
    }

    /** Whether it can do something at this moment. */
    boolean awake() {
        return up && !suspended;
    }

    Instant wallClock() {
        return START.plusNanos(timeline.nanos()).plus(clockError);
    }

    long nanoTime() {
        return clockBegin + timeline.nanos();
    }

    void setClock(Duration error) {
        clockError = error;
    }

    @Override
    public void soon(Runnable action) {
        afterAtMost(WAKING, action);
    }

    @Override
    public void after(Duration delay, Runnable action) {
        long asked = life;
        timeline.after(delay, () -> run(asked, action));
    }

    /** A random duration between zero and this. */
    void afterAtMost(Duration delay, Runnable action) {
        after(Duration.ofNanos(random.nextLong(delay.toNanos() + 1)), action);
    }

    void every(Duration period, Runnable action) {
        after(period, () -> {
            action.run();
            every(period, action);
        });
    }

    /** Runs something that may wait. */
    void fork(String what, Runnable body) {
        after(Duration.ZERO, () -> forkNow(what, body));
    }

    /** The same without a delay. Not from inside a fiber. */
    @Override
    public void forkNow(String what, Runnable body) {
        running.removeIf(Fibers.Fiber::ended);
        running.add(fibers.start(name + " " + what, body));
    }

    private void run(long asked, Runnable action) {
        if (asked != life || !up) {
            return;
        }
        if (suspended) {
            late.add(() -> run(asked, action));
        } else {
            action.run();
        }
    }

    /** Kills the process; what it had on disk is there when it is started again. */
    void kill() {
        up = false;
        suspended = false;
        life++;
        late.clear();
        running.forEach(Fibers.Fiber::kill);
        running.clear();
    }

    void start() {
        up = true;
    }

    void suspend() {
        suspended = true;
    }

    void resume() {
        suspended = false;
        while (!late.isEmpty()) {
            timeline.soon(late.removeFirst());
        }
    }
}
