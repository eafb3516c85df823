package dev.muster.worker.task;

import dev.muster.api.Durations;
import dev.muster.api.Hook;
import dev.muster.api.HookSpec;
import dev.muster.api.container.Signals;
import dev.muster.api.service.Hooks;
import dev.muster.api.text.ShownText;
import dev.muster.worker.health.Prober;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.RuntimeFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs the steps of post_start and pre_stop inside a container. Each method returns the failure, for users. */
record HookCommands(NodeServices node, String containerId, HookSpec hooks) {
    private static final int MAX_OUTPUT_BYTES = 64 << 10;

    /** This many characters are shown from the end of the output, where programs usually print their errors. */
    private static final int SHOWN = 400;

    private static final int KILLED = 128 + Signals.SIGKILL;

    Optional<String> postStart(int index) throws InterruptedException {
        var step = hooks.getPostStart(index);
        return failure(
                Hooks.POST_START,
                index,
                run(step, Hooks.timeout(step), plan -> HeldContainer.execThawed(node, containerId, plan)));
    }

    /** Runs all steps, within the grace period. */
    Optional<String> preStop(Duration grace) throws InterruptedException {
        long start = node.nanoClock().getAsLong();
        for (int index = 0; index < hooks.getPreStopCount(); index++) {
            var step = hooks.getPreStop(index);
            var left = grace.minusNanos(node.nanoClock().getAsLong() - start);
            var result = left.isPositive()
                    ? run(
                            step,
                            Durations.min(left, Durations.positive(step.getTimeout(), left)),
                            plan -> node.runtime().exec(containerId, plan))
                    : new ExecResult.TimedOut("");
            var failure = failure(Hooks.PRE_STOP, index, result);
            if (failure.isPresent()) {
                return endedWithContainer(result) ? Optional.empty() : failure;
            }
        }
        return Optional.empty();
    }

    /** A step that tells the program to quit is killed when the program does. */
    private boolean endedWithContainer(ExecResult result) throws InterruptedException {
        return result instanceof ExecResult.Ended ended
                && ended.exitCode() == KILLED
                && node.runtime().await(containerId, Duration.ofSeconds(1)).isPresent();
    }

    private ExecResult run(Hook step, Duration timeout, Prober runner) throws InterruptedException {
        var command = new ExecCommand(
                step.getCommandList(),
                step.getEnvList(),
                Optional.of(step.getUser()).filter(user -> !user.isEmpty()),
                List.of(),
                Optional.of(step.getDir()).filter(directory -> !directory.isEmpty()),
                Optional.empty());
        try {
            return runner.probe(new ExecPlan(command, timeout, MAX_OUTPUT_BYTES));
        } catch (RuntimeFailure e) {
            return new ExecResult.NotStarted(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> failure(String name, int index, ExecResult result) {
        Optional<String> reason = switch (result) {
            case ExecResult.Ended(int code, var _) ->
                code == 0 ? Optional.empty() : Optional.of("non-zero exit (" + code + ")");
            case ExecResult.TimedOut _ -> Optional.of("it timed out");
            case ExecResult.NotStarted _ -> Optional.of("it could not be run");
        };
        var output = ShownText.line(result.output().strip());
        var last = output.length() <= SHOWN ? output : "…" + output.substring(output.length() - SHOWN);
        return reason.map(text ->
                Hooks.describe(hooks, name, index) + " has failed: " + text + (last.isEmpty() ? "" : ": " + last));
    }
}
