package dev.muster.cli.transport;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.muster.cli.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * The frames of streams: one byte of flags, four bytes of length, and a message. The last frame says how the stream
 * ended.
 */
final class Envelopes {

    static final int MAX = 16 << 20;

    private static final int END_OF_STREAM = 2;
    private static final int COMPRESSED = 1;

    private Envelopes() {}

    static byte[] of(MessageLite message) {
        byte[] payload = message.toByteArray();
        return ByteBuffer.allocate(5 + payload.length)
                .put((byte) 0)
                .putInt(payload.length)
                .put(payload)
                .array();
    }

    /**
     * The next message; empty at the end of the stream. Throws {@link DaemonFailure} if the stream ends with an error.
     */
    static <T> Optional<T> next(InputStream stream, Parser<T> messages) throws IOException {
        byte[] head = stream.readNBytes(5);
        if (head.length < 5) {
            throw new IOException("the stream ended unexpectedly");
        }
        int flags = head[0];
        int length = ByteBuffer.wrap(head, 1, 4).getInt();
        if (length < 0 || length > MAX || (flags & COMPRESSED) != 0) {
            throw new IOException("the stream has a message that cannot be read");
        }
        byte[] payload = stream.readNBytes(length);
        if (payload.length < length) {
            throw new IOException("the stream ended unexpectedly");
        }
        if ((flags & END_OF_STREAM) != 0) {
            endOfStream(new String(payload, StandardCharsets.UTF_8));
            return Optional.empty();
        }
        return Optional.of(messages.parseFrom(payload));
    }

    private static void endOfStream(String json) {
        var error = Json.read(json).at("error");
        if (error.value() instanceof Map) {
            throw new DaemonFailure(error.text("code"), error.text("message"));
        }
    }
}
