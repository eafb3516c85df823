package dev.muster.api.log;

import dev.muster.api.LogContext;
import dev.muster.api.LogMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends the context of log lines only once for each run of lines from one task. The context is often longer than the
 * lines. Pure.
 */
public final class LogRuns {
    private LogRuns() {}

    public static List<LogMessage> shortened(List<LogMessage> messages) {
        var sent = new ArrayList<LogMessage>(messages.size());
        var context = LogContext.getDefaultInstance();
        for (var message : messages) {
            sent.add(
                    message.getContext().equals(context)
                            ? message.toBuilder().clearContext().build()
                            : message);
            context = message.getContext();
        }
        return sent;
    }

    public static List<LogMessage> restored(List<LogMessage> sent) {
        var messages = new ArrayList<LogMessage>(sent.size());
        var context = LogContext.getDefaultInstance();
        for (var message : sent) {
            context = message.hasContext() ? message.getContext() : context;
            messages.add(
                    message.hasContext()
                            ? message
                            : message.toBuilder().setContext(context).build());
        }
        return messages;
    }
}
