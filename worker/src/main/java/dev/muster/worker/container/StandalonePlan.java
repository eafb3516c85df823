package dev.muster.worker.container;

import java.time.Duration;

/** A stand-alone container's state machine: derives the next step that it needs without a user's command. Pure. */
final class StandalonePlan {
    private StandalonePlan() {}

    sealed interface Step {}

    /** Wait until a user's command changes something. */
    record Await() implements Step {}

    /** Wait for the end of the run, then clean up and record how it ended. */
    record AwaitExit() implements Step {}

    /** Start the next run after the delay, unless a user starts or stops the container first. */
    record Restart(Duration delay) implements Step {}

    /** Remove the container; with {@code afterOutput}, only when an attached client has all its output. */
    record Remove(boolean afterOutput) implements Step {}

    /** The container is gone: no step follows. */
    record Done() implements Step {}

    static Step decide(StandaloneState state) {
        if (state.removed()) {
            return new Done();
        }
        var container = state.container();
        return switch (container.getPhase()) {
            case RUNNING -> new AwaitExit();
            case RESTARTING -> new Restart(state.restartDelay());
            case RESTING ->
                container.getSpec().getAutoRemove() && container.getRuns() > 0 && state.userRestarts() == 0
                        ? new Remove(container.hasStartedAt())
                        : new Await();
            case UNRECOGNIZED -> throw new IllegalStateException("unknown phase " + container.getPhaseValue());
        };
    }
}
