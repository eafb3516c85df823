package dev.muster.cli.transport;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Docker-compatible routes whose bodies are streams. Each request has its own connection and no timeout. Throws the
 * same failures as {@link Daemon}.
 */
public final class DockerStreams {
    private static final int MAX_REFUSAL_BYTES = 1 << 20;
    private static final int NOT_MODIFIED = 304;
    private static final int BUFFER_BYTES = 64 << 10;

    private final Daemon daemon;

    DockerStreams(Daemon daemon) {
        this.daemon = daemon;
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
        try (var connection = daemon.open()) {
            connection.waitForever();
            reading.take(accepted(HttpExchange.sendWith(connection, method, path, header))
                    .body());
        } catch (IOException failure) {
            throw daemon.broken(failure);
        }
    }

    /** Uploads a file, and reads the daemon's response. */
    public void post(String path, String contentType, InputStream file, Reading reading) {
        try (var connection = daemon.open()) {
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
            throw daemon.broken(failure);
        }
    }

    /** Sends a HEAD request and returns one header of the response; empty if the header is missing. */
    public String head(String path, String header) {
        try (var connection = daemon.open()) {
            var exchange = HttpExchange.send(connection, "HEAD", path, "", new byte[0]);
            if (exchange.status() / 100 != 2) {
                throw Daemon.refusal(exchange.status(), new byte[0]);
            }
            return exchange.header(header);
        } catch (IOException failure) {
            throw daemon.broken(failure);
        }
    }

    public void put(String path, String contentType, Writing writing) {
        try (var connection = daemon.open()) {
            connection.waitForever();
            accepted(HttpExchange.sendStream(
                    connection, "PUT", path, contentType, chunks -> writing.write(new BufferedChunks(chunks))));
        } catch (IOException failure) {
            throw daemon.broken(failure);
        }
    }

    private HttpExchange accepted(HttpExchange exchange) throws IOException {
        if (exchange.status() / 100 != 2 && exchange.status() != NOT_MODIFIED) {
            throw Daemon.refusal(exchange.status(), exchange.bytes(MAX_REFUSAL_BYTES));
        }
        return exchange;
    }

    /** Both directions of a connection that the daemon has handed over. */
    public interface Attached extends AutoCloseable {
        /** The data that the daemon sends, until it closes the connection. */
        InputStream input();

        void write(byte[] bytes) throws IOException;

        /** Tells the daemon that nothing more is written. */
        void endOutput() throws IOException;

        @Override
        void close();
    }

    public Attached attach(String path) {
        try {
            return daemon.upgrade(path, "application/json", new byte[0], MAX_REFUSAL_BYTES);
        } catch (IOException failure) {
            throw daemon.broken(failure);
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
