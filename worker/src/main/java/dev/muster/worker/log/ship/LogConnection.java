package dev.muster.worker.log.ship;

import dev.muster.api.log.LogTarget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.util.concurrent.Future;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** One container's connection to its log server. One thread. */
public final class LogConnection implements AutoCloseable {

    /** UDP has no flow control: a backlog that is sent in one burst would overflow the server's socket. */
    private static final int BURST_DATAGRAMS = 50;

    private static final Duration AFTER_BURST = Duration.ofMillis(2);

    private final Channel channel;
    private final Answers answers;
    private final LogTarget target;
    private final LineFormat format;

    LogConnection(Channel channel, Answers answers, LogTarget target, LineFormat format) {
        this.channel = channel;
        this.answers = answers;
        this.target = target;
        this.format = format;
    }

    /** Reads continuously, so that a closed or refused connection is noticed without a write. */
    static final class Answers extends SimpleChannelInboundHandler<Object> {
        private static final int KEPT_CHARACTERS = 256;

        private final Semaphore arrivals = new Semaphore(0);
        private final AtomicReference<String> latest = new AtomicReference<>("");
        private volatile String end = "the server has closed the connection";

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes) {
                var all = latest.get() + bytes.toString(StandardCharsets.ISO_8859_1);
                latest.set(all.substring(Math.max(0, all.length() - KEPT_CHARACTERS)));
                arrivals.drainPermits();
                arrivals.release();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            arrivals.release();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end = reason(cause);
            var _ = context.close();
        }
    }

    /** Returns whether the server has acknowledged the lines. If not, they have only been handed to the kernel. */
    public boolean send(List<ShippedLine> lines) throws IOException, InterruptedException {
        var batch = format.of(lines);
        var messages = batch.messages();
        switch (target.address().transport()) {
            case TCP, TLS, UNIX ->
                await(
                        channel.writeAndFlush(Unpooled.copiedBuffer(messages.toArray(byte[][]::new))),
                        target.timing().write());
            case UNIXGRAM -> sendEach(messages);
            case UDP -> {
                for (int from = 0; from < messages.size(); from += BURST_DATAGRAMS) {
                    sendEach(messages.subList(from, Math.min(messages.size(), from + BURST_DATAGRAMS)));
                    channel.closeFuture().await(AFTER_BURST.toMillis());
                }
            }
        }
        awaitReceipt(batch.receipt());
        return !batch.receipt().isEmpty();
    }

    private void sendEach(List<byte[]> datagrams) throws IOException, InterruptedException {
        var writes = datagrams.stream()
                .map(Unpooled::wrappedBuffer)
                .map(channel::write)
                .toList();
        channel.flush();
        for (var write : writes.reversed()) {
            await(write, target.timing().write());
        }
    }

    private void awaitReceipt(String receipt) throws IOException, InterruptedException {
        while (!String.valueOf(answers.latest.get()).contains(receipt)) {
            requireOpen();
            if (!answers.arrivals.tryAcquire(target.timing().answer().toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("the server does not acknowledge the lines");
            }
        }
    }

    public boolean isOpen() {
        return channel.isActive();
    }

    private void requireOpen() throws IOException {
        if (!isOpen()) {
            throw new IOException(answers.end);
        }
    }

    /** False while TCP retransmits, or waits for room at the server. Throws if the connection has ended. */
    public boolean flows() throws IOException {
        requireOpen();
        return !(channel instanceof EpollSocketChannel tcp) || tcp.tcpInfo().backoff() == 0;
    }

    void await(Future<?> operation, Duration atMost) throws IOException, InterruptedException {
        if (!operation.await(atMost.toMillis())) {
            throw new IOException("the server does not respond");
        }
        if (!operation.isSuccess()) {
            var cause = operation.cause();
            throw new IOException(cause instanceof ClosedChannelException ? answers.end : reason(cause), cause);
        }
    }

    /** The failure's message without the system call and the address, which Netty adds. */
    private static String reason(Throwable failure) {
        return switch (failure) {
            case FileNotFoundException _ -> "there is no such socket";
            case PortUnreachableException _ -> "Connection refused";
            default ->
                String.valueOf(failure.getMessage()).replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ([^:]*).*", "$1");
        };
    }

    @Override
    public void close() {
        var _ = channel.close();
    }
}
