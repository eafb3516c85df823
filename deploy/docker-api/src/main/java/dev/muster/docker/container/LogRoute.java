package dev.muster.docker.container;

import dev.muster.api.LogStream;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.StreamFrames;
import dev.muster.http.HttpFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.log.LogLine;
import dev.muster.worker.log.LogQuery;
import dev.muster.worker.log.LogSink;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Serves a container's output, also after the container has ended. */
record LogRoute(Containers containers) {

    private static final byte[] NOTHING = {};

    static final LogQuery NO_LINE =
            new LogQuery(true, true, false, OptionalLong.of(0), Optional.empty(), Optional.empty());

    void logs(DockerRequest request) throws IOException, InterruptedException {
        if (!request.isOn("stdout") && !request.isOn("stderr")) {
            throw new HttpFailure(400, "Bad parameters: you must choose at least one stream");
        }
        var container = containers.get(request.id());
        var query = new LogQuery(
                request.isOn("stdout"),
                request.isOn("stderr"),
                request.isOn("follow")
                        && (container.runs() || container.standalone().isEmpty()),
                tail(request),
                request.time("since"),
                request.time("until"));
        var logs = containers.node().logs();
        // Check that the log is readable before the response begins.
        logs.read(container.id(), NO_LINE, _ -> false);
        request.interruptOnDisconnect();
        boolean raw = container.spec().getTty();
        try (OutputStream out = request.exchange().stream(200, StreamFrames.contentType(request, raw))) {
            logs.read(container.id(), query, sink(request, new StreamFrames(out, raw)));
        }
    }

    private static OptionalLong tail(DockerRequest request) {
        var tail = request.query("tail");
        // A negative number, or a value that is not a number, means all lines.
        return tail.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(tail)) : OptionalLong.empty();
    }

    private static LogSink sink(DockerRequest request, StreamFrames frames) {
        boolean timestamps = request.isOn("timestamps");
        boolean details = request.isOn("details");
        Set<LogStream> continued = EnumSet.noneOf(LogStream.class);
        return line -> {
            boolean begins = !continued.remove(line.stream());
            if (line.isContinued()) {
                continued.add(line.stream());
            }
            return write(
                    frames,
                    line,
                    begins && timestamps ? StreamFrames.timestamp(line.time()) : NOTHING,
                    begins && details ? StreamFrames.details(line.attributes()) : NOTHING);
        };
    }

    /** False when the client no longer receives the output. */
    static boolean write(StreamFrames frames, LogLine line, byte[]... before) {
        try {
            var parts = Arrays.copyOf(before, before.length + 1);
            parts[before.length] = line.bytes().toByteArray();
            frames.write(StreamFrames.stream(line.stream()), parts);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
