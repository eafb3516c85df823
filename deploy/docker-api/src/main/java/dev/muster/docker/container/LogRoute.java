package dev.muster.docker.container;

import dev.muster.api.LogStream;
import dev.muster.http.HttpFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.log.LogLine;
import dev.muster.worker.log.LogQuery;
import dev.muster.worker.log.LogSink;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Serves a container's output, also after the container has ended. */
final class LogRoute {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z' ").withZone(ZoneOffset.UTC);
    private static final byte[] NOTHING = {};

    static final LogQuery NO_LINE =
            new LogQuery(true, true, false, OptionalLong.of(0), Optional.empty(), Optional.empty());

    private final Containers containers;

    LogRoute(Containers containers) {
        this.containers = containers;
    }

    void logs(ContainerHttpRequest asked) throws IOException, InterruptedException {
        if (!asked.is("stdout") && !asked.is("stderr")) {
            throw new HttpFailure(400, "Bad parameters: you must choose at least one stream");
        }
        var container = containers.get(asked.id());
        var query = new LogQuery(
                asked.is("stdout"),
                asked.is("stderr"),
                asked.is("follow")
                        && (container.runs() || container.standalone().isEmpty()),
                tail(asked),
                asked.time("since"),
                asked.time("until"));
        var logs = containers.node().logs();
        // Check that the log is readable before the response begins.
        logs.read(container.id(), NO_LINE, _ -> false);
        asked.endWithClient();
        boolean raw = container.spec().getTty();
        try (OutputStream out = asked.exchange().stream(200, StreamFrames.contentType(asked, raw))) {
            logs.read(container.id(), query, sink(asked, new StreamFrames(out, raw)));
        }
    }

    private static OptionalLong tail(ContainerHttpRequest asked) {
        var tail = asked.text("tail");
        // A negative number, or a value that is not a number, means all lines.
        return tail.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(tail)) : OptionalLong.empty();
    }

    private static LogSink sink(ContainerHttpRequest asked, StreamFrames frames) {
        boolean timestamps = asked.is("timestamps");
        boolean details = asked.is("details");
        Set<LogStream> continued = EnumSet.noneOf(LogStream.class);
        return line -> {
            boolean begins = !continued.remove(line.stream());
            if (line.isContinued()) {
                continued.add(line.stream());
            }
            return write(
                    frames,
                    line,
                    begins && timestamps ? STAMP.format(line.time()).getBytes(StandardCharsets.US_ASCII) : NOTHING,
                    begins && details ? details(line) : NOTHING);
        };
    }

    /** False when the client no longer receives the output. */
    static boolean write(StreamFrames frames, LogLine line, byte[]... before) {
        try {
            var parts = Arrays.copyOf(before, before.length + 1);
            parts[before.length] = line.bytes().toByteArray();
            frames.write(line.stream() == LogStream.LOG_STDERR ? StreamFrames.ERRORS : StreamFrames.OUTPUT, parts);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static byte[] details(LogLine line) {
        return (new TreeMap<>(line.attributes())
                                .entrySet().stream()
                                        .map(detail -> escaped(detail.getKey()) + "=" + escaped(detail.getValue()))
                                        .collect(Collectors.joining(","))
                        + " ")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
