package dev.muster.cli.progress;

import dev.muster.api.GetTaskRequest;
import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.Task;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.service.Hooks;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;

/** Adds the last lines of output of a failed task to the error message: they often name the reason. */
record LastOutput(Invocation invocation) {
    private static final int LINES = 3;

    /** A migration often ends with a stack trace. */
    private static final int HOOK_LINES = 20;

    View add(View view) {
        return new View(view.lines(), view.converged(), view.end().map(this::add));
    }

    private View.End add(View.End end) {
        return end instanceof View.End.Failed failed ? new View.End.Failed(message(failed), failed.task()) : end;
    }

    /** The message of the failure, followed by the task's error unless it has that already, and by its last output. */
    String message(View.End.Failed failed) {
        Task task = failed.task().map(this::read).orElse(Task.getDefaultInstance());
        String words = failed.task()
                .map(id -> ask(id, Hooks.isPreStart(task) ? HOOK_LINES : LINES))
                .orElse("");
        // The first line only, as other messages quote it.
        String error = task.getStatus().getErr().lines().findFirst().orElse("");
        return failed.message()
                + (failed.message().contains(error) ? "" : "\nIts error: " + error)
                + (words.isEmpty() ? "" : "\nIts last output:" + words);
    }

    /** The default instance if the task cannot be read. */
    private Task read(String task) {
        try {
            var request = GetTaskRequest.newBuilder().setId(task).build();
            return invocation.call(ControlCalls.getTask(), request).getTask();
        } catch (DaemonFailure | UnreachableFailure _) {
            return Task.getDefaultInstance();
        }
    }

    private String ask(String task, int lines) {
        var request = ServiceLogsRequest.newBuilder()
                .setSelector(LogSelector.newBuilder().addTaskIds(task))
                .setOptions(
                        LogOptions.newBuilder().setStdout(true).setStderr(true).setTail(lines))
                .build();
        StringBuilder words = new StringBuilder();
        try {
            invocation.daemon().stream(
                    ControlCalls.serviceLogs(),
                    request,
                    response -> response.getMessagesList()
                            .forEach(line -> words.append("\n  ")
                                    .append(line.getLine().toStringUtf8().stripTrailing())));
        } catch (DaemonFailure | UnreachableFailure failure) {
            words.append("\n  (").append(failure.getMessage()).append(')');
        }
        return words.toString();
    }
}
