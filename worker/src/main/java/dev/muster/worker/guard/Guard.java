package dev.muster.worker.guard;

import dev.muster.api.GuardReport;
import dev.muster.api.Task;
import dev.muster.api.TaskFence;
import dev.muster.api.WitnessList;
import dev.muster.api.service.TaskStates;
import dev.muster.host.StateLock;
import dev.muster.worker.runtime.containerd.GuardedCgroup;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Supervises the guard of one task on a thread of its own, and does its work while none runs. Closing leaves the guard
 * as it is. Thread-safe.
 */
final class Guard {
    private static final Logger LOG = System.getLogger(Guard.class.getName());

    /** Half of the guard's round, so no freeze is missed. */
    static final Duration POLL = Duration.ofMillis(250);

    /** After this time without a new state the guard is replaced, and after the same again managers are told. That is within a lease. */
    private static final Duration STALE = Duration.ofSeconds(4);

    /** An overloaded host may take this long to start a program. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration START_PAUSE = Duration.ofSeconds(2);

    private final Guards host;
    private final GuardedCgroup cgroup;
    private final GuardProcess process;
    private final AtomicLong freezes = new AtomicLong();
    private final StateLock lock = new StateLock();
    private final Thread thread = Thread.ofVirtual().name("guard").unstarted(this::run);

    private volatile Task task;
    private volatile boolean abandoned;
    private volatile boolean closed;
    private volatile Optional<GuardReport> report = Optional.empty();

    // Used only by the thread. Times are uptimes.
    private Duration started = START_TIMEOUT.negated();
    private Optional<Duration> failingSince = Optional.empty();
    private String failure = "";
    private boolean frozen;
    private boolean killed;

    Guard(Guards host, GuardedCgroup cgroup, GuardProcess process, Task task) {
        this.host = host;
        this.cgroup = cgroup;
        this.process = process;
        this.task = task;
    }

    void start() {
        thread.start();
    }

    /** The lease of a task that is over for the managers stays as it was: its successor may run. */
    void assign(Task next) {
        lock.update(() -> {
            task = isOver(next) ? next.toBuilder().setLease(task.getLease()).build() : next;
            abandoned = false;
        });
    }

    private static boolean isOver(Task task) {
        return isReplaced(task) || TaskStates.ended(task);
    }

    private static boolean isReplaced(Task task) {
        return task.getFence().getState() != TaskFence.State.PENDING && TaskStates.stopRequested(task);
    }

    void abandon() {
        lock.update(() -> abandoned = true);
    }

    Optional<GuardReport> report() {
        return report;
    }

    void noteFreeze() {
        freezes.incrementAndGet();
    }

    /** Grows whenever it is seen frozen. */
    long freezes() {
        return freezes.get();
    }

    /** Whether the task is frozen, or is about to be. */
    boolean holds() {
        return cgroup.isFrozen() || (!cgroup.isBypassed() && hasLapsed(GuardState.uptime(), process.state()));
    }

    private Optional<WitnessList> list() {
        return task.getLease().getListsList().reversed().stream().findFirst();
    }

    private boolean isEnforced() {
        return list().filter(WitnessList::getEnforced).isPresent();
    }

    private boolean hasLapsed(Duration now, Optional<GuardState> state) {
        return isEnforced()
                && state.filter(last -> last.until().compareTo(now) > 0).isEmpty();
    }

    private void run() {
        try {
            while (!closed) {
                var seen = task;
                boolean wasAbandoned = abandoned;
                pass();
                lock.await(() -> closed || abandoned != wasAbandoned || !task.equals(seen), POLL);
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "interrupted");
        }
    }

    private void pass() {
        var current = task;
        boolean over = isOver(current);
        // Managers take the lease from a task that they have given up.
        boolean needsNoThaw = over || abandoned || (TaskStates.stopRequested(current) && !current.hasLease());
        if ((isReplaced(current) || (needsNoThaw && cgroup.isFrozen())) && cgroup.kill() && !killed) {
            killed = true;
            LOG.log(Level.INFO, "{0} is killed without a grace period: another may have its place", name());
        }
        var list = current.getLease().getListsList().reversed().stream().findFirst();
        if (cgroup.isBypassed()) {
            publish(list.map(_ -> problem("its container has no parent cgroup, which a guard needs. Restart it with"
                    + " 'muster service update --force " + current.getServiceName() + "'")));
            return;
        }
        if (list.isPresent()) {
            supervise(list.get(), over);
        } else if (!over) {
            attempt(process::remove);
            standIn(false);
            publish(Optional.empty());
        }
        logFreeze();
    }

    private void supervise(WitnessList list, boolean over) {
        // The clock first: a pause of this thread must not make the state look old.
        var now = GuardState.uptime();
        var state = process.state();
        boolean ordered = attempt(() -> {
            cgroup.create();
            process.order(list);
        });
        boolean fresh = state.filter(last -> isWithin(STALE, last.at(), now)).isPresent();
        boolean runs = process.pid().isPresent();
        var namespace = host.namespace();
        boolean starting = isWithin(START_TIMEOUT, started, now) && !hasWritten(state);
        boolean works = ordered
                && runs
                && (starting || (fresh && namespace.filter(process::runsOutside).isEmpty()));
        if (runs && !works) {
            // A task without witnesses may have lost the namespace of leases, which is no fault.
            LOG.log(
                    list.getEnforced() ? Level.WARNING : Level.DEBUG,
                    "the guard of {0} does not work any more: it is replaced",
                    name());
            attempt(process::kill);
        }
        if (!works || !fresh) {
            if (list.getEnforced() ? hasLapsed(now, process.state()) : !over) {
                standIn(list.getEnforced());
            }
        }
        if (ordered && !works && !isWithin(START_PAUSE, started, now)) {
            launch(namespace, now);
        }
        failingSince = works && fresh ? Optional.empty() : failingSince.or(() -> Optional.of(now));
        if (failingSince.filter(since -> !isWithin(STALE, since, now)).isPresent()) {
            publish(Optional.of(problem("its guard cannot run: " + failure)));
        } else {
            publish(state.map(last -> last.report(task.getLease())));
        }
    }

    private boolean hasWritten(Optional<GuardState> state) {
        return state.filter(last -> last.at().compareTo(started) > 0).isPresent();
    }

    private static boolean isWithin(Duration limit, Duration since, Duration now) {
        return now.minus(since).compareTo(limit) < 0;
    }

    private void launch(Optional<Path> namespace, Duration now) {
        if (namespace.isEmpty()) {
            failure = "the network for leases is not set up";
            return;
        }
        failure = process.lastError().orElse("it does not start");
        started = now;
        attempt(() -> process.start(host.script(), namespace.get(), host.lease()));
    }

    /** Does what the guard would do. */
    private void standIn(boolean freeze) {
        if (cgroup.exists() && (freeze || cgroup.isFrozen())) {
            attempt(() -> cgroup.setFrozen(freeze));
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private boolean attempt(Step step) {
        try {
            step.run();
            return true;
        } catch (IOException e) {
            failure = String.valueOf(e.getMessage());
            return false;
        }
    }

    private static GuardReport problem(String why) {
        return GuardReport.newBuilder().setProblem(why).build();
    }

    private void publish(Optional<GuardReport> next) {
        if (!next.equals(report)) {
            next.map(GuardReport::getProblem)
                    .filter(why -> !why.isEmpty())
                    .ifPresent(why -> LOG.log(Level.WARNING, "{0} cannot fail over: {1}", name(), why));
            report = next;
            host.changed();
        }
    }

    private String name() {
        return "task " + task.getId() + " of " + task.getServiceName();
    }

    private void logFreeze() {
        // After a reboot, the cgroup of a task that is dead is frozen too.
        if (cgroup.isFrozen() == frozen || !(frozen || cgroup.hasProcesses())) {
            return;
        }
        frozen = !frozen;
        if (frozen) {
            noteFreeze();
            var why = failingSince.isPresent() ? "no guard has renewed it" : "its witnesses do not answer";
            LOG.log(Level.WARNING, "{0} is frozen: its lease has run out, because {1}", name(), why);
        } else if (!killed) {
            var why = isEnforced() ? "its witnesses answer again" : "the managers no longer enforce its lease";
            LOG.log(Level.INFO, "{0} is thawed: {1}", name(), why);
        }
    }

    /** Returns when the thread has ended. Each of its steps has a time limit. */
    void close() {
        lock.update(() -> closed = true);
        boolean interrupted = Thread.interrupted();
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
