package dev.muster.worker.health;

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

    public HealthState state() {
        return monitor.locked(() -> state);
    }

    /** The last probes, oldest first. */
    public List<ProbeRecord> recent() {
        return monitor.locked(() -> List.copyOf(recent));
    }

    /** The result of a probe. */
    record Outcome(int exitCode, String output) {}

    Outcome probe() throws InterruptedException {
        ExecResult result;
        try {
            result = prober.probe(ExecPlan.of(check.command(), check.timeout()));
        } catch (RuntimeFailure e) {
            // The container may be ending right now. Other components detect that.
            return new Outcome(-1, String.valueOf(e.getMessage()));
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

    /** Whether the shell is missing. A command can also fail to start because its container is ending or paused. */
    private boolean lacksShell(String reason) {
        return check.command().getFirst().equals(SHELL) && reason.contains(SHELL);
    }

    /** The caller holds the monitor's lock. True if the state has changed. */
    boolean finished(Outcome outcome, Instant start, Instant end, Duration startedAfter) {
        if (recent.size() == KEPT_PROBES) {
            recent.removeFirst();
        }
        recent.addLast(new ProbeRecord(start, end, outcome.exitCode(), outcome.output()));
        var before = state;
        state = state.after(outcome.exitCode() == 0, startedAfter, check);
        return state.phase() != before.phase();
    }

    void notifyListener(HealthState changed) {
        listener.accept(changed);
    }
}
