package dev.muster.cli.progress;

import dev.muster.api.ControlCalls;
import dev.muster.api.GetTaskRequest;
import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;

/** Adds the last lines of output of a failed task to the error message: they often name the reason. */
record LastOutput(Invocation invocation) {
    private static final int LINES = 3;

    View add(View view) {
        return new View(view.lines(), view.converged(), view.end().map(this::add));
    }

    private View.End add(View.End end) {
        return end instanceof View.End.Failed failed ? new View.End.Failed(message(failed), failed.task()) : end;
    }

    /** The message of the failure, followed by the task's error unless it has that already, and by its last output. */
    String message(View.End.Failed failed) {
        String words = failed.task().map(this::ask).orElse("");
        String error = failed.task().map(this::error).orElse("");
        return failed.message()
                + (failed.message().contains(error) ? "" : "\nIts error: " + error)
                + (words.isEmpty() ? "" : "\nIts last output:" + words);
    }

    /** The first line only, as other messages quote it. Empty if the task cannot be read. */
    private String error(String task) {
        try {
            var request = GetTaskRequest.newBuilder().setId(task).build();
            String error = invocation
                    .call(ControlCalls.getTask(), request)
                    .getTask()
                    .getStatus()
                    .getErr();
            return error.lines().findFirst().orElse("");
        } catch (DaemonFailure | UnreachableFailure _) {
            return "";
        }
    }

    private String ask(String task) {
        var request = ServiceLogsRequest.newBuilder()
                .setSelector(LogSelector.newBuilder().addTaskIds(task))
                .setOptions(
                        LogOptions.newBuilder().setStdout(true).setStderr(true).setTail(LINES))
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
