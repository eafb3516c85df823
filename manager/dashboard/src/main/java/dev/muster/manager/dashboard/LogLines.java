package dev.muster.manager.dashboard;

import dev.muster.api.LogMessage;
import dev.muster.api.LogOptions;
import dev.muster.api.LogPlace;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.log.LogOrder;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.view.logs.LogSearch;
import dev.muster.rpc.Responses;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Streams the logs of tasks: first the newest requested lines, or the lines before a given one, then new lines for as
 * long as the browser reads. A stream that follows is a WebSocket, with the same bytes as a response has. Any thread.
 */
final class LogLines {
    private static final int MAX_LINES = 5000;

    /** Lines of normal length stay far below this limit. */
    private static final long MAX_BYTES = 4 << 20;

    /** A browser cannot show more, and nobody can read that fast. */
    private static final int MAX_PER_SECOND = 2000;

    private final DashboardContext context;
    private final LogFile file;

    LogLines(DashboardContext context) {
        this.context = context;
        this.file = new LogFile(context);
    }

    /** Starts the answer. */
    interface Answer {
        OutputStream open() throws IOException;
    }

    void send(Exchange exchange) throws IOException {
        send(exchange, () -> new BufferedOutputStream(exchange.webSocket().output()));
    }

    /** @param live the answer if new lines are followed */
    void send(Exchange exchange, Answer live) throws IOException {
        Instant now = context.clock().instant();
        LogSearch query = LogSearch.of(exchange::queryAll);
        query.problem(now).ifPresent(problem -> {
            throw new HttpFailure(400, problem);
        });
        if (exchange.query("download").isPresent()) {
            file.send(exchange, query);
            return;
        }
        LogOptions.Builder options = query.options(now);
        Optional<LogPlace> before = exchange.query("before").map(LogLines::place);
        before.ifPresent(options::setBefore);
        int maxLines = maxLines(exchange.query("tail").orElse("200"));
        boolean follow = exchange.query("follow").isPresent() && before.isEmpty() && !options.hasUntil();
        Thread reader = Thread.currentThread();
        exchange.onClientGone(reader::interrupt);
        try (OutputStream out =
                exchange.query("follow").isPresent() ? live.open() : exchange.stream(200, "application/x-ndjson")) {
            var writer = new LineWriter(out, context.views().of(exchange.caller()), query.search());
            try {
                var calls = context.calls(exchange);
                NewestLines page = page(
                        calls,
                        query.selector(),
                        options.setTail(maxLines),
                        new NewestLines(maxLines, MAX_BYTES),
                        writer);
                if (follow) {
                    follow(calls, query.selector(), options.clearTail(), page, writer);
                }
            } catch (ControlFailure failure) {
                writer.note("warning", failure.text());
            }
        }
    }

    private static LogPlace place(String text) {
        return LinePositions.parse(text)
                .orElseThrow(() -> new HttpFailure(400, "before must be the position of a line, not " + text));
    }

    private static int maxLines(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new HttpFailure(400, "tail must be a number of lines, not " + text);
        }
        return Math.clamp(Integer.parseInt(text), 1, MAX_LINES);
    }

    /**
     * Writes the existing lines. The nodes' lines arrive interleaved, so they are in order only after all have arrived.
     */
    private NewestLines page(
            Calls calls, LogSelector selector, LogOptions.Builder options, NewestLines page, LineWriter writer)
            throws IOException {
        read(calls, selector, options, response -> {
            response.getMessagesList().forEach(page::add);
            warn(response, writer);
            writer.keepAlive();
        });
        for (LogMessage line : page.inOrder()) {
            writer.line(line);
        }
        writer.ends();
        writer.note("older", page.isFull());
        writer.keepAlive();
        return page;
    }

    /**
     * Follows the lines after the page: for a task on the page, those after its last line there; for other tasks, all
     * that are not older than the page.
     */
    private void follow(
            Calls calls, LogSelector selector, LogOptions.Builder options, NewestLines page, LineWriter writer)
            throws IOException {
        List<LogMessage> lines = page.inOrder();
        var last = new TreeMap<String, LogPlace>();
        lines.forEach(line -> last.put(line.getContext().getTaskId(), LogOrder.of(line)));
        options.setFollow(true).addAllAfter(last.values());
        Optional<LogPlace> oldest = page.leftOut() ? Optional.of(LogOrder.of(lines.getFirst())) : Optional.empty();
        oldest.ifPresent(place -> options.setSince(place.getTime()));
        var rateLimit = new LineRateLimit(MAX_PER_SECOND);
        read(calls, selector, options, response -> {
            Instant now = context.clock().instant();
            long leftOut = rateLimit.takeLeftOut(now);
            if (leftOut > 0) {
                writer.note("left", leftOut);
            }
            for (LogMessage line : response.getMessagesList()) {
                boolean isOnPages = oldest.filter(place -> LogOrder.PLACES.compare(LogOrder.of(line), place) < 0)
                        .isPresent();
                if (!isOnPages && rateLimit.allows(now)) {
                    writer.line(line);
                }
            }
            warn(response, writer);
            writer.ends();
            writer.keepAlive();
        });
    }

    private void read(
            Calls calls, LogSelector selector, LogOptions.Builder options, Responses<ServiceLogsResponse> sink)
            throws IOException {
        var request = ServiceLogsRequest.newBuilder().setSelector(selector).setOptions(options);
        calls.logs(request.build(), sink);
    }

    private static void warn(ServiceLogsResponse response, LineWriter writer) throws IOException {
        if (!response.getWarning().isEmpty()) {
            // A change of leader loses no lines: the browser reads again from the new one.
            writer.note(response.getLeaderChanged() ? "interrupted" : "warning", response.getWarning());
        }
    }
}
