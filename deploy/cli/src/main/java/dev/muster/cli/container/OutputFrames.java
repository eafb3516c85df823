package dev.muster.cli.container;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;

/** Docker's frames, in which a container's two streams share one connection. */
public final class OutputFrames {

    private static final int ERRORS = 2;
    private static final int PADDING_BYTES = 3;
    private static final int MAX_BYTES = 64 << 20;

    private OutputFrames() {}

    /** Writes each frame as it comes: both streams may go to the same terminal, and lines keep their order. */
    public static void split(InputStream output, PrintStream out, PrintStream err) throws IOException {
        var frames = new DataInputStream(output);
        for (int stream = frames.read(); stream >= 0; stream = frames.read()) {
            frames.readFully(new byte[PADDING_BYTES]);
            int length = frames.readInt();
            if (length < 0 || length > MAX_BYTES) {
                throw new IOException("the response is not container output");
            }
            byte[] text = frames.readNBytes(length);
            if (text.length < length) {
                throw new EOFException("the container's output is truncated");
            }
            PrintStream to = stream == ERRORS ? err : out;
            to.write(text, 0, length);
            if (to.checkError()) {
                throw new IOException("its output cannot be written");
            }
        }
    }
}
