package dev.muster.docker.cluster;

import com.google.protobuf.ByteString;
import dev.muster.api.LogMessage;
import dev.muster.api.LogStream;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.Timestamps;
import dev.muster.docker.request.DockerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes log messages as Docker's clients expect them: each in a frame that names its stream, or unframed if the
 * container has a terminal. The response starts with the first message, so that an earlier error can still set the
 * status. One thread.
 */
final class LogStreamWriter {
    /** The stream for errors. Clients stop reading when they reach it. */
    private static final int SYSTEM_ERROR = 3;

    private static final int USUAL_FRAME_BYTES = 400;
    private static final String MULTIPLEXED_TYPE = "1.42";

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z' ").withZone(ZoneOffset.UTC);

    private final DockerRequest request;
    private final boolean raw;
    private final List<String> warnings = new ArrayList<>();
    private final boolean withTimes;
    private final boolean withDetails;
    private @Nullable OutputStream out;

    // Lines of one task come in runs, and have the same details.
    private LogMessage detailed = LogMessage.getDefaultInstance();
    private ByteString details = ByteString.EMPTY;

    LogStreamWriter(DockerRequest request, boolean raw) {
        this.request = request;
        this.raw = raw;
        this.withTimes = request.isOn("timestamps");
        this.withDetails = request.isOn("details");
    }

    /** Sends the messages. Warnings are held back until the end. */
    void write(ServiceLogsResponse response) throws IOException {
        var frames = new ByteArrayOutputStream(response.getMessagesCount() * USUAL_FRAME_BYTES);
        for (LogMessage message : response.getMessagesList()) {
            frame(frames, message.getStream() == LogStream.LOG_STDERR ? 2 : 1, line(message));
        }
        out().write(frames.toByteArray());
        if (!response.getWarning().isEmpty()) {
            warnings.add(response.getWarning());
        }
    }

    /** Sends the warnings, if any, and ends the response. */
    void end() throws IOException {
        OutputStream last = out();
        if (!warnings.isEmpty()) {
            var text = "Error grabbing logs: warning: incomplete log stream. some logs could not be retrieved for the"
                    + " following reasons: " + String.join(", ", warnings) + "\n";
            var error = new ByteArrayOutputStream();
            frame(error, SYSTEM_ERROR, text.getBytes(StandardCharsets.UTF_8));
            last.write(error.toByteArray());
        }
        last.close();
    }

    private OutputStream out() throws IOException {
        if (out == null) {
            String kind = raw || request.isOlderThan(MULTIPLEXED_TYPE) ? "raw" : "multiplexed";
            out = request.exchange().stream(200, "application/vnd.docker." + kind + "-stream");
        }
        return out;
    }

    private void frame(ByteArrayOutputStream to, int stream, byte[] content) {
        if (!raw) {
            to.writeBytes(ByteBuffer.allocate(8)
                    .put((byte) stream)
                    .putInt(4, content.length)
                    .array());
        }
        to.writeBytes(content);
    }

    private byte[] line(LogMessage message) {
        var line = message.getLine();
        if (withDetails) {
            if (!message.getContext().equals(detailed.getContext())
                    || !message.getAttributesMap().equals(detailed.getAttributesMap())
                    || details.isEmpty()) {
                detailed = message;
                details = ByteString.copyFromUtf8(details(message) + " ");
            }
            line = details.concat(line);
        }
        if (withTimes) {
            line = ByteString.copyFromUtf8(STAMP.format(Timestamps.instant(message.getTimestamp())))
                    .concat(line);
        }
        return line.toByteArray();
    }

    /**
     * The line's origin, from which clients build their prefixes, and the attributes that the container adds to each
     * line.
     */
    private static String details(LogMessage message) {
        Map<String, String> details = new TreeMap<>(message.getAttributesMap());
        details.put("com.docker.swarm.node.id", message.getContext().getNodeId());
        details.put("com.docker.swarm.service.id", message.getContext().getServiceId());
        details.put("com.docker.swarm.task.id", message.getContext().getTaskId());
        return details.entrySet().stream()
                .map(detail -> escaped(detail.getKey()) + "=" + escaped(detail.getValue()))
                .collect(Collectors.joining(","));
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
