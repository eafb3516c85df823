package dev.muster.docker.cluster;

import dev.muster.api.LogMessage;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.Timestamps;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.StreamFrames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private static final byte[] NOTHING = {};

    private final DockerRequest request;
    private final boolean raw;
    private final List<String> warnings = new ArrayList<>();
    private final boolean withTimes;
    private final boolean withDetails;
    private @Nullable OutputStream out;

    // Lines of one task come in runs, and have the same details.
    private LogMessage detailed = LogMessage.getDefaultInstance();
    private byte[] details = NOTHING;

    LogStreamWriter(DockerRequest request, boolean raw) {
        this.request = request;
        this.raw = raw;
        this.withTimes = request.isOn("timestamps");
        this.withDetails = request.isOn("details");
    }

    /** Sends the messages. Warnings are held back until the end. */
    void write(ServiceLogsResponse response) throws IOException {
        var buffer = new ByteArrayOutputStream(response.getMessagesCount() * USUAL_FRAME_BYTES);
        var frames = new StreamFrames(buffer, raw);
        for (LogMessage message : response.getMessagesList()) {
            frames.write(
                    StreamFrames.stream(message.getStream()),
                    withTimes ? StreamFrames.timestamp(Timestamps.instant(message.getTimestamp())) : NOTHING,
                    withDetails ? details(message) : NOTHING,
                    message.getLine().toByteArray());
        }
        out().write(buffer.toByteArray());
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
            new StreamFrames(last, raw).write(SYSTEM_ERROR, text.getBytes(StandardCharsets.UTF_8));
        }
        last.close();
    }

    private OutputStream out() throws IOException {
        if (out == null) {
            out = request.exchange().stream(200, StreamFrames.contentType(request, raw));
        }
        return out;
    }

    /**
     * The line's origin, from which clients build their prefixes, and the attributes that the container adds to each
     * line.
     */
    private byte[] details(LogMessage message) {
        if (!message.getContext().equals(detailed.getContext())
                || !message.getAttributesMap().equals(detailed.getAttributesMap())
                || details.length == 0) {
            Map<String, String> all = new HashMap<>(message.getAttributesMap());
            all.put("com.docker.swarm.node.id", message.getContext().getNodeId());
            all.put("com.docker.swarm.service.id", message.getContext().getServiceId());
            all.put("com.docker.swarm.task.id", message.getContext().getTaskId());
            detailed = message;
            details = StreamFrames.details(all);
        }
        return details;
    }
}
