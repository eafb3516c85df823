package dev.muster.worker.health;

import dev.muster.api.Durations;
import dev.muster.host.DurationText;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.RuntimeFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The checks of one container, until closed. Its fields are guarded by its monitor's lock. */
public final class HealthWatch implements AutoCloseable {
    /** The number of probes that Docker shows. */
    private static final int KEPT_PROBES = 5;

    /** A restart of containerd is over before this many probes have missed it. */
    private static final int MAX_MISSED = 3;

    static final Duration RETRY_PAUSE = Duration.ofSeconds(5);

    private static final String SHELL = "/bin/sh";
    private static final String NEEDS_SHELL =
            ", and the health check needs it, unless a stack file defines the check as test: [\"CMD\", …]";

    private final HealthMonitor monitor;
    final HealthCheck check;
    private final Prober prober;
    private final Consumer<HealthState> listener;

    /** On the monotonic clock. */
    final long startedNanos;

    private final Deque<ProbeRecord> recent = new ArrayDeque<>();
    HealthState state;
    long dueNanos;

    /** True from when a probe is scheduled until it ends. The next field is its thread, once it runs. */
    boolean underWay;

    @Nullable
    Thread probing;

    boolean closed;

    /** The probes in a row that have said nothing about the container. */
    private int missed;

    /** Why the container's health is unknown; empty if it is known. */
    private String unknown = "";

    private Consumer<String> unknownListener = _ -> {};

    /** Whether the runtime has been out of order since the last probe ended. */
    private boolean runtimeFailed;

    HealthWatch(
            HealthMonitor monitor,
            HealthCheck check,
            Prober prober,
            Consumer<HealthState> listener,
            long startedNanos,
            HealthState state) {
        this.monitor = monitor;
        this.check = check;
        this.prober = prober;
        this.listener = listener;
        this.startedNanos = startedNanos;
        this.state = state;
    }

    /** Ends the checks. A running probe is aborted, and its result is not reported. */
    @Override
    public void close() {
        monitor.forget(this);
    }

    /** For users. Docker has no state for an unknown health, so that counts as unhealthy. */
    public HealthState state() {
        return monitor.locked(
                () -> unknown.isEmpty() ? state : new HealthState(HealthState.Phase.UNHEALTHY, state.failingStreak()));
    }

    /** Sets who is told why the health is unknown, and gets an empty text when it is known again. It must not block. */
    public HealthWatch whenUnknown(Consumer<String> told) {
        return monitor.locked(() -> {
            unknownListener = told;
            told.accept(unknown);
            return this;
        });
    }

    /** The caller holds the monitor's lock. */
    void runtimeFails(String why) {
        runtimeFailed = true;
        setUnknown(why);
    }

    private void setUnknown(String why) {
        if (!why.equals(unknown)) {
            unknown = why;
            unknownListener.accept(why);
        }
    }

    /** The last probes, oldest first. */
    public List<ProbeRecord> recent() {
        return monitor.locked(() -> List.copyOf(recent));
    }

    /**
     * The result of a probe.
     *
     * @param obstacle why it says nothing about the container; empty if it does
     */
    record Outcome(int exitCode, String output, String obstacle) {
        Outcome(int exitCode, String output) {
            this(exitCode, output, "");
        }
    }

    /** The host is tested before a failure makes the container unhealthy. */
    Outcome probe(Duration startedAfter) throws InterruptedException {
        var host = prober.watchHost();
        var outcome = run();
        var before = monitor.locked(() -> state);
        boolean decisive = before.phase() != HealthState.Phase.UNHEALTHY
                && before.after(outcome.exitCode() == 0, startedAfter, check).phase() == HealthState.Phase.UNHEALTHY;
        return decisive && outcome.obstacle().isEmpty()
                ? new Outcome(
                        outcome.exitCode(), outcome.output(), host.trouble().orElse(""))
                : outcome;
    }

    private Outcome run() throws InterruptedException {
        ExecResult result;
        try {
            result = prober.probe(ExecPlan.of(check.command(), check.timeout()));
        } catch (RuntimeFailure e) {
            var message = String.valueOf(e.getMessage());
            if (e.kind() == RuntimeFailure.Kind.BROKEN) {
                return new Outcome(-1, message, message);
            }
            // The container may be ending right now. Other components detect that.
            return new Outcome(
                    -1, message, e.kind() == RuntimeFailure.Kind.UNAVAILABLE ? "containerd does not respond" : "");
        }
        return switch (result) {
            case ExecResult.Ended(var code, var output) -> new Outcome(code, output);
            case ExecResult.TimedOut timedOut ->
                new Outcome(
                        -1,
                        "Health check exceeded timeout (" + DurationText.compact(check.timeout()) + "): "
                                + timedOut.output());
            case ExecResult.NotStarted(var reason) ->
                new Outcome(-1, lacksShell(reason) ? reason + NEEDS_SHELL : reason);
        };
    }

    /**
     * Whether the shell is missing: then the OCI runtime names it. A command can also fail to start because its container
     * is ending or paused.
     */
    private boolean lacksShell(String reason) {
        return check.command().getFirst().equals(SHELL) && reason.contains(SHELL);
    }

    /** The caller holds the monitor's lock. True if the state has changed. */
    boolean finished(Outcome outcome, Instant start, Instant end, Duration startedAfter) {
        if (recent.size() == KEPT_PROBES) {
            recent.removeFirst();
        }
        recent.addLast(new ProbeRecord(start, end, outcome.exitCode(), outcome.output()));
        var obstacle = runtimeFailed && outcome.exitCode() < 0 ? unknown : outcome.obstacle();
        runtimeFailed = false;
        if (!obstacle.isEmpty()) {
            if (++missed >= MAX_MISSED) {
                setUnknown(obstacle);
            }
            return false;
        }
        var before = state;
        // After an outage of its host, a container gets all its retries.
        var from = unknown.isEmpty() || missed == 0 ? state : new HealthState(state.phase(), 0);
        state = from.after(outcome.exitCode() == 0, startedAfter, check);
        missed = 0;
        if (outcome.exitCode() == 0) {
            setUnknown("");
        }
        return state.phase() != before.phase();
    }

    /** How long to wait for the next probe. The caller holds the monitor's lock. */
    Duration delay(Duration runningFor) {
        var usual = state.delay(runningFor, check);
        return missed > 0 ? Durations.min(usual, RETRY_PAUSE) : usual;
    }

    void notifyListener(HealthState changed) {
        listener.accept(changed);
    }
}
