package dev.muster.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.SocketChannel;

/** Speaks HTTP byte by byte. */
record RawClient(SocketChannel channel, OutputStream out, InputStream in) implements AutoCloseable {
    RawClient send(String text) throws IOException {
        out.write(text.getBytes(UTF_8));
        return this;
    }

    String line() throws IOException {
        var line = new ByteArrayOutputStream();
        for (int b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
            line.write(b);
        }
        return line.toString(UTF_8).stripTrailing();
    }

    /** The status line, then the body of a response that has a content length. */
    String response() throws IOException {
        String status = line();
        int length = 0;
        for (String header = line(); !header.isEmpty(); header = line()) {
            if (header.toLowerCase(java.util.Locale.ROOT).startsWith("content-length:")) {
                length = Integer.parseInt(header.substring(15).trim());
            }
        }
        return status + " | " + new String(in.readNBytes(length), UTF_8);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
