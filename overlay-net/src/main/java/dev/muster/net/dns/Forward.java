package dev.muster.net.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One query that is forwarded to other servers, one after another until one answers. The next server is asked after a
 * second, or immediately if a server fails, and answers of the earlier servers are still accepted. Each attempt has its
 * own socket, with a port that the kernel chooses, and a random id, so that an attacker cannot guess a valid answer.
 * Runs on the loop's thread.
 */
final class Forward {
    /** After this long without an answer the next server is asked too. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** glibc waits five seconds for an answer, and then asks again. */
    private static final int MAX_TIMEOUTS = 5;

    private static final int PORT = 53;
    private static final int MAX_MESSAGE = 65535;

    private final Loop loop;
    private final Request request;
    private final Consumer<ByteBuffer> answer;
    /** Servers that may still answer. */
    private final Set<Attempt> attempts = new HashSet<>();

    private int asked;
    private int timeouts;
    /** The error answer of a server, which is used if no better answer comes. */
    private @Nullable ByteBuffer lastError;

    private boolean done;

    /** Where queries are sent from. */
    interface Origin {
        DatagramChannel datagram(InetAddress server) throws IOException;

        SocketChannel stream(InetAddress server) throws IOException;
    }

    /**
     *
     * @param message the client's query, unchanged
     * @param tcp whether the client asked by TCP, because the answer is large
     * @param id for the query, unpredictable
     */
    record Request(
            DnsMessage.Query query,
            ByteBuffer message,
            boolean tcp,
            List<InetAddress> servers,
            Origin origin,
            int id) {}

    /** @param answer gets the response, with the client's id; called once */
    Forward(Loop loop, Request request, Consumer<ByteBuffer> answer) {
        this.loop = loop;
        this.request = request;
        this.answer = answer;
    }

    /** Asks the first server. */
    void start() {
        scheduleRetry();
        next();
    }

    private void scheduleRetry() {
        loop.after(RETRY_NANOS, () -> {
            if (!done && ++timeouts < MAX_TIMEOUTS) {
                scheduleRetry();
                next();
            } else if (!done) {
                giveUp();
            }
        });
    }

    /** Goes on to the next server, if there is one. */
    private void next() {
        while (!done && asked < request.servers.size()) {
            var attempt = new Attempt();
            attempts.add(attempt);
            try {
                attempt.send(request.servers.get(asked++));
                return;
            } catch (IOException | RuntimeException e) {
                // The server is unreachable, or this process has no such socket (as with IPv6 off): try the next
                // server.
                attempt.release();
            }
        }
        if (!done && attempts.isEmpty()) {
            giveUp();
        }
    }

    private void giveUp() {
        finish(lastError == null ? DnsMessage.empty(request.query, DnsMessage.SERVFAIL) : lastError);
    }

    private void finish(ByteBuffer response) {
        abandon();
        answer.accept(response);
    }

    /** Gives up the query, because the client no longer waits for the answer. */
    void abandon() {
        done = true;
        List.copyOf(attempts).forEach(Attempt::release);
    }

    /** One server that was asked. */
    private final class Attempt implements Loop.Ready {
        private @Nullable SelectableChannel channel;
        private @Nullable ByteBuffer outgoing;
        private ByteBuffer incoming = ByteBuffer.allocate(0);

        private void send(InetAddress to) throws IOException {
            var address = new InetSocketAddress(to, PORT);
            var message = ByteBuffer.allocate(request.message.remaining())
                    .put(request.message.duplicate())
                    .flip()
                    .putShort(0, (short) request.id);
            if (request.tcp) {
                var stream = request.origin.stream(to);
                channel = stream;
                outgoing = ByteBuffer.allocate(2 + message.remaining())
                        .putShort((short) message.remaining())
                        .put(message)
                        .flip();
                incoming = ByteBuffer.allocate(2);
                stream.configureBlocking(false);
                boolean connected = stream.connect(address);
                loop.register(stream, connected ? SelectionKey.OP_WRITE : SelectionKey.OP_CONNECT, this);
            } else {
                var datagram = request.origin.datagram(to);
                channel = datagram;
                datagram.configureBlocking(false);
                datagram.connect(address);
                loop.register(datagram, SelectionKey.OP_READ, this);
                datagram.write(message);
            }
        }

        @Override
        public void ready(SelectionKey key) throws IOException {
            if (channel instanceof DatagramChannel datagram) {
                var buffer = ByteBuffer.allocate(MAX_MESSAGE);
                int length = datagram.read(buffer);
                if (length > 0) {
                    onReply(buffer.flip());
                }
            } else if (channel instanceof SocketChannel stream) {
                stream(stream, key);
            }
        }

        private void stream(SocketChannel stream, SelectionKey key) throws IOException {
            if (key.isConnectable() && stream.finishConnect()) {
                key.interestOps(SelectionKey.OP_WRITE);
            }
            if (key.isWritable() && outgoing != null) {
                stream.write(outgoing);
                if (!outgoing.hasRemaining()) {
                    key.interestOps(SelectionKey.OP_READ);
                }
            }
            if (key.isReadable()) {
                int length = stream.read(incoming);
                if (length < 0) {
                    failed();
                } else if (!incoming.hasRemaining() && incoming.capacity() == 2) {
                    incoming = ByteBuffer.allocate(incoming.getShort(0) & 0xffff);
                } else if (!incoming.hasRemaining()) {
                    onReply(incoming.flip());
                }
            }
        }

        private void onReply(ByteBuffer message) {
            if (!DnsMessage.answers(message, request.query, request.id)) {
                return;
            }
            message.putShort(0, (short) request.query.id());
            int code = DnsMessage.code(message);
            if (code == DnsMessage.SERVFAIL || code == DnsMessage.REFUSED || code == DnsMessage.NOTIMP) {
                lastError = message;
                failed();
            } else {
                finish(message);
            }
        }

        @Override
        public void failed() {
            release();
            next();
        }

        private void release() {
            attempts.remove(this);
            if (channel != null) {
                try {
                    channel.close();
                } catch (IOException e) {
                    // The socket was already unusable.
                }
                channel = null;
            }
        }
    }
}
