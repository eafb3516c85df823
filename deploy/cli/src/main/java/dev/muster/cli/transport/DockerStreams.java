package dev.muster.cli.transport;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Docker-compatible routes whose bodies are streams. Each request has its own connection and no timeout. Throws the
 * same failures as {@link Daemon}.
 */
public final class DockerStreams {
    private static final int MAX_REFUSAL_BYTES = 1 << 20;
    private static final int NOT_MODIFIED = 304;
    private static final int BUFFER_BYTES = 64 << 10;

    /** Opens a connection. */
    @FunctionalInterface
    interface Opening {
        Connection open() throws IOException;
    }

    private final Opening connections;
    private final BiFunction<Integer, byte[], DaemonFailure> refusal;
    private final Function<IOException, UnreachableFailure> unreachable;

    DockerStreams(
            Opening connections,
            BiFunction<Integer, byte[], DaemonFailure> refusal,
            Function<IOException, UnreachableFailure> unreachable) {
        this.connections = connections;
        this.refusal = refusal;
        this.unreachable = unreachable;
    }

    /** Reads a response. */
    @FunctionalInterface
    public interface Reading {
        void take(InputStream body) throws IOException;
    }

    /** Writes a request's body. */
    @FunctionalInterface
    public interface Writing {
        void write(OutputStream body) throws IOException;
    }

    public void get(String path, Reading reading) {
        read("GET", path, "", reading);
    }

    public void post(String path, Reading reading) {
        read("POST", path, "", reading);
    }

    /**
     * Asks for something that may need a registry.
     *
     * @param registryAuth credentials for the daemon to use there; may be empty
     */
    public void post(String path, String registryAuth, Reading reading) {
        read("POST", path, registryAuth.isEmpty() ? "" : "X-Registry-Auth: " + registryAuth + "\r\n", reading);
    }

    private void read(String method, String path, String header, Reading reading) {
        try (var connection = connections.open()) {
            connection.waitForever();
            reading.take(accepted(HttpExchange.sendWith(connection, method, path, header))
                    .body());
        } catch (IOException failure) {
            throw unreachable.apply(failure);
        }
    }

    /** Uploads a file, and reads the daemon's response. */
    public void post(String path, String contentType, InputStream file, Reading reading) {
        try (var connection = connections.open()) {
            var exchange = HttpExchange.sendStream(connection, "POST", path, contentType, chunks -> {
                for (byte[] next = file.readNBytes(BUFFER_BYTES);
                        next.length > 0;
                        next = file.readNBytes(BUFFER_BYTES)) {
                    chunks.write(next);
                }
                connection.waitForever();
            });
            reading.take(accepted(exchange).body());
        } catch (IOException failure) {
            throw unreachable.apply(failure);
        }
    }

    /** Sends a HEAD request and returns one header of the response; empty if the header is missing. */
    public String head(String path, String header) {
        try (var connection = connections.open()) {
            var exchange = HttpExchange.send(connection, "HEAD", path, "", new byte[0]);
            if (exchange.status() / 100 != 2) {
                throw refusal.apply(exchange.status(), new byte[0]);
            }
            return exchange.header(header);
        } catch (IOException failure) {
            throw unreachable.apply(failure);
        }
    }

    public void put(String path, String contentType, Writing writing) {
        try (var connection = connections.open()) {
            connection.waitForever();
            accepted(HttpExchange.sendStream(
                    connection, "PUT", path, contentType, chunks -> writing.write(new BufferedChunks(chunks))));
        } catch (IOException failure) {
            throw unreachable.apply(failure);
        }
    }

    private HttpExchange accepted(HttpExchange exchange) throws IOException {
        if (exchange.status() / 100 != 2 && exchange.status() != NOT_MODIFIED) {
            throw refusal.apply(exchange.status(), exchange.bytes(MAX_REFUSAL_BYTES));
        }
        return exchange;
    }

    /** Both directions of a connection that the daemon has handed over. */
    public interface Attached extends AutoCloseable {
        InputStream input();

        void write(byte[] bytes) throws IOException;

        void endOutput() throws IOException;

        @Override
        void close();
    }

    public Attached attach(String path) {
        try {
            var connection = connections.open();
            try {
                var exchange = HttpExchange.upgrade(connection, path, "application/json", new byte[0]);
                if (exchange.status() != HttpExchange.UPGRADED) {
                    throw refusal.apply(exchange.status(), exchange.bytes(MAX_REFUSAL_BYTES));
                }
                connection.waitForever();
                return new Attached() {
                    @Override
                    public InputStream input() {
                        return connection.input();
                    }

                    @Override
                    public void write(byte[] bytes) throws IOException {
                        connection.write(bytes);
                    }

                    @Override
                    public void endOutput() throws IOException {
                        connection.endOutput();
                    }

                    @Override
                    public void close() {
                        connection.close();
                    }
                };
            } catch (IOException | RuntimeException failure) {
                connection.close();
                throw failure;
            }
        } catch (IOException failure) {
            throw unreachable.apply(failure);
        }
    }

    /** Buffers the output to avoid small chunks. */
    private static final class BufferedChunks extends OutputStream {
        private final HttpExchange.Chunks chunks;
        private final ByteArrayOutputStream piece = new ByteArrayOutputStream(BUFFER_BYTES);

        BufferedChunks(HttpExchange.Chunks chunks) {
            this.chunks = chunks;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            piece.write(source, offset, length);
            if (piece.size() >= BUFFER_BYTES) {
                flush();
            }
        }

        @Override
        public void flush() throws IOException {
            chunks.write(piece.toByteArray());
            piece.reset();
        }
    }
}
