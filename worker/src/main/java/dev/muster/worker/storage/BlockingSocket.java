package dev.muster.worker.storage;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.NotYetConnectedException;
import java.util.Objects;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * A TCP socket of Netty's that no event loop has. The JDK's sockets cannot take over one that Netty has accepted. Reads
 * and writes block in the kernel, so use platform threads; closing ends them. Buffers must be direct. Thread-safe.
 */
@SuppressWarnings("restricted") // Netty cannot make a socket block
final class BlockingSocket implements AutoCloseable {
    private static final Logger LOG = System.getLogger(BlockingSocket.class.getName());
    private static final int F_SETFL = 4;
    private static final MethodHandle FCNTL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("fcntl"),
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
                    Linker.Option.firstVariadicArg(2));

    private final Socket socket;

    /** Closing waits for all calls: another file could get the descriptor's number just before one of them uses it. */
    private final ReadWriteLock use = new ReentrantReadWriteLock();

    private volatile boolean closed;

    private interface Call<T> {
        T run() throws IOException;
    }

    BlockingSocket(Socket socket) {
        this.socket = socket;
    }

    /** Takes a free port, and returns it. */
    int bind() throws CopySource.Unavailable {
        return call(() -> {
            socket.setTcpNoDelay(true);
            socket.bind(new InetSocketAddress(0));
            return socket.localAddress().getPort();
        });
    }

    /** Only begins to connect. */
    void connect(InetSocketAddress peer) throws CopySource.Unavailable {
        var _ = call(() -> socket.connect(peer));
    }

    /** Call it once the socket is connected, before it is read or written. */
    void block() throws CopySource.Unavailable {
        if (call(() -> clearFlags(socket.intValue())) != 0) {
            throw new CopySource.Unavailable("cannot set up a socket");
        }
    }

    private static int clearFlags(int descriptor) {
        try {
            return (int) FCNTL.invokeExact(descriptor, F_SETFL, 0);
        } catch (Throwable e) {
            throw new IllegalStateException("could not call the C library", e);
        }
    }

    /** Adds at least one byte to the buffer; false if the peer sends no more. */
    boolean read(ByteBuffer buffer) throws CopySource.Unavailable {
        int count = call(() -> socket.recv(buffer, buffer.position(), buffer.limit()));
        buffer.position(buffer.position() + Math.max(count, 0));
        return count > 0;
    }

    void write(ByteBuffer buffer) throws CopySource.Unavailable {
        while (buffer.hasRemaining()) {
            buffer.position(buffer.position() + call(() -> socket.send(buffer, buffer.position(), buffer.limit())));
        }
    }

    void shutdownOutput() throws CopySource.Unavailable {
        var _ = call(() -> {
            socket.shutdown(false, true);
            return true;
        });
    }

    private <T> T call(Call<T> call) throws CopySource.Unavailable {
        use.readLock().lock();
        try {
            if (closed) {
                throw new IOException("the connection is closed");
            }
            return call.run();
        } catch (IOException | NotYetConnectedException e) {
            throw new CopySource.Unavailable(Objects.requireNonNullElse(e.getMessage(), "the connection is lost"));
        } finally {
            use.readLock().unlock();
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            socket.shutdown();
        } catch (IOException | NotYetConnectedException e) {
            LOG.log(Level.DEBUG, "the socket is not connected: {0}", e.getMessage());
        }
        use.writeLock().lock();
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot close a socket: {0}", e.getMessage());
        } finally {
            use.writeLock().unlock();
        }
    }
}
