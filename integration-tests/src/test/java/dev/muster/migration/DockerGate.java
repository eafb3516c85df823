package dev.muster.migration;

import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Takes the place of a host's Docker socket and passes everything on, so that a test can delay Docker's answers. */
final class DockerGate implements AutoCloseable {
    /** Called before each piece of an answer, on the connection's own thread. It may block. */
    @FunctionalInterface
    interface Delay {
        /** Gets the beginning of the last request, such as "GET /info". */
        void beforeAnswer(String request);
    }

    private final Path socket;
    private final Path real;
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Delay delay;

    DockerGate(TestCluster cluster, int host, Delay delay) throws IOException {
        this.delay = delay;
        socket = cluster.file(host, "/run/docker.sock");
        real = socket.resolveSibling("dockerd.sock");
        Path gate = socket.resolveSibling("gate.sock");
        server.bind(UnixDomainSocketAddress.of(gate));
        Files.createLink(real, socket);
        Files.move(gate, socket, StandardCopyOption.ATOMIC_MOVE);
        Thread.startVirtualThread(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel client = server.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException e) {
            // The gate is closed.
        }
    }

    private void serve(SocketChannel client) {
        try (client;
                var docker = SocketChannel.open(UnixDomainSocketAddress.of(real))) {
            var request = new AtomicReference<>("");
            Thread.startVirtualThread(() -> copy(client, docker, piece -> {
                String text =
                        StandardCharsets.ISO_8859_1.decode(piece.duplicate()).toString();
                if (text.matches("(?s)[A-Z]+ /.*")) {
                    request.set(text);
                }
            }));
            copy(docker, client, _ -> delay.beforeAnswer(request.get()));
        } catch (IOException e) {
            // The host is off. The client sees a closed connection.
        }
    }

    private static void copy(SocketChannel from, SocketChannel to, Consumer<ByteBuffer> before) {
        var piece = ByteBuffer.allocate(1 << 16);
        try {
            while (from.read(piece.clear()) >= 0) {
                before.accept(piece.flip());
                while (piece.hasRemaining()) {
                    to.write(piece);
                }
            }
            to.shutdownOutput();
        } catch (IOException e) {
            // One side is gone, as after a kill.
        }
    }

    /** Gives Docker its socket back, unless the host has been off. */
    @Override
    public void close() throws IOException {
        if (Files.exists(real)) {
            Files.move(real, socket, StandardCopyOption.ATOMIC_MOVE);
        }
        server.close();
    }
}
