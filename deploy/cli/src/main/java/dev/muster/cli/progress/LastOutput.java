package dev.muster.cli.progress;

import dev.muster.api.ControlCalls;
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

    /** The message of the failure, followed by the task's last output. */
    String message(View.End.Failed failed) {
        String words = failed.task().map(this::ask).orElse("");
        return failed.message() + (words.isEmpty() ? "" : "\nIts last output:" + words);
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
