package dev.muster.manager.consensus.raft;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A proxy in front of a member. It can stop reading while all connections stay open, like a suspended host, and it can
 * lose the member's answers.
 */
final class StallingProxy implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final ServerSocket listener;
    private final int target;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private boolean stalled;
    private volatile List<Socket> muted = List.of();
    private volatile boolean dropping;
    private volatile boolean dropped;

    /** @param target a port on the loopback address */
    StallingProxy(int target) throws IOException {
        this.target = target;
        this.listener = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().name("proxy").start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Whether somebody has connected. */
    boolean reached() {
        return !open.isEmpty();
    }

    /** How many connections were made so far. */
    int connections() {
        return open.size() / 2;
    }

    void stall() {
        set(true);
    }

    void resume() {
        set(false);
    }

    /** Nothing that the member says gets through, until {@link #cut}. */
    void dropAnswers() {
        dropping = true;
    }

    /** Nothing reaches the member on the connections that are open. New ones work. */
    void dropRequestsOfOpenConnections() {
        muted = List.copyOf(open);
    }

    /** Whether an answer was lost. */
    boolean dropped() {
        return dropped;
    }

    /** Ends the connections. New ones work. */
    void cut() {
        open.forEach(StallingProxy::close);
        dropping = false;
    }

    /** Ends only the connections whose requests are dropped. */
    void cutMuted() {
        muted.forEach(StallingProxy::close);
    }

    private void set(boolean value) {
        lock.lock();
        try {
            stalled = value;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void accept() {
        try {
            while (true) {
                var from = listener.accept();
                open.add(from);
                Thread.ofVirtual().start(() -> connect(from));
            }
        } catch (IOException e) {
            // Closed.
        }
    }

    private void connect(Socket from) {
        try {
            var to = new Socket();
            open.add(to);
            to.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
            Thread.ofVirtual().start(() -> copy(from, to, false));
            copy(to, from, true);
        } catch (IOException e) {
            close(from);
        }
    }

    private void copy(Socket from, Socket to, boolean answers) {
        var buffer = new byte[BUFFER_BYTES];
        try {
            while (true) {
                awaitFlow();
                int length = from.getInputStream().read(buffer);
                if (length < 0) {
                    break;
                }
                awaitFlow();
                if (answers && dropping) {
                    dropped = true;
                } else if (answers || !muted.contains(from)) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException e) {
            // The other end is gone.
        }
        close(from);
        close(to);
    }

    private void awaitFlow() {
        lock.lock();
        try {
            while (stalled) {
                changed.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // Nothing more can be done with it.
        }
    }

    @Override
    public void close() throws IOException {
        resume();
        listener.close();
        cut();
    }
}
