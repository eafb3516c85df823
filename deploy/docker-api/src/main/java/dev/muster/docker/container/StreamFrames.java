package dev.muster.docker.container;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Writes the output of containers and commands in the format of Docker's clients: frames with a header that gives
 * stream and length, or raw bytes for a terminal, which has only one stream. Any thread; frames are never mixed.
 */
final class StreamFrames {
    static final int OUTPUT = 1;
    static final int ERRORS = 2;
    private static final int HEAD_BYTES = 8;
    private static final int SINCE = 42;

    private final OutputStream out;
    private final boolean raw;

    /** @param raw whether the output comes from a terminal */
    StreamFrames(OutputStream out, boolean raw) {
        this.out = out;
        this.raw = raw;
    }

    /** The content type of a response with such a stream. */
    static String contentType(ContainerHttpRequest asked, boolean raw) {
        return "application/vnd.docker." + (raw || !asked.speaks(SINCE) ? "raw" : "multiplexed") + "-stream";
    }

    synchronized void write(int stream, byte[]... parts) throws IOException {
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
