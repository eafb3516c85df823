package dev.muster.net;

import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * One TCP connection that carries as much as it can, in short turns. The speed of a shared machine changes by a quarter
 * within a second, so connections can only be compared if they take turns quickly. The sender runs on the first
 * processor, and the receiver on the second.
 */
final class Throughput implements AutoCloseable {
    static final int PORT = 5201;

    private static final Duration WARMING = Duration.ofMillis(5);
    private static final Duration TURN = Duration.ofMillis(20);
    private static final int BLOCK = 128 * 1024;

    private final LongSupplier nanoClock;
    private final SocketChannel sender;
    private final SocketChannel receiver;
    private final ByteBuffer block = ByteBuffer.allocateDirect(BLOCK);
    private long bytes;
    private long nanos;

    Throughput(NetworkNamespace client, NetworkNamespace server, String address, LongSupplier nanoClock)
            throws IOException {
        this.nanoClock = nanoClock;
        try (var listener = inside(server, () -> ServerSocketChannel.open(StandardProtocolFamily.INET))) {
            listener.bind(new InetSocketAddress(PORT));
            sender = inside(client, () -> SocketChannel.open(StandardProtocolFamily.INET));
            sender.connect(new InetSocketAddress(address, PORT));
            receiver = listener.accept();
        }
    }

    /** Keeps the calling thread on one processor. */
    static void pin(NetworkNamespace any, int processor) throws IOException {
        var thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
        Lab.shell(any, "taskset -pc " + processor + " " + thread);
    }

    void startReceiving(NetworkNamespace any) {
        Thread.ofPlatform().daemon().start(() -> discard(any));
    }

    void takeTurn() throws IOException {
        send(WARMING);
        long begin = nanoClock.getAsLong();
        bytes += send(TURN);
        nanos += nanoClock.getAsLong() - begin;
    }

    double gigabits() {
        return 8.0 * bytes / nanos;
    }

    private long send(Duration time) throws IOException {
        long sent = 0;
        long end = nanoClock.getAsLong() + time.toNanos();
        while (nanoClock.getAsLong() - end < 0) {
            sent += sender.write(block.clear());
        }
        return sent;
    }

    private void discard(NetworkNamespace any) {
        try (receiver) {
            pin(any, 1);
            var buffer = ByteBuffer.allocateDirect(BLOCK);
            while (receiver.read(buffer) >= 0) {
                buffer.clear();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private interface Opening<T> {
        T open() throws IOException;
    }

    private static <T> T inside(NetworkNamespace namespace, Opening<T> opening) {
        return namespace.call(() -> {
            try {
                return opening.open();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    public void close() throws IOException {
        sender.close();
    }
}
