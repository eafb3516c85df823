package dev.muster.cli.transport;

import dev.muster.api.FeatureLevel;
import dev.muster.api.text.LetterCase;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * One HTTP/1.1 request on a connection, and its response. Implements the part of RFC 9112 that this client and the
 * daemon need.
 */
final class HttpExchange {

    /** The daemon's header lines are short; this limit protects against another program that answers on the socket. */
    private static final int MAX_LINE = 16 << 10;

    private static final int MAX_HEADERS = 100;

    static final int UPGRADED = 101;

    /** Ends the request line. The version lets a later daemon refuse this program when it has become too old. */
    private static final String START =
            " HTTP/1.1\r\nHost: muster\r\nUser-Agent: muster/" + FeatureLevel.CURRENT_RELEASE + "\r\n";

    private final InputStream input;
    private final int status;
    private final Map<String, String> headers;

    private HttpExchange(InputStream input, int status, Map<String, String> headers) {
        this.input = input;
        this.status = status;
        this.headers = headers;
    }

    /** Sends a request and reads the head of its response. An empty content type means no body. */
    static HttpExchange send(Connection connection, String method, String path, String contentType, byte[] body)
            throws IOException {
        return send(
                connection, method, path, connection.isReusable() ? "" : "Connection: close\r\n", contentType, body);
    }

    /** Sends a POST that asks for an upgrade. After the response {@link #UPGRADED}, both sides may send raw data. */
    static HttpExchange upgrade(Connection connection, String path, String contentType, byte[] body)
            throws IOException {
        return send(connection, "POST", path, "Connection: Upgrade\r\nUpgrade: tcp\r\n", contentType, body);
    }

    /** Sends a request without a body. The connection ends after the response. */
    static HttpExchange sendWith(Connection connection, String method, String path, String headers) throws IOException {
        return send(connection, method, path, "Connection: close\r\n" + headers, "", new byte[0]);
    }

    private static HttpExchange send(
            Connection connection, String method, String path, String connecting, String contentType, byte[] body)
            throws IOException {
        StringBuilder head = new StringBuilder(method + " " + path + START).append(connecting);
        if (!contentType.isEmpty()) {
            head.append("Content-Type: ").append(contentType).append("\r\n");
            head.append("Content-Length: ").append(body.length).append("\r\n");
        }
        connection.write(head.append("\r\n").toString().getBytes(StandardCharsets.US_ASCII));
        connection.write(body);
        return readHead(connection.input());
    }

    /** Sends a request whose body has an unknown length, and reads the head of its response. */
    static HttpExchange sendStream(Connection connection, String method, String path, String contentType, Body body)
            throws IOException {
        String head = method + " " + path + START + "Connection: close\r\nContent-Type: " + contentType
                + "\r\nTransfer-Encoding: chunked\r\n\r\n";
        connection.write(head.getBytes(StandardCharsets.US_ASCII));
        body.writeTo(chunk -> {
            if (chunk.length > 0) {
                connection.write((Integer.toHexString(chunk.length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
                connection.write(chunk);
                connection.write("\r\n".getBytes(StandardCharsets.US_ASCII));
            }
        });
        connection.write("0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        return readHead(connection.input());
    }

    /** Gives a request's body in chunks. */
    interface Body {
        void writeTo(Chunks chunks) throws IOException;
    }

    interface Chunks {
        void write(byte[] chunk) throws IOException;
    }

    private static HttpExchange readHead(InputStream input) throws IOException {
        while (true) {
            String line = line(input);
            String[] words = line.split(" ", 3);
            if (words.length < 2 || !words[0].startsWith("HTTP/1.") || !words[1].matches("[1-5][0-9]{2}")) {
                throw new IOException("the response is not HTTP: " + line.substring(0, Math.min(40, line.length())));
            }
            Map<String, String> headers = new HashMap<>();
            for (String header = line(input); !header.isEmpty(); header = line(input)) {
                int colon = header.indexOf(':');
                if (colon < 1 || headers.size() >= MAX_HEADERS) {
                    throw new IOException("the response has invalid headers");
                }
                headers.put(
                        LetterCase.lower(header.substring(0, colon).strip()),
                        header.substring(colon + 1).strip());
            }
            int status = Integer.parseInt(words[1]);
            if (status >= 200 || status == UPGRADED) {
                return new HttpExchange(input, status, headers);
            }
        }
    }

    private static String line(InputStream input) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = input.read(); next != '\n'; next = input.read()) {
            if (next < 0) {
                throw new EOFException("the daemon closed the connection");
            }
            if (line.size() >= MAX_LINE) {
                throw new IOException("the response has a line that is too long");
            }
            line.write(next);
        }
        String text = line.toString(StandardCharsets.ISO_8859_1);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    int status() {
        return status;
    }

    String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** The body as a stream, which ends at the end of the body. */
    InputStream body() {
        if (status == 204 || status == 304) {
            return InputStream.nullInputStream();
        }
        if (LetterCase.lower(header("transfer-encoding")).contains("chunked")) {
            return new ChunkedInput(input);
        }
        String length = header("content-length");
        return length.isEmpty() ? input : new FixedInput(input, Long.parseLong(length));
    }

    /** The whole body, if it is not larger than {@code maxBytes}. */
    byte[] bytes(int maxBytes) throws IOException {
        byte[] bytes = body().readNBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw new IOException("the response is larger than " + maxBytes + " bytes");
        }
        return bytes;
    }

    /** Whether another request may follow once the body has been read. */
    boolean leavesOpen() {
        boolean ends = !header("transfer-encoding").isEmpty()
                || !header("content-length").isEmpty();
        return ends && !header("connection").equalsIgnoreCase("close");
    }

    /** A body of a fixed length; an early end is an error. */
    private static final class FixedInput extends BlockInput {
        private final InputStream input;
        private long left;

        private FixedInput(InputStream input, long length) {
            this.input = input;
            this.left = length;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (left == 0) {
                return -1;
            }
            int number = input.read(target, offset, (int) Math.min(length, left));
            if (number < 0) {
                throw new EOFException("the daemon closed the connection before the end of its response");
            }
            left -= number;
            return number;
        }
    }

    /** A chunked body (RFC 9112, section 7.1). */
    private static final class ChunkedInput extends BlockInput {
        private final InputStream input;
        private final FixedInput chunk;
        private boolean first = true;
        private boolean ended;

        private ChunkedInput(InputStream input) {
            this.input = input;
            this.chunk = new FixedInput(input, 0);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (chunk.left == 0 && !ended) {
                nextChunk();
            }
            return chunk.read(target, offset, length);
        }

        private void nextChunk() throws IOException {
            if (!first && !line(input).isEmpty()) {
                throw new IOException("the response has invalid chunks");
            }
            first = false;
            String size = line(input);
            int semicolon = size.indexOf(';');
            String hex = (semicolon < 0 ? size : size.substring(0, semicolon)).strip();
            if (!hex.matches("[0-9a-fA-F]{1,8}")) {
                throw new IOException("the response has invalid chunks");
            }
            chunk.left = Long.parseLong(hex, 16);
            if (chunk.left == 0) {
                ended = true;
                while (!line(input).isEmpty()) {
                    // Trailers are ignored.
                }
            }
        }
    }
}
