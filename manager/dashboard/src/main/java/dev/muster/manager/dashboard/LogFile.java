package dev.muster.manager.dashboard;

import dev.muster.api.LogMessage;
import dev.muster.api.LogOptions;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.Timestamps;
import dev.muster.api.log.LogText;
import dev.muster.api.text.ShownText;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.view.logs.LogSearch;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Serves the requested log lines, in order, as a text file. Any thread. */
final class LogFile {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z'").withZone(ZoneOffset.UTC);

    private static final int MAX_LINES = 100_000;

    /** The lines are sorted in this manager's memory. */
    private static final long MAX_BYTES = 32 << 20;

    private final DashboardContext context;
    private final Semaphore downloads = new Semaphore(2);

    LogFile(DashboardContext context) {
        this.context = context;
    }

    void send(Exchange exchange, LogSearch query) throws IOException {
        if (!downloads.tryAcquire()) {
            throw new HttpFailure(503, "Other users are downloading logs right now. Try again in a minute.");
        }
        try {
            write(exchange, query);
        } finally {
            downloads.release();
        }
    }

    private void write(Exchange exchange, LogSearch query) throws IOException {
        var lines = new NewestLines(MAX_LINES, MAX_BYTES);
        List<String> warnings = new ArrayList<>();
        LogOptions.Builder options = query.options(context.clock().instant()).setTail(MAX_LINES);
        var request = ServiceLogsRequest.newBuilder()
                .setSelector(query.selector())
                .setOptions(options)
                .build();
        Thread reader = Thread.currentThread();
        exchange.onClientGone(reader::interrupt);
        try {
            context.calls(exchange).logs(request, response -> {
                response.getMessagesList().forEach(lines::add);
                if (!response.getWarning().isEmpty()) {
                    warnings.add(response.getWarning());
                }
            });
        } catch (ControlFailure failure) {
            throw new HttpFailure(502, failure.text());
        }
        try (var out = new BufferedWriter(
                new OutputStreamWriter(exchange.stream(200, "text/plain; charset=utf-8"), StandardCharsets.UTF_8))) {
            if (lines.leftOut()) {
                out.write("# Older lines are left out. Choose a time to get them.\n");
            }
            for (String warning : warnings) {
                out.write("# Lines are missing: " + ShownText.line(warning) + "\n");
            }
            var state = context.views().of(exchange.caller()).state();
            for (LogMessage line : lines.inOrder()) {
                out.write(STAMP.format(Timestamps.instant(line.getTimestamp())));
                out.write(' ');
                out.write(LineWriter.who(state, line.getContext().getTaskId()));
                out.write(" | ");
                out.write(ShownText.lines(LogText.plain(line.getLine().toStringUtf8())));
                out.write('\n');
            }
        }
    }
}
