package dev.muster.worker.backup;

import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.TaskCommand;
import dev.muster.host.DurationText;
import dev.muster.rpc.Conversation;
import dev.muster.worker.storage.WorkFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Runs the commands of the label {@code muster.backup.before} in their containers. */
record BeforeCommands(Function<ExecOrder, Conversation<ExecInput, ExecOutput>> exec, Duration limit) {
    private static final int KEPT_CHARACTERS = 400;

    /** Throws {@link WorkFailure} unless it ends with 0 within the limit. The message leaves out the command, which may have a password. */
    void run(TaskCommand command) throws InterruptedException {
        var order = ExecOrder.newBuilder()
                .setTask(command.getTaskId())
                .addAllCommand(List.of("/bin/sh", "-c", command.getCommand()))
                .build();
        var output = new AtomicReference<>("");
        String problem;
        // Closing ends the command.
        try (var conversation = exec.apply(order)) {
            var end = new FutureTask<>(() -> await(conversation, output));
            Thread.ofVirtual().name("before-backup").start(end);
            problem = end.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            problem = "did not finish within " + DurationText.exact(limit);
        } catch (ExecutionException e) {
            problem = "broke off (" + e.getMessage() + ")";
        }
        if (!problem.isEmpty()) {
            var last = Objects.requireNonNull(output.get())
                    .replaceAll("[\\s\\p{Cc}]+", " ")
                    .strip();
            throw new WorkFailure(
                    "the command of muster.backup.before " + problem + (last.isEmpty() ? "" : ": " + last));
        }
    }

    /** Returns what went wrong; empty if nothing did. */
    private static String await(Conversation<ExecInput, ExecOutput> conversation, AtomicReference<String> output)
            throws IOException {
        while (true) {
            var next = conversation.next().orElseThrow(() -> new IOException("no exit code"));
            if (next.hasEnd()) {
                var end = next.getEnd();
                if (!end.getError().isEmpty()) {
                    return "failed (" + end.getError() + ")";
                }
                return end.getExitCode() == 0 ? "" : "ended with exit code " + end.getExitCode();
            }
            var all = output.get()
                    + next.getStdout().toStringUtf8()
                    + next.getStderr().toStringUtf8();
            output.set(all.substring(Math.max(0, all.length() - KEPT_CHARACTERS)));
        }
    }
}
