package dev.muster.cli.transport;

import dev.muster.host.DurationText;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A connection to a unix socket. Reads and writes use the timeout that was set last. Blocking channels have no timeout,
 * so this class uses a selector.
 */
final class UnixChannel implements Connection {

    private final SocketChannel channel;
    private final Selector selector;
    private final LongSupplier nanos;
    private final ByteBuffer incoming = ByteBuffer.allocate(16 << 10).flip();
    private Optional<Duration> timeout;

    private UnixChannel(SocketChannel channel, Selector selector, LongSupplier nanos, Duration timeout) {
        this.channel = channel;
        this.selector = selector;
        this.nanos = nanos;
        this.timeout = Optional.of(timeout);
    }

    static UnixChannel connect(DaemonAddress.Local address, LongSupplier nanos, Duration timeout) throws IOException {
        SocketChannel channel = open(address);
        try {
            channel.configureBlocking(false);
            return new UnixChannel(channel, Selector.open(), nanos, timeout);
        } catch (IOException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    /** A blocking channel, connected. */
    static SocketChannel open(DaemonAddress.Local address) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(address.socket()));
            return channel;
        } catch (IOException failure) {
            channel.close();
            throw unreachable(address, failure);
        } catch (RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    /** The JDK passes on the system's error only as text. */
    private static UnreachableFailure unreachable(DaemonAddress.Local address, IOException failure) {
        String reason = String.valueOf(failure.getMessage());
        if (reason.contains("Permission denied")) {
            return new UnreachableFailure("Permission denied for the socket of the Muster daemon at " + address
                    + ": run the command as root, or as a member of the socket's group (musterd --group)");
        }
        return new UnreachableFailure("Cannot connect to the Muster daemon at " + address
                + ". Is the musterd daemon running? Start it with 'systemctl start musterd' or 'musterd', or specify"
                + " its socket with -H or MUSTER_HOST ("
                + address.socket() + ": " + reason + ")");
    }

    /** Stops using the selector, which serves only one thread: from now on one thread may read while another writes. */
    @Override
    public void waitForever() {
        timeout = Optional.empty();
        try {
            selector.close();
            channel.configureBlocking(true);
        } catch (IOException _) {
            // The connection is closed: the next read reports that.
        }
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        ByteBuffer outgoing = ByteBuffer.wrap(bytes);
        while (outgoing.hasRemaining()) {
            if (channel.write(outgoing) == 0) {
                await(SelectionKey.OP_WRITE);
            }
        }
    }

    @Override
    public void endOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public InputStream input() {
        return new BlockInput() {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (length == 0) {
                    return 0;
                }
                if (!fill()) {
                    return -1;
                }
                int number = Math.min(length, incoming.remaining());
                incoming.get(target, offset, number);
                return number;
            }
        };
    }

    /** Fills the buffer; false at the end of the stream. */
    private boolean fill() throws IOException {
        while (!incoming.hasRemaining()) {
            incoming.clear();
            int number = read();
            incoming.flip();
            if (number < 0) {
                return false;
            }
            if (number == 0) {
                await(SelectionKey.OP_READ);
            }
        }
        return true;
    }

    /**
     * A daemon that closes with input unread causes a reset. On a unix socket the reset comes after all data that the
     * daemon has sent.
     */
    private int read() throws IOException {
        try {
            return channel.read(incoming);
        } catch (SocketException failure) {
            if ("Connection reset".equals(failure.getMessage())) {
                return -1;
            }
            throw failure;
        }
    }

    @Override
    public boolean isReusable() {
        return false;
    }

    private void await(int operation) throws IOException {
        channel.register(selector, operation);
        long start = nanos.getAsLong();
        while (true) {
            long millis = 0;
            if (timeout.isPresent()) {
                millis = timeout.get().toMillis() - (nanos.getAsLong() - start) / 1_000_000;
                if (millis <= 0) {
                    throw new IOException("no response within " + DurationText.exact(timeout.get()));
                }
            }
            selector.select(millis);
            boolean ready = !selector.selectedKeys().isEmpty();
            selector.selectedKeys().clear();
            if (ready) {
                return;
            }
        }
    }

    @Override
    public void close() {
        try (selector) {
            channel.close();
        } catch (IOException _) {
            // Nothing can be done about a failure to close.
        }
    }
}
