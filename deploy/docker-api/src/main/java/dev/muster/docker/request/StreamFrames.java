package dev.muster.docker.request;

import dev.muster.api.LogStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Writes the output of containers and commands in the format of Docker's clients: frames with a header that gives
 * stream and length, or raw bytes for a terminal, which has only one stream. Any thread; frames are never mixed.
 */
public final class StreamFrames {
    public static final int OUTPUT = 1;
    public static final int ERRORS = 2;
    private static final int HEAD_BYTES = 8;
    private static final String MULTIPLEXED_SINCE = "1.42";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z' ").withZone(ZoneOffset.UTC);

    private final OutputStream out;
    private final boolean raw;

    /** @param raw whether the output comes from a terminal */
    public StreamFrames(OutputStream out, boolean raw) {
        this.out = out;
        this.raw = raw;
    }

    /** The content type of a response with such a stream. */
    public static String contentType(DockerRequest request, boolean raw) {
        return "application/vnd.docker." + (raw || request.isOlderThan(MULTIPLEXED_SINCE) ? "raw" : "multiplexed")
                + "-stream";
    }

    public static int stream(LogStream stream) {
        return stream == LogStream.LOG_STDERR ? ERRORS : OUTPUT;
    }

    /** The prefix of a log line with {@code timestamps}. */
    public static byte[] timestamp(Instant time) {
        return STAMP.format(time).getBytes(StandardCharsets.US_ASCII);
    }

    /** The prefix of a log line with {@code details}. */
    public static byte[] details(Map<String, String> attributes) {
        var details = new StringJoiner(",", "", " ");
        new TreeMap<>(attributes).forEach((key, value) -> details.add(escaped(key) + "=" + escaped(value)));
        return details.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    public synchronized void write(int stream, byte[]... parts) throws IOException {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        var frame = ByteBuffer.allocate(length + HEAD_BYTES);
        if (!raw) {
            frame.put((byte) stream).putInt(4, length).position(HEAD_BYTES);
        }
        for (byte[] part : parts) {
            frame.put(part);
        }
        out.write(frame.array(), 0, frame.position());
    }
}
