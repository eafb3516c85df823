package dev.muster.cli.service;

import dev.muster.api.LogMessage;
import dev.muster.api.LogOptions;
import dev.muster.api.LogStream;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.Timestamps;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.TimeFlag;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Words;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** {@code service logs}: the output of all tasks of a service, or of one task, each line prefixed with its source. */
final class ServiceLogs {

    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z'").withZone(ZoneOffset.UTC);

    private final Invocation invocation;
    private final LogPrefixes prefixes;

    private boolean printed;

    private ServiceLogs(Invocation invocation) {
        this.invocation = invocation;
        this.prefixes = new LogPrefixes(invocation);
    }

    static Flags flags() {
        return new Flags()
                .count("context", "0", "Number of lines to show before and after each match of --grep")
                .bool("details", "Show the attributes of each line")
                .bool("follow", 'f', "Keep printing new lines")
                .text("grep", 'g', "pattern", "", "Show only lines that match a regular expression")
                .bool("no-resolve", "Show IDs instead of names")
                .bool("no-task-ids", "Do not show task IDs")
                .bool("no-trunc", "Do not truncate IDs")
                .bool("raw", "Print the output unchanged, without the names of the tasks")
                .count("run", "0", "Show only the logs of this run of a job, as `service history` numbers it")
                .text("since", "Show logs since a timestamp, or a duration such as 42m")
                .text("tail", 'n', "string", "all", "Number of lines to show from the end of each task's log")
                .bool("timestamps", 't', "Show timestamps")
                .text("until", "Show logs before a timestamp, or a duration such as 42m");
    }

    static void run(Invocation invocation) {
        new ServiceLogs(invocation).print();
    }

    private void print() {
        var target = target();
        if (target.tty() && !invocation.is("raw")) {
            throw new CommandFailure("tty service logs only supported with --raw");
        }
        var request = ServiceLogsRequest.newBuilder()
                .setSelector(target.selector())
                .setOptions(options())
                .build();
        invocation.daemon().stream(ControlCalls.serviceLogs(), request, this::print);
    }

    private LogTarget target() {
        if (!invocation.has("run")) {
            return LogTarget.named(invocation, invocation.first());
        }
        if (invocation.is("follow")) {
            throw new CommandFailure("--follow and --run cannot be combined");
        }
        var job = ServiceCommands.named(invocation, invocation.first());
        return ServiceRuns.logs(invocation, job, Long.parseLong(invocation.text("run")));
    }

    private LogOptions options() {
        LogOptions.Builder options =
                LogOptions.newBuilder().setStdout(true).setStderr(true).setFollow(invocation.is("follow"));
        String tail = invocation.text("tail");
        if (tail.matches("[0-9]{1,18}")) {
            options.setTail(Long.parseLong(tail));
        } else if (!tail.equals("all")) {
            throw new CommandFailure("invalid --tail \"" + tail + "\": expected a number of lines, or all");
        }
        TimeFlag.given(invocation, "since").map(Timestamps::of).ifPresent(options::setSince);
        TimeFlag.given(invocation, "until").map(Timestamps::of).ifPresent(options::setUntil);
        if (options.getFollow() && options.hasUntil()) {
            throw new CommandFailure("--follow and --until cannot be combined");
        }
        String pattern = invocation.text("grep");
        long around = Long.parseLong(invocation.text("context"));
        if (around > 0 && pattern.isEmpty()) {
            throw new CommandFailure("--context needs a pattern to match: add --grep PATTERN");
        }
        return options.setPattern(pattern)
                .setAround((int) Math.min(around, Integer.MAX_VALUE))
                .build();
    }

    private void print(ServiceLogsResponse response) {
        PrintStream last = invocation.console().out();
        for (LogMessage message : response.getMessagesList()) {
            PrintStream out = message.getStream() == LogStream.LOG_STDERR
                    ? invocation.console().err()
                    : invocation.console().out();
            if (!out.equals(last)) {
                // Both streams may go to the same terminal: this keeps the lines in order.
                last.flush();
                last = out;
            }
            print(message, out);
        }
        if (!response.getWarning().isEmpty()) {
            invocation.warn(
                    "warning: incomplete log stream. some logs could not be retrieved for the following reasons: "
                            + response.getWarning());
        }
        invocation.console().out().flush();
        invocation.console().err().flush();
    }

    private void print(LogMessage message, PrintStream out) {
        StringBuilder before = new StringBuilder();
        if (message.getApart() && printed && !invocation.text("context").equals("0")) {
            // As grep does between matches that are not close to each other.
            before.append("--\n");
        }
        printed = true;
        if (invocation.is("timestamps")) {
            before.append(TIME_FORMAT.format(Timestamps.instant(message.getTimestamp())))
                    .append(' ');
        }
        boolean raw = invocation.is("raw");
        if (!raw) {
            before.append(prefixes.of(message.getContext())).append("    | ");
        }
        if (invocation.is("details") && message.getAttributesCount() > 0) {
            before.append(Words.pairs(message.getAttributesMap())).append(' ');
        }
        byte[] line = message.getLine().toByteArray();
        byte[] start = before.toString().getBytes(StandardCharsets.UTF_8);
        out.write(start, 0, start.length);
        out.write(line, 0, line.length);
        if (!raw && (line.length == 0 || line[line.length - 1] != '\n')) {
            out.write('\n');
        }
    }
}
